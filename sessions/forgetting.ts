/** Drops the state that a node needs only until a submission is settled. */
import { dropTask } from "./evaluation/coordinator.ts";
import type { LedgerSubmission } from "../protocol/ledger/submission.ts";
import type { Live, Machine } from "./state.ts";
import { settleOutbox } from "./submissions/outbox.ts";
import { objectIfInTime } from "./submissions/last-moment.ts";
import { notifyWatchers } from "./submissions/watches.ts";
import { releaseBody } from "./council/bodies.ts";

export function forget(m: Machine, live: Live, submission: LedgerSubmission): void {
  releaseBody(live, submission.id);
  dropTask(m, live, submission);
  // The first objection can reach an attestor before the receipt does.
  objectIfInTime(m, live, submission);
  settleOutbox(m, submission.id);
  notifyWatchers(m, submission.id);
}
