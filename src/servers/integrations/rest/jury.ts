/** The jury's routes. They need the scope `jury` and an organizer's node. */
import * as v from "valibot";
import { ofSubmission, text as shortText } from "../../../api/operations/schemas.ts";
import { OPERATIONS } from "../../../api/operations/table.ts";
import { OVERRIDE_VERDICTS, REASON_CHARACTERS_MAX } from "../../../../protocol/model/messages/jury.ts";
import { orderOf } from "../../../../protocol/model/order-request.ts";
import { JURY_RESULT_ROUTES } from "./jury-results.ts";
import { JURY_TEAM_ROUTES } from "./jury-teams.ts";
import { type Route, route } from "./route.ts";
import { bool, count, described, list, Made, object, Submission, text } from "./schemas.ts";
import { submissionObject } from "./submissions.ts";

const Listed = object({ ...Submission.entries, team: described(text, "The team's name."), team_id: text });
const run = {
  test: text,
  verdict: text,
  time: described(v.number(), "In virtual seconds."),
  memory: described(count, "In bytes."),
};

export const JURY_ROUTES: readonly Route[] = [
  route({
    method: "GET",
    path: "/jury/submissions",
    id: "jurySubmissions",
    summary: "All teams' submissions, newest first",
    scope: "jury",
    request: v.omit(OPERATIONS["jury-submissions"].request, ["isBrief"]),
    reply: object({ total: described(count, "How many match the filters."), submissions: list(Listed) }),
    errors: [400],
    answer: async ({ ask, backend }, filter) => {
      const { total, submissions } = await ask("jury-submissions", filter as object);
      const objectOf = submissionObject(backend);
      return {
        total,
        submissions: submissions.map((each) => ({
          ...objectOf(each),
          team: each.displayName,
          team_id: each.submitter,
        })),
      };
    },
  }),
  route({
    method: "GET",
    path: "/jury/submissions/{submission}",
    id: "jurySubmission",
    summary: "A submission with its source and the changes since the team's previous attempt",
    scope: "jury",
    request: ofSubmission,
    reply: object({
      ...Listed.entries,
      files: list(object({ filename: text, text: described(v.nullable(text), "Null if the file is not UTF-8.") })),
      previous: described(v.nullable(text), "The id of the team's previous attempt at this problem."),
      diff: described(v.nullable(text), "A unified diff from that attempt."),
    }),
    errors: [400, 404],
    answer: async ({ ask, backend }, request) => {
      const { submission, files, previous, diff } = await ask("jury-submission", request);
      return {
        ...submissionObject(backend)(submission),
        team: submission.displayName,
        team_id: submission.submitter,
        files: files.map((file) => ({ filename: file.filename, text: file.text })),
        previous: previous?.submission ?? null,
        diff,
      };
    },
  }),
  route({
    method: "GET",
    path: "/jury/submissions/{submission}/tests",
    id: "juryTests",
    summary: "Runs a submission again on this node and lists its tests",
    scope: "jury",
    request: ofSubmission,
    reply: object({
      verdict: text,
      compiler: text,
      tests: list(object(run)),
      skipped: described(list(text), "The tests that judging did not reach."),
    }),
    errors: [400, 404],
    answer: async ({ ask, signal }, request) => {
      const { verdict, compileLog, tests, skipped } = await ask("jury-tests", request, { signal });
      const runs = tests.map(({ virtualMs, memoryBytes, ...rest }) => ({
        ...rest,
        time: virtualMs / 1000,
        memory: memoryBytes,
      }));
      return { verdict, compiler: compileLog, tests: runs, skipped };
    },
  }),
  route({
    method: "GET",
    path: "/jury/submissions/{submission}/tests/{test}",
    id: "juryTest",
    summary: "Runs a submission on one test and returns its input, output and expected answer",
    scope: "jury",
    request: v.omit(OPERATIONS["jury-test"].request, ["explain"]),
    reply: object({
      ...run,
      input: text,
      output: text,
      expected: text,
      stderr: text,
      checker: described(text, "The checker's message."),
      truncated: described(bool, "True if a text is cut off after 64 KiB."),
    }),
    errors: [400, 404],
    answer: async ({ ask, signal }, request) => {
      const { detail } = await ask("jury-test", request, { signal });
      const { test, verdict, input, output, expected, truncated } = detail;
      const usage = { time: detail.virtualMs / 1000, memory: detail.memoryBytes };
      return {
        test,
        verdict,
        ...usage,
        input,
        output,
        expected,
        stderr: detail.errors,
        checker: detail.checkerMessage,
        truncated,
      };
    },
  }),
  route({
    method: "POST",
    path: "/jury/submissions/{submission}/rejudgings",
    id: "rejudge",
    summary: "Starts to rejudge one submission. The new verdict counts once an organizer applies it",
    scope: "jury",
    request: v.object({ ...ofSubmission.entries, reason: v.optional(shortText(200), "") }),
    reply: Made,
    errors: [400],
    answer: async ({ ask, signal }, { submission, reason }) => {
      const selection = { submission, problem: null, language: null, verdict: null };
      return { id: (await ask("order", orderOf({ type: "rejudge", selection, reason }), { signal })).id };
    },
  }),
  route({
    method: "POST",
    path: "/jury/submissions/{submission}/overrides",
    id: "override",
    summary: "Overrides a submission's verdict or points. With neither of them, removes the override",
    scope: "jury",
    request: v.object({
      ...ofSubmission.entries,
      verdict: v.optional(v.picklist(OVERRIDE_VERDICTS)),
      points: v.optional(described(v.pipe(v.number(), v.minValue(0), v.maxValue(1_000_000)), "As on the scoreboard.")),
      reason: described(shortText(REASON_CHARACTERS_MAX), "The contestant and the audit show it."),
    }),
    reply: Made,
    errors: [400, 404],
    answer: async ({ ask, signal }, { submission, verdict = null, points, reason }) => {
      const pointsMicros = points === undefined ? null : Math.round(points * 1_000_000);
      const command = { type: "override", submission, verdict, pointsMicros, reason } as const;
      return { id: (await ask("order", orderOf(command), { signal })).id };
    },
  }),
  ...JURY_TEAM_ROUTES,
  ...JURY_RESULT_ROUTES,
];
