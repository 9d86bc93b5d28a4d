/**
 * A guest's submission that reached its host before the end counts, even if it reaches the attestors only afterwards
 * (protocol.md §6.2). A host can be a contestant's machine, so its word is taken for only a few seconds.
 */
import { endOf, isOverFor, ownTimelineAt } from "../../src/contest/index.ts";
import type { Ledger, LedgerSubmission } from "../../src/ledger/state.ts";
import { decodeBody, type Hash, type NodeId, supports } from "../../src/model/index.ts";
import { forward, sendAll, signed } from "../effects.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { Live, Machine } from "../state.ts";
import { hold, isAttestor, timeOf } from "./attesting.ts";

/** The most that a lying host can gain. A lying leader can date a receipt back by twice as much. */
const GRACE_MS = 5000;

/** At a host, when a submission gets its receipt, and again with its verdict. */
export function objectIfInTime(m: Machine, { ledger, chain }: Live, submission: LedgerSubmission): void {
  const { id, submitter, practice } = submission;
  const keptAt = m.outbox.get(id)?.keptAt;
  if (!practice || keptAt === undefined || !hasGrace(ledger, submitter)) return;
  if (isOverFor(ledger.administration.timeline, submitter, keptAt)) return;
  const attestors = new Set([...ledger.administration.seats.holders(), ...chain.committed.councils.flat()]);
  sendAll(m, attestors, "in-time", { submission: id });
}

function hasGrace({ basis, maps }: Ledger, submitter: NodeId): boolean {
  return supports(basis.manifest, "lastMoment") && maps.guests.has(submitter);
}

/** At an attestor, which signs the contest's last millisecond. A host cannot win a better time than that. */
export function onInTime(m: Machine, live: Live, id: Hash): Validity {
  if (!isAttestor(live, m.self)) return ignore("not-an-attestor");
  const late = lateArrivalOf(m, live, id);
  if (late === undefined || !hasGrace(live.ledger, late.submitter)) return ignore("not-late");
  const end = endOf(ownTimelineAt(live.ledger.administration.timeline, late.submitter, late.signedAt));
  // The guest's own time must agree, or a rival could make a practice submission count.
  if (end === null || late.signedAt >= end || late.seenAt < end) return ignore("not-late");
  if (late.seenAt - end > GRACE_MS) return ignore("too-late");
  const own = signed(m, "attestation", { submission: id, at: end - 1 });
  hold(m, live, id, [own]);
  if (live.leader !== null) forward(m, live.leader.leader, own);
  return ACCEPT;
}

interface Arrival {
  readonly submitter: NodeId;
  readonly signedAt: number;
  /** The earliest time at which this node knows that the submission existed. */
  readonly seenAt: number;
}

/** The host may have seen the receipt before this node does. */
function lateArrivalOf({ self }: Machine, { ledger, attested }: Live, id: Hash): Arrival | undefined {
  const logged = ledger.submissions.get(id);
  const held = attested.get(id);
  const own = held?.attestations.get(self);
  const seenAt = Math.min(logged?.at ?? Number.POSITIVE_INFINITY, own ? timeOf(own) : Number.POSITIVE_INFINITY);
  if (logged !== undefined) return { submitter: logged.submitter, signedAt: logged.claimedAt ?? logged.at, seenAt };
  if (held?.submission == null) return undefined;
  const body = decodeBody("submission", held.submission.body);
  return body && { submitter: held.submission.signer, signedAt: body.at, seenAt };
}
