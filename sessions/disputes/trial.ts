/**
 * Gets probation results into the log. They come from the cluster leader, which froze the commitments (protocol.md §9).
 */
import {
  COMMITMENT_SET_KIND,
  type CommitmentSet,
  requestIdOf,
  type SignedMessage,
  TRIAL_KIND,
  type Trial,
} from "../../protocol/model/index.ts";
import { send, signed } from "../effects.ts";
import { enqueueOnce } from "../council/leading.ts";
import type { Live, Machine } from "../state.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import { validateTrial } from "../../protocol/ledger/disputes/quarantine.ts";

/** After the verdict is logged, reports a quarantined member's matching result, best effort. */
export function reportTrial(m: Machine, live: Live, frozen: CommitmentSet, result: SignedMessage): void {
  if (live.leader === null || !live.ledger.quarantine.trials.has(result.signer)) return;
  const set = signed(m, COMMITMENT_SET_KIND, frozen);
  if (validateTrial(live.ledger, { set, result }) === undefined) {
    send(m, live.leader.leader, TRIAL_KIND, { set, result });
  }
}

/** At the central leader. */
export function onTrial(m: Machine, live: Live, body: Trial): Validity {
  const { leading, ledger } = live;
  if (leading === null) return ignore("not-leading");
  const id = requestIdOf(body.result);
  if (leading.queued.has(id)) return ignore("known");
  const fault = validateTrial(ledger, body);
  if (fault !== undefined) return ignore(fault);
  enqueueOnce(m, live, id, { type: "entry", entry: { type: "trial", ...body } });
  return ACCEPT;
}
