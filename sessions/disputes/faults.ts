/** Error replies to dispute commands. */
import type { ErrorDetails } from "../../protocol/model/error-details.ts";
import { DISPUTE_REASON_CHARACTERS_MAX } from "../../protocol/model/index.ts";
import type { DisputeFailure } from "./commands.ts";
import { DISPUTES_LOST_MAX } from "../../protocol/ledger/disputes/state.ts";
import { LOGIN_RESET } from "../../protocol/ledger/administration/teams.ts";

export interface DisputeFailed {
  readonly type: "failed";
  readonly code: DisputeFailure | "not-joined" | "too-long";
  readonly reason: string;
  readonly details?: ErrorDetails;
}

const SENTENCES: Readonly<Record<DisputeFailed["code"], string>> = {
  "not-joined": "the contest has not started, or this node has not heard that it has",
  "not-in-roster": "only registered members can dispute a verdict",
  "login-reset": LOGIN_RESET,
  excluded: "this node is excluded: its disputes do not count",
  "not-deterministic":
    "this contest judges with native tools: another run would prove nothing. Ask the organizers to rejudge",
  "unknown-submission": "this node does not know that submission",
  "not-settled": "the submission has no verdict yet",
  "other-attempt": "the submission's verdict has changed",
  "being-judged": "the submission is already being rejudged",
  "heard-already": "this verdict has already been disputed",
  spent: `you have no disputes left: ${DISPUTES_LOST_MAX} are lost or open`,
  "too-many": "too many disputes are open: try again later",
  "no-jury": "there are not enough uninvolved machines for a dispute panel: ask the organizers to rejudge",
  finalized: "the contest is final: its results cannot change",
  "no-dissent": "that result does not contradict the verdict",
  "too-long": `the reason may have at most ${DISPUTE_REASON_CHARACTERS_MAX} characters`,
};

export function disputeFailed(code: DisputeFailed["code"]): DisputeFailed {
  const details = code === "too-long" ? { details: { charactersMax: DISPUTE_REASON_CHARACTERS_MAX } } : {};
  return { type: "failed", code, reason: SENTENCES[code], ...details };
}
