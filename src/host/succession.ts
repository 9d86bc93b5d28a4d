/** Moves a node that waits for the start to the contest that has replaced its own. */
import { mkdir } from "node:fs/promises";
import { delay } from "../../system/clock/index.ts";
import { nodesPath } from "../../protocol/model/contest-path.ts";
import type { ContestId } from "../../protocol/model/index.ts";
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

/** Undefined once the contest has its member list, after which it cannot be replaced. Rejects when `signal` aborts. */
export async function awaitSuccessor(node: RunningNode, signal: AbortSignal): Promise<ContestId | undefined> {
  for (let pauseMs = FIRST_PAUSE_MS; node.state.live === null; ) {
    await delay(pauseMs, undefined, { signal, ref: false });
    const organizer = node.manifest()?.organizer;
    if (organizer === node.id) return undefined;
    const holders = organizer === undefined ? undefined : node.organizing.organizers();
    const lost = node.peers().filter(({ id, connected }) => {
      const isHost =
        holders === undefined ? node.state.config.sages.includes(id) : id === organizer && holders.includes(id);
      return isHost && !connected;
    });
    pauseMs = lost.length === 0 ? FIRST_PAUSE_MS : Math.min(BACKOFF * pauseMs, PAUSE_MS_MAX);
    for (const sage of lost) {
      const successor = await askForSuccessor(node.contest, sage);
      signal.throwIfAborted();
      if (successor !== undefined && node.state.live === null) return successor;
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
  contest: ContestId,
): Promise<StoreSuccessor | "refused" | undefined> {
  if (node.organized === undefined)
    return mayFollow(node) ? async (old) => await storeSuccessor(old, contest) : "refused";

  const organizer = node.peers().filter(({ id }) => id === node.manifest()?.organizer);
  const { fetchAsStandby } = await import("./takeover/following.ts");
  const store = await fetchAsStandby(node, contest, movedTo(contest, node.contest, organizer));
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
export function movedTo(contest: ContestId, old: ContestId, sages: KnownContest["sages"]): KnownContest["sages"] {
  const [before, after] = [nodesPath(old).slice(1), nodesPath(contest).slice(1)];
  return sages.map(({ id, addresses }) => ({
    id,
    addresses: addresses.map((address) => address.replace(before, after)),
  }));
}

/** Stores the successor in place of `old`, which has stopped and holds no submission. */
export async function storeSuccessor(old: KnownContest, contest: ContestId): Promise<void> {
  const directory = placeOfContest(rootOf(old.directory), contest);
  if (membershipIn(directory) === undefined) {
    const sages = movedTo(contest, old.contest, old.sages);
    await mkdir(directory, { recursive: true, mode: 0o700 });
    await inheritFiles(old.directory, directory);
    // A name would say that it has run here, and so that its store was lost.
    await saveMembership(directory, { ...old, contest, sages, name: null });
  }
  await deleteContest(old, async () => {});
}
