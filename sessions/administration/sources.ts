/** Where a leader finds the source of a submission that it does not hold in memory. */
import { type NodeId, SUBMISSION_BYTES_MAX } from "../../protocol/model/index.ts";
import { send } from "../effects.ts";
import { BODY_KEY_PREFIX } from "../council/bodies.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import type { Live, Machine } from "../state.ts";

export const OWN_BODY_PREFIX = "body/own/";

/** Tries this node's store first, and then the nodes that should have it, one at a time. */
export function fetchBody(m: Machine, live: Live, submission: LedgerSubmission): void {
  const { leading } = live;
  const asked = leading?.bodiesAsked.get(submission.id);
  if (leading === null || (asked !== undefined && m.now - asked.at < m.timing.suspectMs)) return;
  const attempt = (asked?.attempt ?? -1) + 1;
  leading.bodiesAsked.set(submission.id, { at: m.now, attempt });
  if (attempt === 0) {
    const key = BODY_KEY_PREFIX + submission.id;
    m.effects.push({
      type: "read",
      read: OWN_BODY_PREFIX + submission.id,
      from: key,
      to: `${key}~`,
      countMax: 1,
      bytesMax: SUBMISSION_BYTES_MAX,
    });
    return;
  }
  const sources = sourcesOf(m, live, submission);
  const source = sources[(attempt - 1) % Math.max(1, sources.length)];
  if (source !== undefined) send(m, source, "submission-request", { submissions: [submission.id] });
}

/** The nodes that should have a submission's source. */
export function sourcesOf(m: Machine, live: Live, submission: LedgerSubmission): readonly NodeId[] {
  return [...new Set(keepersOf(live, submission))].filter((node) => node !== m.self);
}

/** In the order in which they are asked. */
function keepersOf({ ledger, leader }: Live, { council, submitter }: LedgerSubmission): readonly NodeId[] {
  // Former holders of a seat may have collected it too.
  const { seats } = ledger.administration;
  // Every block crosses the leader's line already.
  const members = council.toSorted((a, b) => Number(a === leader?.leader) - Number(b === leader?.leader));
  const keepers = [...members, ...seats.holders(), ...seats.formerHolders()];
  // If the first member of the council keeps it back, the others may too.
  return keepers.toSpliced(1, 0, submitter);
}
