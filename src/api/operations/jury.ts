/** The jury's view of all submissions. To rejudge one, send the admin command `rejudge` with its id. */
import * as v from "valibot";
import { VERDICTS } from "../../model/index.ts";
import { detailsOf, listSubmissions, rerun, testOf } from "../handlers/jury.ts";
import { problemId } from "../handlers/machine.ts";
import { operation } from "./operation.ts";
import { integer, language, ofSubmission, problem, text } from "./schemas.ts";

export const JURY_OPERATIONS = {
  "jury-submissions": operation({
    request: v.object({
      team: v.optional(v.pipe(text(100), v.description("A node id, or part of a team's name."))),
      problem: v.optional(problem),
      language: v.optional(language),
      verdict: v.optional(v.picklist([...VERDICTS, "pending"])),
      id: v.optional(v.pipe(text(64), v.description("The start of a submission's id."))),
      offset: v.optional(integer(0), 0),
      limit: v.optional(integer(1, 10_000), 100),
    }),
    allow: ["organizer"],
    invalidatedBy: ["standings-changed", "caught-up", "contest-changed"],
    run: ({ node }, filter) => ({
      type: "jury-submissions",
      ...listSubmissions(node, { ...filter, problem: filter.problem && problemId(node, filter.problem) }),
    }),
  }),
  /** A submission with its source and the changes since the team's previous attempt. */
  "jury-submission": operation({
    request: ofSubmission,
    allow: ["organizer"],
    invalidatedBy: ["standings-changed", "contest-changed"],
    run: async ({ node }, { submission }) => ({ type: "jury-submission", ...(await detailsOf(node, submission)) }),
  }),
  "jury-tests": operation({
    request: ofSubmission,
    allow: ["organizer"],
    run: async ({ node, signal }, { submission }) => ({
      type: "jury-tests",
      ...(await rerun(node, submission, signal)),
    }),
  }),
  "jury-test": operation({
    request: v.object({
      ...ofSubmission.entries,
      test: v.pipe(text(1_000), v.description("A test's name, such as secret/01.")),
    }),
    allow: ["organizer"],
    run: async ({ node, signal }, { submission, test }) => ({
      type: "jury-test",
      detail: await testOf(node, submission, test, signal),
    }),
  }),
};
