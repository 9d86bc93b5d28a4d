/** Operations for a class: the teacher's choices, and a pupil's failed test. */
import * as v from "valibot";
import { classroomOf, FAILED_TESTS, failedTestOf, setFailedTests } from "../handlers/classroom.ts";
import { presenceAt } from "../handlers/presence.ts";
import { DONE, operation } from "./operation.ts";
import { nothing, ofSubmission } from "./schemas.ts";

export const CLASSROOM_OPERATIONS = {
  classroom: operation({
    request: nothing,
    allow: ["owner", "guest"],
    when: "always",
    invalidatedBy: ["phase-changed"],
    run: async (context) => ({ type: "classroom", ...(await classroomOf(context)) }),
  }),
  /** The guests who have signed in at this machine since it started, and those who are there now. */
  presence: operation({
    request: nothing,
    allow: ["organizer"],
    when: "always",
    run: ({ node }) => ({ type: "presence", ...presenceAt(node) }),
  }),
  /** Applies to the contestants who use this machine's address. */
  "show-failed-tests": operation({
    request: v.object({ when: v.picklist(FAILED_TESTS) }),
    allow: ["organizer"],
    when: "always",
    run: async ({ dataDirectory }, { when }) => await setFailedTests(dataDirectory, when).then(() => DONE),
  }),
  /** The first test that one of the caller's submissions fails, if the teacher allows it or the tests are released. */
  "failed-test": operation({
    request: ofSubmission,
    allow: ["owner", "guest"],
    when: "window-open",
    run: async (context, { submission }) => ({
      type: "failed-test",
      failed: await failedTestOf(context, context.guest ?? context.node.id, submission, context.signal),
    }),
  }),
};
