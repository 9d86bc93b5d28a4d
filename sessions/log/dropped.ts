/** Adds the branch that a node leaves to its unlogged facts (protocol.md §5, "Unlogged facts"). */
import { parseBlocks } from "../../src/ledger/linked-block.ts";
import {
  type Committed,
  encodeBody,
  invariant,
  LOG_RANGE_BYTES_MAX,
  type LogEntry,
  type SignedMessage,
  supports,
} from "../../src/model/index.ts";
import { type Fact, FACTS_MAX } from "../../src/model/messages/merge.ts";
import { encodeCertificate } from "../../src/ledger/certificates/member-list.ts";
import { signed } from "../effects.ts";
import type { Live, Machine } from "../state.ts";
import { turnAt } from "../unlogged/branches.ts";
import { keepFact } from "../unlogged/set.ts";
import type { DroppedBranch } from "../unlogged/state.ts";

const GROUPS_MAX = 4096;
/** Room for the fields beside the blocks. */
const FRAME_BYTES = 64;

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
  const { old, fork, groups } = left;
  const committed = firstGroups(groups, LOG_RANGE_BYTES_MAX);
  if (committed.length === 0) return;
  const openTerm = old.acknowledged?.term ?? 0;
  const hasOpenTerm = supports(old.basis.manifest, "droppedTerms") && openTerm > old.chain.committed.head.term;
  const isBystander = !hasOpenTerm && !tookPart(m, left);
  const message = signed(m, "dropped-blocks", { committed, ...(hasOpenTerm && { openTerm }) });
  keep(m, old, message, { fork, awaited: awaitedOf(left, committed), isBystander });
}

/** The same for a log that began with another member list. Call this before replacing the list. */
export function keepDroppedLog(m: Machine, left: LeftBranch): void {
  const { rosterCertificate: certificate } = m;
  invariant(certificate !== null, "a node with a log has a member list");
  const { acknowledged: head } = left.old;
  // The new leader must begin a higher term, or this node could not vote.
  if (head !== null && head.index >= 0)
    keepFact(m, signed(m, "rival-list", { certificate, weight: 0, head, isAnswer: true, hasLeft: true }));
  const committed = firstGroups(left.groups, LOG_RANGE_BYTES_MAX - encodeCertificate(certificate).length);
  if (committed.length === 0) return;
  // The sage that signed the list merges its log, but it may be lost, or may have left before the last blocks.
  const branch = { fork: 0, awaited: awaitedOf(left, committed), isBystander: true };
  keep(m, left.old, signed(m, "dropped-log", { certificate, committed }), branch);
}

function keep(m: Machine, old: Live, message: SignedMessage, branch: DroppedBranch): void {
  if (!branch.isBystander) keepFact(m, message, { branch });
  else if (branch.awaited.length > 0) keepFact(m, message, { branch, retryAt: turnAt(m, old) });
}

function firstGroups(groups: readonly Committed[], bytesMax: number): readonly Committed[] {
  const taken: Committed[] = [];
  let bytes = FRAME_BYTES;
  for (const group of groups.slice(0, GROUPS_MAX)) {
    bytes += encodeBody("committed", group).length;
    if (bytes >= bytesMax) break;
    taken.push(group);
  }
  return taken;
}

/** A merge keeps the order of the facts, so once the last ones have arrived, so have the others. */
function awaitedOf({ old, facts, groups }: LeftBranch, shown: readonly Committed[]): readonly Fact[] {
  if (!supports(old.basis.manifest, "merge")) return [];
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
