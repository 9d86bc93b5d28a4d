/**
 * Which branch counts when the log has forked (protocol.md §5, "Forks"). Every node applies the same rule to the same
 * two branches, so both sides reach the same answer.
 */
import type { Block, LogHead, Manifest, NodeId } from "../model/index.ts";
import { compareHeads } from "./linked-block.ts";

/** What the fold remembers about every block, in order to find where two logs part. Empty before protocol 3. */
export interface LogHistory {
  /** `previous[i]` is the hash of the block before block `i`. */
  readonly previous: Block["previous"][];
  readonly times: number[];
  /** Every council, with the block that named it. The first one has index −1. */
  readonly councils: { readonly index: number; readonly at: number; readonly council: readonly NodeId[] }[];
  readonly recoveries: LoggedRecovery[];
}

export interface LoggedRecovery {
  readonly index: number;
  readonly at: number;
  readonly attempt: number;
  readonly overrules: boolean;
}

export function newLogHistory(): LogHistory {
  return { previous: [], times: [], councils: [], recoveries: [] };
}

export function recordBlock(history: LogHistory, { index, previous, at, entries }: Block): void {
  history.previous.push(previous);
  history.times.push(at);
  for (const entry of entries) {
    if (entry.type === "recovery") {
      const { attempt, overrules = false } = entry.recovery.statement;
      history.recoveries.push({ index, at, attempt, overrules });
    } else if (entry.type === "term" || entry.type === "council") {
      if (entry.council.join() !== history.councils.at(-1)?.council.join())
        history.councils.push({ index, at, council: entry.council });
    }
  }
}

/** The committed blocks of one side after the last common block. There is at least one. */
export interface Branch {
  readonly head: LogHead;
  readonly times: readonly number[];
  readonly recoveries: readonly LoggedRecovery[];
}

/** A working contest commits a block in every session, so it shows within this time that it is alive. */
export function forkWindowMs({ sessionMs }: Manifest): number {
  return 2 * sessionMs + 60_000;
}

/** Whether a node on `ours` must switch to `theirs`. */
export function mustSwitch(manifest: Manifest, ours: Branch, theirs: Branch): boolean {
  const windowMs = forkWindowMs(manifest);
  const [ourLast, theirLast] = [ours.recoveries.at(-1), theirs.recoveries.at(-1)];
  if (ourLast !== undefined && theirLast !== undefined && ourLast.attempt !== theirLast.attempt) {
    return theirLast.attempt > ourLast.attempt;
  }
  if (ourLast !== undefined && theirLast === undefined) return outlives(theirs, ours, windowMs);
  if (ourLast === undefined && theirLast !== undefined) return !outlives(ours, theirs, windowMs);
  // Someone lied. A branch that has grown for a while is never given up, or an old council could rewrite history.
  if ((ours.times.at(-1) as number) - (ours.times[0] as number) > windowMs) return false;
  if ((theirs.times.at(-1) as number) - (theirs.times[0] as number) > windowMs) return true;
  const order = compareHeads(theirs.head, ours.head);
  return order > 0 || (order === 0 && theirs.head.hash < ours.head.hash);
}

/** The peers kept committing after the sages had given up on them: it was the sages who were cut off. */
function outlives(peers: Branch, { recoveries }: Branch, windowMs: number): boolean {
  const { at, overrules } = recoveries[0] as LoggedRecovery;
  return !overrules && peers.times.some((time) => time > at && time <= at + windowMs);
}
