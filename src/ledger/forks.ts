/**
 * Which branch counts when the log has forked (protocol.md §5, "Forks"). Every node applies the same rule to the same
 * two branches, so both sides reach the same answer.
 */
import {
  type Block,
  type ContestId,
  decodeBody,
  type Hash,
  type LogHead,
  type Manifest,
  type NodeId,
  ORDER_KIND,
  requestIdOf,
  type Seats,
  type SignedMessage,
  type Statement,
  supports,
  type Verifier,
  verifyMessage,
} from "../model/index.ts";
import { majorityOf } from "./certificates/quorum.ts";
import type { Electors } from "./certificates/recovery.ts";
import { compareHeads } from "./linked-block.ts";

/** What the fold remembers about every block, in order to find where two logs part. Empty before protocol 3. */
export interface LogHistory {
  /** `previous[i]` is the hash of the block before block `i`. */
  readonly previous: Block["previous"][];
  readonly times: number[];
  /** Every council, with the block that named it. The first one has index −1. */
  readonly councils: { readonly index: number; readonly at: number; readonly council: readonly NodeId[] }[];
  /** The sages' recoveries. Those of the members carry no authority of the organizer, and are kept apart. */
  readonly recoveries: LoggedRecovery[];
  readonly replacements: LoggedReplacement[];
  readonly electors: Electors[];
  /** Members' reports that they are back, and the commands that name a head. They are verified when they are used. */
  readonly returns: LoggedMessage[];
  readonly finals: LoggedMessage[];
}

interface LoggedMessage {
  readonly index: number;
  readonly at: number;
  readonly message: SignedMessage;
}

export interface LoggedRecovery {
  readonly index: number;
  readonly at: number;
  readonly attempt: number;
  readonly overrules: boolean;
  readonly living?: readonly NodeId[];
}

interface LoggedReplacement extends LoggedRecovery {
  /** The hash of the block that the members continued from. */
  readonly base: Hash;
}

export function newLogHistory(): LogHistory {
  return {
    previous: [],
    times: [],
    councils: [],
    recoveries: [],
    replacements: [],
    electors: [],
    returns: [],
    finals: [],
  };
}

export function recordBlock(history: LogHistory, { index, previous, at, entries }: Block): void {
  history.previous.push(previous);
  history.times.push(at);
  for (const entry of entries) {
    if (entry.type === "recovery") {
      const { attempt, overrules = false, living = [], base, byMembers } = entry.recovery.statement;
      const voters = byMembers === true ? entry.recovery.votes.map(({ sage }) => sage) : [];
      if (byMembers === true)
        history.replacements.push({ index, at, attempt, overrules, living: voters, base: base.hash });
      else history.recoveries.push({ index, at, attempt, overrules, living });
    } else if (entry.type === "presence") {
      if (hasRecovery(history)) history.returns.push({ index, at, message: entry.message });
    } else if (entry.type === "order") {
      if (headIn(entry.message) !== undefined) history.finals.push({ index, at, message: entry.message });
    } else if (entry.type === "term" || entry.type === "council") {
      if (entry.council.join() !== history.councils.at(-1)?.council.join())
        history.councils.push({ index, at, council: entry.council });
    }
  }
}

/** Whether the sages or the members have replaced a council in this block or a later one. */
export function hasRecovery({ recoveries, replacements }: LogHistory, from = 0): boolean {
  return Math.max(recoveries.at(-1)?.index ?? -1, replacements.at(-1)?.index ?? -1) >= from;
}

function headIn({ kind, body }: SignedMessage): LogHead | undefined {
  return kind === ORDER_KIND ? decodeBody(ORDER_KIND, body)?.head : undefined;
}

/** Whether a result names the block of this log that assigned its task. Before protocol 4 it must name none. */
export function namesItsBlock(
  { history, basis }: { readonly history: LogHistory; readonly basis: { readonly manifest: Manifest } },
  { block }: Statement,
  assignment: { readonly index: number } | undefined,
  head?: LogHead,
): boolean {
  if (!supports(basis.manifest, "resultsNameBlock")) return block === undefined;
  return block !== undefined && assignment !== undefined && block === hashIn(history, assignment.index, head);
}

