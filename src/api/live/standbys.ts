/** Handlers for standbys and the recovery key. */
import { COUNCIL_MIN, presentCount } from "../../ledger/clusters/attendance.ts";
import { isTrustedJudge, keepsSecrets } from "../../ledger/secrecy/judges.ts";
import { type NodeId, protocolOf, supports } from "../../model/index.ts";
import { formatRecoveryKey } from "../../model/recovery-key.ts";
import { riskOf } from "../../model/survival.ts";
import { formatInvite } from "../../node/config/index.ts";
import { ApiError, malformed } from "../client/errors.ts";
import { nodeAddresses } from "../handlers/addresses.ts";
import { organizersOf } from "../handlers/machines.ts";
import type { ServiceNode } from "../handlers/node-info.ts";
import type { Handlers } from "../operations/router.ts";
import type { STANDBY_OPERATIONS, StandbyView } from "../operations/standbys.ts";
import type { Context } from "./context.ts";

/** The invite gives away the whole contest, so a copy in a chat or a shell's history must soon be useless. */
const INVITE_VALID_MS = 3_600_000;

export const STANDBY_HANDLERS: Handlers<typeof STANDBY_OPERATIONS, Context> = {
  standbys: async ({ node, state }) => {
    const machines = await sagesAt(node);
    const { pages, hosts } = state.guests;
    // Commands that import the service must not load libp2p.
    const { entryPoints, isPublicUrl } = await import("../../node/network/index.ts");
    const self = { id: node.id, addresses: node.connectivity?.().addresses ?? [] };
    const onlySage = (nodes: readonly NodeId[]): StandbyView | undefined =>
      nodes.length === 1 ? machines.find((each) => each.node === nodes[0]) : undefined;
    const publicHosts = [[node.id, { pages }] as const, ...hosts].filter(([, host]) => host.pages.some(isPublicUrl));
    const risk = riskOf({
      sages: machines,
      areEnough: (some) => state.joining.seats?.areMajority(some.map((each) => each.node)) === true,
      allowsStandbys: supports(node.manifest() ?? {}, "standbys"),
      hosts: hosts.size + Math.min(1, pages.length),
      isOnlyRelay: (node.connectivity?.().dependents.length ?? 0) > 0,
      onlyReachable: onlySage(entryPoints([self, ...node.peers().filter(({ connected }) => connected)])),
      onlyPublicHost: onlySage(publicHosts.map(([id]) => id)),
    });
    const hasKey = node.organized?.recoverySecret !== undefined;
    return { type: "standbys", machines, risk, hasKey, copies: (await node.escrow?.copies()) ?? 0 };
  },
  "standby-invite": ({ node, state }) => {
    const { contest, organized } = node;
    const expiresAt = Date.now() + INVITE_VALID_MS;
    const token = node.escrow?.inviteToken(expiresAt);
    if (token === undefined || organized === undefined) throw noKey(node);
    // A partner's sage must not see the token.
    const sages = node.sages().filter(({ id }) => id === node.id);
    const invite = formatInvite({ contest, sages, token, protocol: protocolOf(organized.manifest) });
    return { type: "standby-invite", invite, expiresAt, hasGuests: state.guests.pages.length > 0 };
  },
  "remove-standby": async ({ node }, { node: other }) => {
    if (node.organized?.recoverySecret === undefined) throw noKey(node);
    if (other === node.id) throw malformed("a machine cannot remove itself; remove it on one of the others");
    if ((await node.sageSource?.remove(other)) !== true) throw malformed("that machine is not one that you can remove");
  },
  "recovery-key": ({ node }) => {
    const secret = node.organized?.recoverySecret;
    if (secret === undefined) throw noKey(node);
    return { type: "recovery-key", key: formatRecoveryKey(secret), name: node.manifest()?.name ?? "" };
  },
  "is-last-judge": ({ node, state }) => {
    const ledger = node.isReadOnly === true ? undefined : state.live?.ledger;
    const isLast =
      ledger?.administration.finalized === null &&
      isTrustedJudge(ledger, node.id) &&
      (keepsSecrets(ledger) || presentCount(ledger) < COUNCIL_MIN) &&
      !node.peers().some(({ id, connected }) => connected && id !== node.id && isTrustedJudge(ledger, id));
    return { type: "is-last-judge", isLast };
  },
  connect: async ({ node }, { address }) => {
    if ((await node.successors?.connect(nodeAddresses(address))) !== true)
      throw new ApiError("DIKAST_UNREACHABLE", `no node answers at ${address}`);
  },
};

async function sagesAt(node: ServiceNode): Promise<readonly StandbyView[]> {
  const { joining, guests, manifest } = node.state;
  const main = manifest && joining.seats?.holderOf(manifest.organizer);
  const standbys = joining.seats?.standbys() ?? [];
  const all = organizersOf(node).toSorted((a, b) => Number(b.isSelf) - Number(a.isSelf));
  return await Promise.all(
    all.map(async ({ node: id, name, isSelf }): Promise<StandbyView> => {
      const status = await node.sageSource?.statusOf(id);
      return {
        node: id,
        name: name === "" ? `node ${id.slice(-6)}` : name,
        isSelf,
        role: id === main ? "main" : standbys.includes(id) ? "standby" : "partner",
        state: status === undefined ? "offline" : status.serves ? "ready" : "syncing",
        hostsGuests: isSelf ? guests.pages.length > 0 : guests.hosts.has(id),
      };
    }),
  );
}

function noKey(node: ServiceNode): ApiError {
  return new ApiError(
    "DIKAST_RECOVERY_KEY",
    supports(node.manifest() ?? {}, "standbys")
      ? "only the machine that created this contest and its standbys have its recovery key"
      : "an earlier version of dikast created this contest, so it has no standbys and no recovery key; keep a backup, which `dikast restore --continue` can continue",
  );
}
