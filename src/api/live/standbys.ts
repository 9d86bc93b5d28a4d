/** Handlers for standbys and the recovery key. */
import { statSync } from "node:fs";
import path from "node:path";
import { currentTime } from "../../../system/clock/index.ts";
import { logFailure } from "../../../system/errors/index.ts";
import { COUNCIL_MIN, presentCount } from "../../../protocol/ledger/clusters/attendance.ts";
import { isTrustedJudge, keepsSecrets } from "../../../protocol/ledger/secrecy/judges.ts";
import { type NodeId, inviteProtocolOf } from "../../../protocol/model/index.ts";
import { ifStopped } from "../../../protocol/model/if-stopped.ts";
import { formatRecoveryKey } from "../../../protocol/model/recovery-key.ts";
import { type Precaution, riskOf } from "../../../protocol/model/survival.ts";
import { carriersOf } from "../../../sessions/index.ts";
import {
  confirmBackupKey,
  formatInvite,
  isEarlierNode,
  keptBackupIn,
  lastBackupAt,
  rootOf,
} from "../../node/config/index.ts";
import { backupKeyFrom, loadOrCreateKey } from "../../node/identity/index.ts";
import { ApiError, malformed } from "../client/errors.ts";
import { nodeAddresses } from "../handlers/addresses.ts";
import { organizersOf } from "../handlers/machines.ts";
import type { ServiceNode } from "../handlers/node-info.ts";
import { CrowdCache } from "../handlers/crowd-cache.ts";
import { teamsWithLogins } from "../handlers/roster.ts";
import { secondPathsAt } from "../handlers/second-paths.ts";
import { spareAddressesAt } from "../handlers/spare-hosts.ts";
import { stopFactsAt } from "../handlers/stop-facts.ts";
import { chooseStun, stunViewAt } from "../handlers/stun.ts";
import type { Handlers } from "../operations/router.ts";
import type { STANDBY_OPERATIONS, StandbyView } from "../operations/standbys.ts";
import type { Context } from "./context.ts";
import type { OrganizerView } from "../views/index.ts";
import { unofficialBoard } from "../handlers/unofficial.ts";

/** The invite gives away the whole contest, so a copy in a chat or a shell's history must soon be useless. */
const INVITE_VALID_MS = 3_600_000;
/** The organizers' note that names the recovery key which a person has last looked at. */

/** The number only labels a button. Among 25,000 it is counted every four minutes. */
const LOGINS_KEPT_MS_PER_TEAM = 10;

const loginCounts = new CrowdCache<number>(LOGINS_KEPT_MS_PER_TEAM);

