/** Both ends of an enrollment: a sage that hands out invites, and a machine that waits for one. */
import { createHash, randomBytes } from "node:crypto";
import { timeoutSignal } from "../../system/clock/index.ts";
import { ApiError } from "../api/client/index.ts";
import type { NodeService } from "../api/service/index.ts";
import type { NodeId } from "../../protocol/model/index.ts";
import { publicIdOf } from "../../protocol/model/secrecy.ts";
import { formatInvite, parseInvite, SettingsError } from "../node/config/index.ts";
import { createSecretIfMissing, type Enroller, readSecret, requestInvite } from "../node/enrollment/index.ts";
import { withoutPeer } from "../node/network/index.ts";
import type { Logger, RunningNode } from "../node/runtime/index.ts";
import { askAround } from "../node/sages/index.ts";

/** @throws SettingsError */
export async function offerInvites(node: RunningNode, service: NodeService, logger: Logger): Promise<void> {
  const { judgeSecretFile, standbySecretFile } = node.settings;
  if (node.organized === undefined)
    throw new SettingsError("only a sage or a standby enrolls machines; to join with a secret, use --secret-file");
  const kinds = [
    { file: judgeSecretFile, operation: "judges" as const },
    { file: standbySecretFile, operation: "standby-invite" as const },
  ].filter(({ file }) => file !== "");
  const secrets = new Set<string>();
  for (const { file } of kinds) {
    if (await createSecretIfMissing(file)) logger.info({ file }, "created an enrollment secret");
    secrets.add(await readSecret(file));
  }
  if (secrets.size < kinds.length)
    throw new SettingsError("judges and standbys need different secrets, because a standby has all of your rights");
  const logged = (error: unknown): never => {
    logger.warn({ err: error }, "a machine could not be enrolled");
    throw error;
  };
  // A file may have changed since the last request, and a standby that is locked out now may have read it.
  let recoveryKey = node.state.joining.seats?.recoveryKey;
  let retired: Promise<unknown> | undefined;
  node.subscribe(({ type }) => {
    if (type !== "authority-passed") return;
    const former = recoveryKey;
    recoveryKey = node.state.joining.seats?.recoveryKey;
    if (former === recoveryKey) return;
    const retire = async (file: string) => await bindToRecoveryKey(node, await readSecret(file), former);
    // A machine that is itself locked out may hear of it only after the file has its new secret.
    if (node.organizing.isOrganizer) retired = Promise.allSettled(kinds.map(({ file }) => retire(file)));
  });
  const acceptedSecret = async (file: string): Promise<string | null> => {
    await retired;
    const secret = await readSecret(file);
    if (await bindToRecoveryKey(node, secret)) return secret;
    logger.warn({ file }, "this enrollment secret is older than the recovery key; put a new one into the file");
    return null;
  };
  if (!node.isReadOnly) for (const secret of secrets) await bindToRecoveryKey(node, secret);
  await node.serveEnrollment(
    kinds.map(
      ({ file, operation }): Enroller => ({
        // The file is read for each request, so that a changed secret needs no restart.
        secret: async () => await acceptedSecret(file).catch(logged),
        invite: async () => (await service.ask(operation, {}).catch(logged)).invite,
      }),
    ),
  );
}

/**
 * Returns false if the secret was first used under another recovery key. A standby that is locked out still has its
 * secret file, and would get the new key just by restarting. The note reaches all of the organizer's machines.
 */
async function bindToRecoveryKey(
  { organizing: { desk }, state }: RunningNode,
  secret: string,
  recoveryKey = state.joining.seats?.recoveryKey,
): Promise<boolean> {
  if (recoveryKey === undefined) return true;
  const [uses, id] = [desk.section("enrollment"), createHash("sha256").update(`enrollment ${secret}`).digest("hex")];
  if (!uses.has(id)) await uses.set(id, recoveryKey);
  return uses.get(id) === recoveryKey;
}

export interface Enrolling {
  /** Multiaddrs, each of a different sage. */
  readonly addresses: readonly string[];
  readonly secretFile: string;
  readonly waitMs: number;
}

/** Returns the first invite that a sage gives, or why none did. @throws ApiError or SettingsError */
export async function fetchInvite({
  addresses,
  secretFile,
  waitMs,
}: Enrolling): Promise<{ readonly invite: string } | "unreachable" | "no-invite"> {
  const secret = await readSecret(secretFile);
  const secretKey = new Uint8Array(randomBytes(32));
  const peers = addresses.map((address) => ({ addresses: [address] }));
  const refusals = new Set<string>();
  const found = await askAround({ secretKey, peers, signal: timeoutSignal(waitMs) }, async (connection, sage) => {
    const answer = await requestInvite(connection, secret, { client: publicIdOf(secretKey), sage });
    if (typeof answer === "object")
      return { invite: withAddress(answer.invite, sage, connection.remoteAddr.toString()) };
    // While a secret is being changed, another sage may still accept it.
    refusals.add(answer);
    return undefined;
  });
  if (found !== undefined) return found;
  if (refusals.has("wrong-secret"))
    throw new ApiError(
      "DIKAST_REJECTED_WRONG_TOKEN",
      `the sage does not accept ${secretFile}; it must be a copy of the sage's --judge-secret-file or --standby-secret-file, and newer than any replacement of the recovery key`,
    );
  return refusals.size === 0 ? "unreachable" : "no-invite";
}

/** A sage behind a forwarded port, as on most cloud machines, does not know the address at which it has answered. */
function withAddress(text: string, sage: NodeId, address: string): string {
  const invite = parseInvite(text);
  if (typeof invite === "string") return text;
  const sages = invite.sages.map(({ id, addresses }) => ({
    id,
    addresses: id === sage ? [...new Set([withoutPeer(address), ...addresses])] : addresses,
  }));
  return formatInvite({ ...invite, sages });
}
