/** The jury's view of all submissions. The admin commands `rejudge` and `override` change their results. */
import * as v from "valibot";
import { VERDICTS } from "../../model/index.ts";
import { malformed } from "../client/errors.ts";
import { detailsOf, listSubmissions, rerun, testOf } from "../handlers/jury.ts";
import { similarIn, similarTo } from "../handlers/jury-similar.ts";
import { problemSummary, teamSummary } from "../handlers/jury-summaries.ts";
import { problemId } from "../handlers/machine.ts";
import { operation } from "./operation.ts";
import { hash, integer, ofSubmission, problem, submissionLanguage, text } from "./schemas.ts";

const CHANGES = ["standings-changed", "caught-up", "contest-changed"] as const;

export const JURY_OPERATIONS = {
  "jury-submissions": operation({
    request: v.object({
      team: v.optional(v.pipe(text(100), v.description("A node id, or part of a team's name."))),
      problem: v.optional(problem),
      language: v.optional(submissionLanguage),
      verdict: v.optional(v.picklist([...VERDICTS, "pending", "partial", "disputed"])),
      id: v.optional(v.pipe(text(64), v.description("The start of a submission's id."))),
      offset: v.optional(integer(0), 0),
      limit: v.optional(integer(1, 10_000), 100),
    }),
    allow: ["organizer"],
    when: "always",
    invalidatedBy: CHANGES,
    run: ({ node }, filter) => ({
      type: "jury-submissions",
      ...listSubmissions(node, { ...filter, problem: filter.problem && problemId(node, filter.problem) }),
    }),
  }),
  /** A submission with its source and the changes since the team's previous attempt. */
  "jury-submission": operation({
    request: ofSubmission,
    allow: ["organizer"],
    when: "always",
    invalidatedBy: ["standings-changed", "contest-changed"],
    run: async ({ node }, { submission }) => ({ type: "jury-submission", ...(await detailsOf(node, submission)) }),
  }),
  /** The other teams' solutions that resemble a submission, or the most similar pairs of a problem. */
  "jury-similar": operation({
    request: v.object({ submission: v.optional(hash), problem: v.optional(problem) }),
    allow: ["organizer"],
    when: "always",
    run: async ({ node, signal }, request) => {
      const type = "jury-similar";
      if (request.submission !== undefined) return { type, ...(await similarTo(node, request.submission, signal)) };
      if (request.problem === undefined) throw malformed("name a submission or a problem");
      const { problem: id } = problemSummary(node, problemId(node, request.problem));
      return { type, ...(await similarIn(node, id, signal)) };
    },
  }),
  "jury-team": operation({
    request: v.object({ team: v.pipe(text(100), v.description("A node id, or a team's name.")) }),
    allow: ["organizer"],
    when: "always",
    invalidatedBy: [...CHANGES, "window-opened"],
    run: ({ node }, { team }) => ({ type: "jury-team", ...teamSummary(node, team) }),
  }),
  "jury-problem": operation({
    request: v.object({ problem }),
    allow: ["organizer"],
    when: "always",
    invalidatedBy: CHANGES,
    run: ({ node }, request) => ({ type: "jury-problem", ...problemSummary(node, problemId(node, request.problem)) }),
  }),
  "jury-tests": operation({
    request: ofSubmission,
    allow: ["organizer"],
    when: "always",
    run: async ({ node, signal }, { submission }) => ({
      type: "jury-tests",
      ...(await rerun(node, submission, signal)),
    }),
  }),
  "jury-test": operation({
    request: v.object({
      ...ofSubmission.entries,
      test: v.pipe(text(1_000), v.description("A test's name, such as secret/01.")),
      explain: v.pipe(v.optional(v.boolean(), false), v.description("Repeats a failed run to find the line.")),
    }),
    allow: ["organizer"],
    when: "always",
    run: async ({ node, signal }, { submission, test, explain }) => ({
      type: "jury-test",
      detail: await testOf(node, submission, test, signal, explain),
    }),
  }),
};