export const STANDBY_HANDLERS: Handlers<typeof STANDBY_OPERATIONS, Context> = {
  standbys: async ({ node, state, dataDirectory }) => {
    const machines = await sagesAt(node);
    const { pages, hosts } = state.guests;
    // Commands that import the service must not load libp2p.
    const { entryPoints, isPublicUrl } = await import("../../node/network/index.ts");
    const self = { id: node.id, addresses: node.connectivity().addresses };
    const onlySage = (nodes: readonly NodeId[]): StandbyView | undefined =>
      nodes.length === 1 ? machines.find((each) => each.node === nodes[0]) : undefined;
    const publicHosts = [[node.id, { pages }] as const, ...hosts].filter(([, host]) => host.pages.some(isPublicUrl));
    const [stun, paths] = [await stunViewAt(node), await secondPathsAt({ node, dataDirectory })];
    const facts = stopFactsAt(node, machines, paths);
    const areGuestsStranded = facts.guests === "stranded";
    const takesChannels = carriersOf(state).some((id) => machines.some((each) => each.node === id));
    // A standby to which browsers can open channels needs no address of its own.
    const hasChannels = takesChannels && !areGuestsStranded && (!stun.isMissing || paths.withSecondPath > 0);
    const risk = riskOf({
      sages: machines,
      areEnough: (some) => state.joining.seats?.areMajority(some.map((each) => each.node)) === true,
      hosts: hosts.size + Math.min(1, pages.length) + Number(hasChannels),
      isOnlyRelay: facts.dependents > 0,
      areGuestsStranded,
      onlyReachable: onlySage(entryPoints([self, ...node.peers().filter(({ connected }) => connected)])),
      onlyPublicHost: hasChannels ? undefined : onlySage(publicHosts.map(([id]) => id)),
    });
    const hasKey = node.organized?.recoverySecret !== undefined;
    const copies = await node.escrow.copies();
    const precautions = precautionsOf(node, dataDirectory);
    const ready = machines.filter((each) => each.state === "ready").map((each) => each.node);
    const spare = await spareAddressesAt(node, ready);
    const reply = { type: "standbys", machines, risk, hasKey, copies, precautions, spare, stun } as const;
    const logins = await loginCounts.get(node, "", async () => (await teamsWithLogins(node)).length);
    if (state.live?.ledger.administration.finalized == null) {
      const { hasOtherMachines, ...secondPaths } = paths;
      const needsStun = stun.isMissing && hasOtherMachines && facts.guests !== "carried";
      return { ...reply, ifStopped: ifStopped(facts), logins, needsStun, ...(paths.guests > 0 && { secondPaths }) };
    }
    // The teams of a final contest cannot change, but a class's passwords open its next lesson too.
    return { ...reply, logins: node.organizing.classLink.record === undefined ? 0 : logins };
  },
  "standby-invite": async ({ node, state }) => {
    const { contest, organized } = node;
    const expiresAt = currentTime() + INVITE_VALID_MS;
    const token = node.escrow.inviteToken(expiresAt);
    if (token === undefined || organized === undefined || node.escrow.hasOutdatedKey) throw noKey(node);
    // A partner's sage must not see the token.
    const sages = node.sages().filter(({ id }) => id === node.id);
    const invite = formatInvite({ contest, sages, token, protocol: inviteProtocolOf(organized.manifest) });
    const hasGuests = node.escrow.passesOnGuests;
    const limitsGuests = state.guests.pages.length > 0 && !hasGuests;
    return { type: "standby-invite", invite, expiresAt, hasGuests, limitsGuests, stun: await stunViewAt(node) };
  },
  "choose-stun": async ({ node }, { server }) => {
    await chooseStun(node, server);
    return { type: "stun", ...(await stunViewAt(node)) };
  },
  "remove-standby": async ({ node }, { node: other }) => {
    if (node.organized?.recoverySecret === undefined) throw noKey(node);
    if (other === node.id) throw malformed("a machine cannot remove itself; remove it on one of the others");
    if (!(await node.sageSource.remove(other))) throw malformed("that machine is not one that you can remove");
  },
  "recovery-key": async ({ node }) => ({
    ...(await showKey(node)),
    ...(isEarlierNode(node) && { isEarlier: true as const }),
  }),
  "backup-key": async ({ dataDirectory }) => ({
    type: "backup-key",
    key: backupKeyFrom(await loadOrCreateKey(rootOf(dataDirectory))),
  }),
  "confirm-backup-key": async ({ dataDirectory }) => await confirmBackupKey(rootOf(dataDirectory)),
  "replace-recovery-key": async ({ node, state }) => {
    const { recoverySecret, seat } = node.organized ?? {};
    if (recoverySecret === undefined || seat === undefined) throw noKey(node);
    const others = namedOrganizers(node).filter(
      (each) => !each.isSelf && state.joining.seats?.heldBy(each.node).includes(seat),
    );
    if (!(await node.sageSource.replaceRecoveryKey()))
      throw new ApiError(
        "DIKAST_RECOVERY_KEY",
        "the key was not replaced, because another replacement came first or the contest has changed machines too often",
      );
    return { ...(await showKey(node)), removed: others.map(({ name }) => name) };
  },
  "unofficial-board": ({ node }) => ({
    type: "board",
    board: unofficialBoard(node, node.stateNow()),
  }),
  "in-charge": ({ node, state }) => {
    const { seats } = state.joining;
    const reply = { type: "in-charge", machines: namedOrganizers(node) } as const;
    if (seats?.departureOf(node.id) === undefined) return { ...reply, former: null };
    return { ...reply, former: seats.mayReclaim(node.id) ? "may-reclaim" : "removed" };
  },
  "is-last-judge": ({ node, state }) => {
    const ledger = node.isReadOnly ? undefined : state.live?.ledger;
    const isLast =
      ledger !== undefined &&
      isTrustedJudge(ledger, node.id) &&
      (keepsSecrets(ledger) || presentCount(ledger) < COUNCIL_MIN) &&
      !node.peers().some(({ id, connected }) => connected && id !== node.id && isTrustedJudge(ledger, id));
    if (!isLast || ledger.administration.finalized === null) return { type: "is-last-judge", isLast };
    // A finalized contest needs its judge only for the work that has arrived since.
    const lateUnjudged = [...ledger.pending.values()].filter(({ verdict }) => verdict === null).length;
    return { type: "is-last-judge", isLast: false, lateUnjudged };
  },
  connect: async ({ node }, { address }) => {
    if (!(await node.successors.connect(nodeAddresses(address))))
      throw new ApiError("DIKAST_UNREACHABLE", `no node answers at ${address}`);
  },
};

