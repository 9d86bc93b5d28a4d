/**
 * The error replies to the commands with which organizers run a contest, and with which contestants ask and start. Each
 * code has the sentence that a user reads.
 */
import type { ErrorDetails } from "../../protocol/model/error-details.ts";
import type { Action } from "../../protocol/model/index.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { AdministrationFailure } from "./commands.ts";
import { mostUrgent, openWork } from "../../protocol/ledger/administration/blockers.ts";
import { cannotFinalizeText } from "./blocker-text.ts";
import { LOGIN_RESET } from "../../protocol/ledger/administration/teams.ts";

export interface Failed {
  readonly type: "failed";
  readonly code: AdministrationFailure;
  readonly reason: string;
  readonly details?: ErrorDetails;
}

/** An error reply with a sentence of its own. `faulty` gives the code's usual one. */
export function failed(code: AdministrationFailure, reason: string): Failed {
  return { type: "failed", code, reason };
}

/** The reply to a command that would move the start when it is too late for that. */
export const START_IS_FIXED = failed(
  "over",
  "the contest is starting or has started, so its start can no longer move; pause or extend it instead",
);

const SENTENCES: Readonly<Record<AdministrationFailure, string>> = {
  "not-joined": "the contest has not started, or this node has not heard that it has",
  "not-an-organizer": "only the organizer and the sages may do this",
  confirming: "the organizer's machines are still confirming the verdicts",
  unconfirmed: "some verdicts could not be confirmed",
  "not-a-member": "only members of the contest may do this",
  "not-in-roster": "only members of the contest may ask questions",
  disqualified: "the organizers have disqualified this participant",
  "login-reset": LOGIN_RESET,
  "no-rosters": "this contest was created by a version of dikast without rosters",
  "cut-off": "this machine may not have heard everything, and this step cannot be undone",
  "clock-disputed":
    "other machines or browsers disagree about the time, and so about the contest's end; settle that on the dashboard or with `dikast decide`",
  empty: "the text is empty",
  "too-long": "the text is too long",
  finalized: "the contest is final: its results cannot change",
  "not-started": "the contest has not started",
  over: "the contest is over",
  "not-over": "the contest is still running",
  paused: "the contest is already paused",
  "not-paused": "the contest is not paused",
  overtaken: "the contest changed while the command was queued",
  "too-short": "the new end would be in the past",
  frozen: "the scoreboard is already frozen",
  "not-frozen": "the scoreboard is not frozen",
  "unknown-problem": "the contest has no such problem",
  "unknown-question": "there is no such question; see `dikast clarify list`",
  "nothing-selected": "no judged submission matches the selection",
  "unknown-rejudging": "there is no such rejudging; see `dikast rejudge list`",
  "still-judging": "some submissions have not been rejudged yet; see `dikast rejudge show`",
  "rejudging-ended": "that rejudging was already applied or cancelled",
  "no-dead-letter": "there is no such dead letter; see `dikast decide`",
  "unknown-node": "there is no such participant, or nothing to change; see `dikast peers`",
  "unknown-submission": "there is no such submission, or this contest is too old for that order",
  "not-earlier": "the submission already counts at that time or earlier",
  "no-times": "that machine has recorded no times in this period, so there is nothing to correct",
  "before-start": "this would move a submission to before the start; check the amount, or correct a shorter period",
  "in-future": "this would move a submission into the future; check the amount, or correct a shorter period",
  unjudged: "submissions, rejudgings or disputes are still open; see `dikast decide`",
  unanswered: "some questions are not answered; see `dikast clarify list`",
  "cannot-settle": "this is possible only after the end",
  "other-board": "the scoreboard has changed; review it and finalize again",
  "no-secrets": "this contest keeps no secrets; that needs `evaluators: organizers` or `solvers` in contest.yaml",
  "wrong-key": "this node does not have the right keys",
  contestant: "a contestant cannot be a trusted judge, because it would see all tests and sources",
  "unknown-judge": "there is nothing to change; see `dikast judges list`",
  "still-frozen": "the keys would reveal frozen verdicts; unfreeze the scoreboard first",
  "not-final": "the keys can be published only after the contest is finalized",
  published: "the keys are already published",
  "open-tests": "these tests are not encrypted for trusted judges, and this contest keeps its tests secret",
  "final-tests-begun": "the final tests have begun, so the contest cannot be extended",
  "final-tests-due": "the final tests have not finished; they start automatically a minute after the end",
  "no-reason": "an override needs a reason; the contestant and the audit will show it",
  "not-judged": "the submission has no verdict yet",
  "not-overridden": "the submission has no override to remove; give a verdict or points",
  "bad-points": "points must be between 0 and the problem's maximum, and only a contest ranked by points has them",
  "wrongly-sealed": "the freeze has changed meanwhile; try again",
  "no-window": "this contest has no individual windows; it starts for everyone at once",
  "not-a-contestant": "only registered contestants can start",
  "started-already": "you have already started",
  "no-start": "this team has not pressed Start, so there is no window to restart",
  "no-restarts": "this contest was created by a version of dikast that cannot restart windows; give extra time instead",
  "no-withdrawals": "a contest of dikast 0.5.0 or earlier cannot withdraw a problem; give it the weight 0 instead",
  "needs-protocol-7": "this is possible only in a contest that was created by dikast 0.7.0 or later",
  "bad-adjustment": "a contest ranked by points can adjust only points, and any other only penalty time",
  "too-many-prints": "ten of your printouts are still waiting; try again when one has arrived",
  "start-paused": "the contest is paused; start when it resumes",
  "too-many": "too many requests are waiting; try again later",
};

/** The codes that mean that work is still open. */
const FINALIZING_BLOCKERS: ReadonlySet<AdministrationFailure> = new Set([
  "not-over",
  "unjudged",
  "unanswered",
  "final-tests-due",
]);

/**
 * The error reply for a code. If open work keeps the organizer from finalizing, it names the most urgent work as of
 * `at`. `command` is the type of the organizer's command that failed, if it was one.
 */
export function faulty(ledger: Ledger, code: AdministrationFailure, at: number, command?: Action["type"]): Failed {
  const isBlocked = command === "finalize" && FINALIZING_BLOCKERS.has(code);
  return failed(code, isBlocked ? cannotFinalizeText(mostUrgent(openWork(ledger, at))) : SENTENCES[code]);
}
