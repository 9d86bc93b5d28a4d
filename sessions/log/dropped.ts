/** Adds the branch that a node leaves to its unlogged facts (protocol.md §5, "Unlogged facts"). */
import { parseBlocks } from "../../protocol/ledger/linked-block.ts";
import {
  type Committed,
  encodeBody,
  type Hash,
  invariant,
  LOG_RANGE_BYTES_MAX,
  type LogEntry,
  type SignedMessage,
} from "../../protocol/model/index.ts";
import { type Fact, FACTS_MAX } from "../../protocol/model/messages/merge.ts";
import { encodeCertificate } from "../../protocol/ledger/certificates/member-list.ts";
import { buggify, notify, signed } from "../effects.ts";
import type { Live, Machine } from "../state.ts";
import { turnAt } from "../unlogged/branches.ts";
import { keepFact, unloggedOf } from "../unlogged/set.ts";
import type { DroppedBranch } from "../unlogged/state.ts";
import { provenTime } from "../submissions/attesting.ts";

export const GROUPS_MAX = 4096;
/** Room for the fields beside the blocks. */
const FRAME_BYTES = 256;
/** All the dropped blocks that a node keeps, which it also has in memory. That is about 100,000 submissions. */
export const DROPPED_BYTES_MAX = 256 * 1024 * 1024;

export interface LeftBranch {
  /** The node's state at the end of the branch. */
  readonly old: Live;
  /** The first block in which the branches differ. */
  readonly fork: number;
  readonly groups: readonly Committed[];
  /** Its facts that the log lacks. */
  readonly facts: readonly Fact[];
}

/** Call this before the blocks are deleted. */
export function keepDropped(m: Machine, left: LeftBranch): void {
  const { old, fork } = left;
  const { committed, rest, awaited } = divide(m, left, LOG_RANGE_BYTES_MAX);
  if (committed.length === 0) return;
  const openTerm = old.acknowledged?.term ?? 0;
  const hasOpenTerm = endsInOpenTerm(old);
  const isBystander = !hasOpenTerm && !tookPart(m, left);
  // The leader sees only the first part, which may end in an earlier term.
  const namesTerm = hasOpenTerm || rest !== undefined;
  const message = signed(m, "dropped-blocks", {
    committed,
    ...(namesTerm && { openTerm }),
    ...(rest && { end: rest.end }),
  });
  keep(m, old, message, { fork, awaited, isBystander, rest });
}

/** Whether this node has acknowledged a block of a later term than the last committed one. */
function endsInOpenTerm({ acknowledged, chain }: Live): boolean {
  return (acknowledged?.term ?? 0) > chain.committed.head.term;
}

/** The same for a log that began with another member list. Call this before replacing the list. */
export function keepDroppedLog(m: Machine, left: LeftBranch): void {
  const { rosterCertificate: certificate } = m;
  invariant(certificate !== null, "a node with a log has a member list");
  const { acknowledged: head } = left.old;
  // The new leader must begin a higher term, or this node could not vote.
  if (head !== null && head.index >= 0)
    keepFact(m, signed(m, "rival-list", { certificate, weight: 0, head, isAnswer: true, hasLeft: true }));
  const { committed, rest, awaited } = divide(m, left, LOG_RANGE_BYTES_MAX - encodeCertificate(certificate).length);
  // Only the list tells a sage who that council was.
  const holdsProof = holdsUnloggedProof(m, left.old);
  if (!holdsProof && (committed.length === 0 || awaited.length === 0)) return;
  // The sage that signed the list merges its log, but it may be lost, or may have left before the last blocks.
  const message = signed(m, "dropped-log", { certificate, committed, ...(rest && { end: rest.end }) });
  keep(m, left.old, message, { fork: 0, awaited, isBystander: !holdsProof && !tookPart(m, left), rest });
}

function holdsUnloggedProof(m: Machine, old: Live): boolean {
  return [...old.attested.keys()].some((id) => !old.ledger.submissions.has(id) && provenTime(m, old, id) !== undefined);
}

