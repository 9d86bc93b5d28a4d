/** Opens, fetches and replaces a node's problems as the contest moves on. */
import type { ContestProblems, ReleasedKey, ReplacedNotice } from "./contest-problems.ts";
import type { NodeNotice } from "./options.ts";

const OPEN_BUNDLES_MS = 20_000;

export function updateProblems(problems: ContestProblems, notice: NodeNotice): void {
  if (notice.type === "roster") problems.noteMemberList();
  if (notice.type === "keys-released" && "keys" in notice) {
    // Deferred until the rush of the start is over.
    problems.keepOpenBundles(OPEN_BUNDLES_MS * (1 + Math.random()));
    problems.release(notice.keys as readonly ReleasedKey[]);
  }
  if (notice.type === "keys-received" || notice.type === "contest-changed") problems.unlock();
  if (notice.type === "lobby-changed" || notice.type === "authority-passed") setImmediate(() => problems.expect());
  if (notice.type === "problem-replaced") problems.replace(notice as ReplacedNotice);
}