/** The history has a block's hash only once the next one is folded, so the last block needs the `head`. */
export function hashIn(history: LogHistory, index: number, head?: LogHead): Hash | undefined {
  return index === head?.index ? head.hash : history.previous[index + 1];
}

/** The committed blocks of one side after the last common block. There is at least one. */
export interface Branch {
  readonly head: LogHead;
  readonly times: readonly number[];
  readonly recoveries: readonly LoggedRecovery[];
  /**
   * Since protocol 4. 2: it has an irreversible command whose signer was on this branch. 1: it has one that was signed
   * before the fork. 0: it has none.
   */
  readonly finality?: number;
  /** Since protocol 4: see {@link councilBackAt}. */
  readonly councilBackAt?: number | undefined;
  /** Since protocol 5: the members' recovery with which this branch begins. */
  readonly replacement?: Replacement | undefined;
}

interface Replacement extends LoggedRecovery {
  readonly councilBackAt: number | undefined;
}

/** What both sides of a fork know. */
export interface Fork {
  /** The first block in which they differ. */
  readonly index: number;
  /** Either side's history. Only the part before `index` is read. */
  readonly common: LogHistory;
  readonly manifest: Manifest;
  readonly contest: ContestId;
  readonly verifier: Verifier;
  readonly seats: Pick<Seats, "wasSage">;
}

/** `history` is the side's whole history, or the part from the fork on. */
export function branchOf(fork: Fork, history: LogHistory, head: LogHead): Branch {
  const length = head.index + 1 - fork.index;
  const times = history.times.slice(-length);
  const branch = { head, times, recoveries: history.recoveries.filter(({ index }) => index >= fork.index) };
  if (!supports(fork.manifest, "merge")) return branch;
  const hashes = [...fork.common.previous.slice(0, fork.index), ...history.previous.slice(-length)];
  return {
    ...branch,
    finality: finalityOf(fork, history, hashes),
    councilBackAt: councilBackAt(fork, history),
    replacement: replacementAt(fork, history),
  };
}

function replacementAt(fork: Fork, history: LogHistory): Replacement | undefined {
  const first = history.replacements.find(({ index }) => index >= fork.index);
  if (first === undefined || !fork.common.previous.slice(0, fork.index + 1).includes(first.base)) return undefined;
  return { ...first, councilBackAt: councilBackAt(fork, { ...history, recoveries: [first] }) };
}

/** A command counts only on the branch that it names, or a liar could copy it into any other. */
function finalityOf(fork: Fork, { finals }: LogHistory, previous: readonly Hash[]): number {
  const { common, manifest, seats, verifier, contest } = fork;
  const earlier = new Set(
    common.finals.flatMap(({ index, message }) => (index < fork.index ? requestIdOf(message) : [])),
  );
  const ranks = finals.map(({ index, message }) => {
    const head = headIn(message) as LogHead;
    if (index < fork.index || earlier.has(requestIdOf(message)) || previous[head.index + 1] !== head.hash) return 0;
    const isOrganizer = seats.wasSage(message.signer) || message.signer === manifest.organizer;
    if (!isOrganizer || !verifyMessage(verifier, contest, message)) return 0;
    return head.index >= fork.index ? 2 : 1;
  });
  return Math.max(0, ...ranks);
}

/**
 * When a majority of the council at the fork was following this side's recovery. From then on that council has no
 * excuse for a branch of its own. Undefined if this side has no recovery, or the council has not come back.
 */
export function councilBackAt(
  fork: Pick<Fork, "index" | "common" | "verifier" | "contest">,
  { recoveries, returns }: LogHistory,
): number | undefined {
  const recovery = recoveries.find(({ index }) => index >= fork.index);
  const council = fork.common.councils.findLast(({ index }) => index < fork.index)?.council;
  if (recovery === undefined || council === undefined) return undefined;
  const isReturn = ({ message }: LoggedMessage): boolean =>
    message.kind === "presence" &&
    decodeBody("presence", message.body)?.since === recovery.index &&
    verifyMessage(fork.verifier, fork.contest, message);
  const times = council.flatMap((member) =>
    recovery.living?.includes(member) === true
      ? recovery.at
      : (returns.find((each) => each.message.signer === member && isReturn(each))?.at ?? []),
  );
  return times.sort((a, b) => a - b)[majorityOf(council.length) - 1];
}