export function precautionsOf({ organizing, state }: ServiceNode, dataDirectory: string): readonly Precaution[] {
  const precautions: Precaution[] = [];
  const shown = organizing.desk.setting("recovery-key-shown").get();
  if (shown !== undefined && shown === state.joining.seats?.recoveryKey) precautions.push("recovery-key");
  const root = rootOf(dataDirectory);
  // Without its key, a backup is lost with the machine.
  const backupAt = keptBackupIn(root)?.needsKey === true ? null : lastBackupAt(root);
  if (backupAt !== null && backupAt >= keysChangedAt(dataDirectory)) precautions.push("backup");
  return precautions;
}

/** An older backup lacks the contest, or has a recovery key that no longer works. */
function keysChangedAt(dataDirectory: string): number {
  return statSync(path.join(dataDirectory, "contest.json"), { throwIfNoEntry: false })?.mtimeMs ?? 0;
}

async function showKey(node: ServiceNode): Promise<{ type: "recovery-key"; key: string; name: string }> {
  const secret = node.organized?.recoverySecret;
  if (secret === undefined || node.escrow.hasOutdatedKey) throw noKey(node);
  // A full disk, or a contest that is open only for reading, must not keep the organizer from the key.
  await node.organizing.desk
    .setting("recovery-key-shown")
    .set(node.state.joining.seats?.recoveryKey)
    .catch(logFailure("record that the recovery key was shown"));
  return { type: "recovery-key", key: formatRecoveryKey(secret), name: node.manifest()?.name ?? "" };
}

/** This machine comes first. */
function namedOrganizers(node: ServiceNode): readonly OrganizerView[] {
  return organizersOf(node).toSorted((a, b) => Number(b.isSelf) - Number(a.isSelf));
}

async function sagesAt(node: ServiceNode): Promise<readonly StandbyView[]> {
  const { joining, guests, manifest } = node.state;
  const main = manifest && joining.seats?.holderOf(manifest.organizer);
  const standbys = joining.seats?.standbys() ?? [];
  const all = namedOrganizers(node);
  return await Promise.all(
    all.map(async ({ node: id, name, isSelf }): Promise<StandbyView> => {
      const status = await node.sageSource.statusOf(id);
      return {
        node: id,
        name,
        isSelf,
        role: id === main ? "main" : standbys.includes(id) ? "standby" : "partner",
        state: status === undefined ? "offline" : status.serves ? "ready" : "syncing",
        hostsGuests: isSelf ? guests.pages.length > 0 : guests.hosts.has(id),
      };
    }),
  );
}

function noKey(node: ServiceNode): ApiError {
  if (node.escrow.hasOutdatedKey)
    return new ApiError(
      "DIKAST_RECOVERY_KEY",
      "the recovery key has been replaced, and this machine has only the old one",
    );
  return new ApiError(
    "DIKAST_RECOVERY_KEY",
    "only the machine that created this contest and its standbys have its recovery key",
  );
}
