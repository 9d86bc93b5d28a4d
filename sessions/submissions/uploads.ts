/**
 * A submission counts from the arrival of its signed header, which overtakes the source on a slow line.
 *
 * Suppose that Ann submits 100 kB two seconds before the end, and her line needs five seconds for them. The header has
 * the hash of her source, so she cannot change it meanwhile. Nor can she announce several programs and deliver the best
 * one, because only her latest header for each problem is kept, and not for much longer than its upload can take.
 */
import { takesPart } from "../../protocol/ledger/clusters/history.ts";
import { limitFault } from "../../protocol/ledger/scheduling/limits.ts";
import { type Instant, later, type NodeId, rule, type SignedMessage } from "../../protocol/model/index.ts";
import type { SubmissionFact } from "../../protocol/result/facts.ts";
import { isOpenFor } from "../../protocol/result/outcomes.ts";
import { submissionIn } from "../../protocol/result/reading.ts";
import { forward } from "../effects.ts";
import { ACCEPT, ignore, reject, type Validity } from "../routing.ts";
import { keepSightings } from "../stamps/sightings.ts";
import type { Live, Machine } from "../state.ts";
import type { OutboxItem } from "./state.ts";

/** A smaller source takes about a tenth of a second on the slowest line. */
const LARGE_BYTES = 8 * 1024;
/** An upload may take this long, and the time that the largest source needs on a sixteenth of such a line. */
const UPLOAD_MS_MIN = 15_000;
const BYTES_PER_MS_MIN = 4;
const UPLOAD_MS_MAX = 300_000;

const slotOf = ({ team, problem }: SubmissionFact): string => `${team}/${problem}`;

/** Call this before the submission itself is sent. `isLate`: it should have had its receipt by now. */
export function sendHeader(m: Machine, live: Live, { submission, message }: OutboxItem, isLate: boolean): void {
  if (submission.header === undefined || !(isLate || message.body.length >= LARGE_BYTES)) return;
  const { ledger, leader, chain } = live;
  const receivers = new Set<NodeId>([...ledger.administration.seats.holders(), ...chain.committed.councils.flat()]);
  if (leader !== null) receivers.add(leader.leader);
  for (const receiver of receivers) forward(m, receiver, submission.header);
}

export const onHeader = rule((m: Machine, live: Live, header: SignedMessage): Validity => {
  const fact = submissionIn(header);
  if (fact === undefined) return reject("malformed");
  const { ledger, basis, uploads } = live;
  // These two checks bound the number of slots.
  if (!takesPart(ledger.maps, fact.team)) return ignore("not-in-roster");
  if (!basis.manifest.problems.some(({ id }) => id === fact.problem)) return ignore("unknown-problem");
  const known = uploads.get(slotOf(fact));
  // Headers are public, so a rival could send an old one to displace the current one.
  if (ledger.submissions.has(fact.id) || fact.signedAt <= (known?.signedAt ?? -1)) return ignore("known");
  if (m.stamping.contact.poll !== null) keepSightings(m, live, [fact.id], fact.team);
  // A submission that has to wait for the end of a pause or of an interval counts from then.
  if (!isOpenFor(ledger.facts.result, fact, m.now)) return ignore("not-open");
  const attempt = { submitter: fact.team, problem: fact.problem, at: m.now };
  if (limitFault(ledger.limits, basis.manifest, attempt) !== undefined) return ignore("over-the-limit");
  uploads.set(slotOf(fact), { id: fact.id, signedAt: fact.signedAt, localMs: m.clock.localMs });
  return ACCEPT;
});

/** When a submission that is complete now began to arrive. */
export function arrivalTime(m: Machine, { uploads, basis }: Live, fact: SubmissionFact | undefined): Instant {
  const upload = fact && uploads.get(slotOf(fact));
  if (upload === undefined || upload.id !== fact?.id) return m.now;
  const tookMs = m.clock.localMs - upload.localMs;
  const bytes = basis.manifest.problems.find(({ id }) => id === fact.problem)?.sourceBytesMax ?? 0;
  const allowedMs = Math.min(UPLOAD_MS_MAX, UPLOAD_MS_MIN + bytes / BYTES_PER_MS_MIN);
  if (tookMs < 0 || tookMs > allowedMs) return m.now;
  // A clock that has been corrected meanwhile must not date it before it was made.
  return later(m.now, -Math.max(0, Math.min(tookMs, m.now - fact.signedAt)));
}