function keep(m: Machine, old: Live, message: SignedMessage, branch: DroppedBranch): void {
  if (!branch.isBystander) keepFact(m, message, { branch });
  else if (branch.awaited.length > 0) keepFact(m, message, { branch, retryAt: turnAt(m, old) });
}

/** Splits a branch into the groups that fit into its message, and the parts that a receiver has to ask for. */
function divide(
  m: Machine,
  left: LeftBranch,
  bytesMax: number,
): Pick<DroppedBranch, "rest" | "awaited"> & { readonly committed: readonly Committed[] } {
  const [committed = [], ...parts] = splitBranch(m, withinQuota(m, left.groups), bytesMax);
  const kept = [committed, ...parts].flat();
  if (kept.length < left.groups.length) notify(m, { type: "fact-refused", fact: "branch" });
  const end = endOfGroups(parts.flat());
  return { committed, rest: end && { end, parts }, awaited: awaitedOf(left.old, left, kept) };
}

function splitBranch(m: Machine, groups: readonly Committed[], bytesMax: number): readonly Committed[][] {
  return inParts(groups, buggify(m, "small-branch-parts") ? 3 : GROUPS_MAX, bytesMax);
}

function withinQuota(m: Machine, groups: readonly Committed[]): readonly Committed[] {
  let bytes = 0;
  for (const { message, branch } of unloggedOf(m, "branch"))
    bytes += message.body.length + bytesOfGroups(branch?.rest?.parts.flat() ?? []);
  for (const [index, group] of groups.entries()) {
    bytes += bytesOfGroups([group]);
    if (bytes > DROPPED_BYTES_MAX) return groups.slice(0, index);
  }
  return groups;
}

export function inParts(groups: readonly Committed[], groupsMax: number, bytesMax: number): readonly Committed[][] {
  const parts: Committed[][] = [[]];
  let bytes = FRAME_BYTES;
  for (const group of groups) {
    const size = bytesOfGroups([group]);
    if (FRAME_BYTES + size > bytesMax) break;
    if (bytes + size > bytesMax || parts.at(-1)?.length === groupsMax) {
      parts.push([]);
      bytes = FRAME_BYTES;
    }
    parts.at(-1)?.push(group);
    bytes += size;
  }
  return parts;
}

export function bytesOfGroups(groups: readonly Committed[]): number {
  return groups.reduce((sum, group) => sum + encodeBody("committed", group).length, 0);
}

/** The hash of the last block. */
export function endOfGroups(groups: readonly Committed[]): Hash | undefined {
  return parseBlocks(groups.at(-1)?.blocks ?? [])?.at(-1)?.hash;
}

/** A merge keeps the order of the facts, so once the last ones have arrived, so have the others. */
export function awaitedOf(_old: Live, { facts, groups }: LeftBranch, shown: readonly Committed[]): readonly Fact[] {
  const cutAt = parseBlocks(groups[shown.length]?.blocks ?? [])?.[0]?.block.at ?? Number.POSITIVE_INFINITY;
  // Submitters send their submissions again, so the arrival of those says nothing about the commands between them.
  const lastOf = (type: Fact["type"]): readonly Fact[] =>
    facts.filter((fact) => fact.type === type && fact.at < cutAt).slice(-FACTS_MAX / 2);
  return [...lastOf("signed"), ...lastOf("receipt")];
}

function tookPart(m: Machine, { old, groups }: LeftBranch): boolean {
  const isOwnOrGuests = (entry: LogEntry): boolean => {
    if (entry.type !== "receipt" && !("message" in entry)) return false;
    const author = entry.type === "receipt" ? entry.submitter : entry.message.signer;
    return author === m.self || old.ledger.maps.guests.has(author);
  };
  return groups.some(
    ({ blocks, acks }) =>
      acks.some(({ member }) => member === m.self) ||
      // A leader need not be on the council, and may be the only node to know that its last block was committed.
      blocks.some(({ signer }) => signer === m.self) ||
      parseBlocks(blocks)?.some(({ block }) => block.entries.some(isOwnOrGuests)),
  );
}
