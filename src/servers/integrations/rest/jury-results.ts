/** The jury's routes for reviewing the results: who is unheard, what came late, and whose times to believe. */
import * as v from "valibot";
import type { AdminCommandView, Listed, ReviewedSubmission } from "../../../../sessions/index.ts";
import { orderOf } from "../../../../protocol/model/order-request.ts";
import { nothing, text as shortText } from "../../../api/operations/schemas.ts";
import { notFound } from "../../http/responses.ts";
import { type Route, route } from "./route.ts";
import { bool, count, described, list, Made, object, text, time } from "./schemas.ts";
import { timeOf } from "./submissions.ts";

const Submission = object({ id: text, team: text, problem: text, time });
const Submissions = object({ total: count, items: described(list(Submission), "The first 200.") });
const Decision = object({ id: text, type: text, machine: text, time });
const OpenItem = object({ id: text, kind: text, text, waiting: described(bool, "It can go away without an answer.") });
const period = { id: text, machine: text, from: time, until: time };
const seconds = described(v.number(), "What is added to the machine's times.");
const change = v.object({
  id: shortText(8),
  undo: v.optional(v.boolean(), false),
  reason: v.optional(shortText(200), ""),
});

const NO_REVIEW = "the contest has not started, or is from before dikast 0.7.0";

function submissionOf({ submission, displayName, problem, at }: ReviewedSubmission) {
  return { id: submission, team: displayName, problem, time: timeOf(at) };
}

const submissionsOf = ({ total, items }: Listed<ReviewedSubmission>) => ({ total, items: items.map(submissionOf) });

const decisionOf = ({ id, order, by, at }: AdminCommandView) => ({ id, type: order, machine: by, time: timeOf(at) });

function periodOf({ id, machine, from, until }: { id: string; machine: string; from: number; until: number }) {
  return { id, machine, from: timeOf(from), until: timeOf(until) };
}

export const JURY_RESULT_ROUTES: readonly Route[] = [
  route({
    method: "GET",
    path: "/jury/results",
    id: "reviewResults",
    summary: "What the results may lack, and which of their times the organizer's machines do not vouch for",
    scope: "jury",
    request: nothing,
    reply: object({
      open_items: described(list(OpenItem), "Everything that could still change a rank or a grade."),
      unheard: described(list(text), "The first 200 teams that have not been heard since before the end."),
      late_submissions: described(Submissions, "Another finalization would add, remove or move these."),
      late_decisions: list(Decision),
      late_claims: described(
        list(Submission),
        "The first 200 that have arrived since the finalization with only their team's word for a time before the end.",
      ),
      outages: list(object({ ...period, rejected: bool, submissions: Submissions })),
      clock_disagreements: list(object({ ...period, seconds, submissions: Submissions })),
      clock_corrections: list(object({ ...period, seconds })),
      conflicts: list(object({ in_force: Decision, overruled: list(Decision) })),
      ignored_decisions: described(list(Decision), "Those of removed machines."),
      finalizations: list(object({ time, added: count, removed: count, changed: count, decisions: count })),
    }),
    errors: [404],
    answer: async ({ ask }) => {
      const { review, claims } = await ask("results-review", {});
      if (review === null) throw notFound(NO_REVIEW);
      const { items } = await ask("open-items", {});
      return {
        open_items: items.map((each) => ({ id: each.id, kind: each.kind, text: each.text, waiting: each.isWaiting })),
        unheard: review.unheard.items.map(({ displayName }) => displayName),
        late_submissions: submissionsOf(review.late.submissions),
        late_decisions: review.late.decisions.map(decisionOf),
        late_claims: claims.map(submissionOf),
        outages: review.outages.map((each) => ({
          ...periodOf(each),
          rejected: each.isRejected,
          submissions: submissionsOf(each.submissions),
        })),
        clock_disagreements: review.disagreements.map((each) => ({
          ...periodOf(each),
          seconds: each.byMs / 1000,
          submissions: submissionsOf(each.submissions),
        })),
        clock_corrections: review.corrections.map((each) => ({ ...periodOf(each), seconds: each.byMs / 1000 })),
        conflicts: review.conflicts.map(({ inForce, overruled }) => ({
          in_force: decisionOf(inForce),
          overruled: overruled.map(decisionOf),
        })),
        ignored_decisions: review.held.map(decisionOf),
        finalizations: review.finalizations.map(({ at, ...changes }) => ({ time: timeOf(at), ...changes })),
      };
    },
  }),
  route({
    method: "POST",
    path: "/jury/outages/{id}/rejections",
    id: "rejectOutage",
    summary:
      "Counts an outage's submissions from five seconds before the organizer's machines got them. `undo` takes that back",
    scope: "jury",
    request: change,
    reply: Made,
    errors: [400, 404],
    answer: async ({ ask, signal }, { id, undo, reason }) => {
      const outage = (await ask("results-review", {})).review?.outages.find((each) => each.id === id);
      if (outage === undefined) throw notFound("there is no such outage");
      const command = {
        type: "reject-outage",
        machine: outage.machine,
        from: outage.from,
        out: !undo,
        reason,
      } as const;
      return { id: (await ask("order", orderOf(command), { signal })).id };
    },
  }),
  route({
    method: "POST",
    path: "/jury/clocks/{id}/corrections",
    id: "correctClock",
    summary: "Settles a disagreement about a clock in the council's favour. `undo` takes a correction back",
    scope: "jury",
    request: change,
    reply: Made,
    errors: [400, 404],
    answer: async ({ ask, signal }, { id, undo, reason }) => {
      const { review } = await ask("results-review", {});
      const found = (undo ? review?.corrections : review?.disagreements)?.find((each) => each.id === id);
      if (found === undefined) throw notFound(`there is no such ${undo ? "correction" : "disagreement"}`);
      const { machine, from, until } = found;
      const command = { type: "correct-clock", machine, from, until, byMs: undo ? 0 : found.byMs, reason } as const;
      return { id: (await ask("order", orderOf(command), { signal })).id };
    },
  }),
];