/** A recovery that caused a fork is its first block, or follows a block that the sages adopted. */
const TAKEOVER_LAG_MS = 15_000;

/**
 * Whether the times on a losing branch can be believed on its council's word. A council of long ago must not be able to
 * invent a branch just to get early times for new submissions.
 */
export function isFresh(fork: Fork, winner: LogHistory, head: LogHead, now: number): boolean {
  const replacement = replacementAt(fork, winner);
  if (replacement !== undefined) return now - (replacement.councilBackAt ?? now) <= forkWindowMs(fork.manifest);
  const forkedAt = winner.times.at(fork.index - head.index - 1) ?? 0;
  const isTakeover = winner.recoveries.some(({ index, at }) => index >= fork.index && at - forkedAt <= TAKEOVER_LAG_MS);
  return now - (isTakeover ? (councilBackAt(fork, winner) ?? now) : forkedAt) <= forkWindowMs(fork.manifest);
}

/** A working contest commits a block in every session, so it shows within this time that it is alive. */
export function forkWindowMs({ sessionMs }: Manifest): number {
  return 2 * sessionMs + 60_000;
}

/** Whether a node on `ours` must switch to `theirs`. */
export function mustSwitch(manifest: Manifest, ours: Branch, theirs: Branch): boolean {
  if (ours.finality !== theirs.finality) return (theirs.finality ?? 0) > (ours.finality ?? 0);
  const windowMs = forkWindowMs(manifest);
  const [ourLast, theirLast] = [ours.recoveries.at(-1), theirs.recoveries.at(-1)];
  if (ourLast !== undefined && theirLast !== undefined && ourLast.attempt !== theirLast.attempt) {
    return theirLast.attempt > ourLast.attempt;
  }
  // Two of the organizer's machines that lost sight of each other count their attempts separately.
  if (ourLast !== undefined && theirLast !== undefined && supports(manifest, "standbys")) {
    const [ourSide, theirSide] = [String(ourLast.living), String(theirLast.living)];
    if (ourLast.at !== theirLast.at) return theirLast.at > ourLast.at;
    if (ourSide !== theirSide) return theirSide > ourSide;
  }
  if (ourLast !== undefined && theirLast === undefined) return outlives(theirs, ours, windowMs);
  if (ourLast === undefined && theirLast !== undefined) return !outlives(ours, theirs, windowMs);
  const lead = (theirs.replacement?.attempt ?? 0) - (ours.replacement?.attempt ?? 0);
  if (lead > 0) return !keptWorking(ours, theirs, windowMs);
  if (lead < 0) {
    const isSettled =
      (ours.times.at(-1) as number) - (ours.replacement?.councilBackAt ?? Number.POSITIVE_INFINITY) > windowMs;
    return !isSettled && keptWorking(theirs, ours, windowMs);
  }
  // Someone lied. A branch that has grown for a while is never given up, or an old council could rewrite history.
  if ((ours.times.at(-1) as number) - (ours.times[0] as number) > windowMs) return false;
  if ((theirs.times.at(-1) as number) - (theirs.times[0] as number) > windowMs) return true;
  const order = compareHeads(theirs.head, ours.head);
  return order > 0 || (order === 0 && theirs.head.hash < ours.head.hash);
}

/** Members can replace only a council that has stopped. They cannot undo a long branch, whatever time they claim. */
function keptWorking({ times }: Branch, { replacement }: Branch, windowMs: number): boolean {
  const lastAt = times.at(-1) as number;
  return lastAt > (replacement?.at ?? 0) || lastAt - (times[0] as number) > windowMs;
}

/** The peers kept committing after the sages had given up on them: it was the sages who were cut off. */
function outlives(peers: Branch, { recoveries, times, councilBackAt: backAt }: Branch, windowMs: number): boolean {
  if (backAt !== undefined && (times.at(-1) as number) - backAt > windowMs) return false;
  const { at, overrules } = recoveries[0] as LoggedRecovery;
  return !overrules && peers.times.some((time) => time > at && time <= at + windowMs);
}
