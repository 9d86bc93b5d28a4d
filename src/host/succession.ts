/** Moves a node that waits for the start to the contest that has replaced its own. */
import { mkdir } from "node:fs/promises";
import { delay } from "../../system/clock/index.ts";
import { nodesPath } from "../../protocol/model/contest-path.ts";
import type { ContestId, NodeId } from "../../protocol/model/index.ts";
import { isJudgeToken } from "../../protocol/model/secrecy.ts";
import { type KnownContest, membershipIn, placeOfContest, rootOf, saveMembership } from "../node/config/index.ts";
import { inheritFiles } from "../node/roster/index.ts";
import type { RunningNode } from "../node/runtime/index.ts";
import { askForSuccessor } from "../node/sages/index.ts";
import { deleteContest } from "./removal.ts";
import type { StoreSuccessor } from "./takeover/following.ts";

const FIRST_PAUSE_MS = 2_000;
/** In a crowd, most nodes have no connection to the sage, and all of them keep asking. */
const PAUSE_MS_MAX = 60_000;
const BACKOFF = 1.3;

export interface FoundSuccessor {
  readonly contest: ContestId;
  /** Where it was found. */
  readonly addresses: readonly string[];
}

/** Undefined once the contest has its member list, after which it cannot be replaced. Rejects when `signal` aborts. */
export async function awaitSuccessor(node: RunningNode, signal: AbortSignal): Promise<FoundSuccessor | undefined> {
  for (let pauseMs = FIRST_PAUSE_MS; node.state.live === null; ) {
    await delay(pauseMs, undefined, { signal, ref: false });
    const organizer = node.manifest()?.organizer;
    if (organizer === node.id) return undefined;
    const holders = organizer === undefined ? undefined : node.organizing.organizers();
    // A standby checks the answer with the recovery key. So it can ask a restored machine, whose key it does not know.
    const asksAnyone = node.organized?.recoverySecret !== undefined && node.organizing.isOrganizer;
    const isHost = (id: NodeId): boolean =>
      holders === undefined
        ? node.state.config.sages.includes(id)
        : holders.includes(id) && (asksAnyone || id === organizer);
    const lost = node.peers().filter(({ id, connected }) => isHost(id) && !connected);
    pauseMs = lost.length === 0 ? FIRST_PAUSE_MS : Math.min(BACKOFF * pauseMs, PAUSE_MS_MAX);
    for (const { id, addresses } of lost) {
      const contest = await askForSuccessor(node.contest, asksAnyone ? { addresses } : { id, addresses });
      signal.throwIfAborted();
      if (contest !== undefined && node.state.live === null)
        return { contest, addresses: addressesIn(contest, node.contest, addresses) };
    }
  }
  return undefined;
}

/**
 * Gets whatever this machine needs in order to follow, while its old contest still runs. The result is "refused" if it
 * needs a new invite, and undefined if the sage did not answer.
 */
export async function prepareToFollow(
  node: RunningNode,
  { contest, addresses }: FoundSuccessor,
): Promise<StoreSuccessor | "refused" | undefined> {
  if (node.organized === undefined)
    return mayFollow(node) ? async (old) => await storeSuccessor(old, contest) : "refused";

  const { fetchAsStandby } = await import("./takeover/following.ts");
  const store = await fetchAsStandby(node, contest, addresses);
  if (typeof store !== "function") return store;
  return async (old) => {
    await store(old);
    await deleteContest(old, async () => {});
  };
}

/** The new contest trusts the judges that the old one did. A judge that never reached its sage is not among them. */
export function mayFollow(node: RunningNode): boolean {
  return node.organized === undefined && (!isJudgeToken(node.state.config.token) || node.manifest() !== null);
}

/** An address behind a tunnel or a proxy names its contest. */
export function addressesIn(contest: ContestId, old: ContestId, addresses: readonly string[]): readonly string[] {
  return addresses.map((address) => address.replace(nodesPath(old).slice(1), nodesPath(contest).slice(1)));
}

/** Stores the successor in place of `old`, which has stopped and holds no submission. */
export async function storeSuccessor(old: KnownContest, contest: ContestId): Promise<void> {
  const directory = placeOfContest(rootOf(old.directory), contest);
  if (membershipIn(directory) === undefined) {
    const sages = old.sages.map(({ id, addresses }) => ({
      id,
      addresses: addressesIn(contest, old.contest, addresses),
    }));
    await mkdir(directory, { recursive: true, mode: 0o700 });
    await inheritFiles(old.directory, directory);
    // A name would say that it has run here, and so that its store was lost.
    await saveMembership(directory, { ...old, contest, sages, name: null });
  }
  await deleteContest(old, async () => {});
}
