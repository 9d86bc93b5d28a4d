/** Operations for upsolving, and for the contestant's own editor. */
import * as v from "valibot";
import type { VirtualParticipation } from "../views/index.ts";
import { sendToEditors } from "../handlers/editor.ts";
import { problemId } from "../handlers/machine.ts";
import { renderPage } from "../handlers/problem-page.ts";
import { ownTestDetail, type TestDetailReply } from "../handlers/upsolving.ts";
import type { Hosting } from "./guest-table.ts";
import { type Context, operation } from "./operation.ts";
import { testDetailRequest } from "./requests.ts";
import { nothing, problem, text } from "./schemas.ts";

export interface PracticeReply {
  readonly type: "practice";
  /** True if contestants may see every test, and this machine judges their submissions alone. */
  readonly testsReleased: boolean;
  /** Only an archived contest has one. */
  readonly virtual: VirtualParticipation | null;
}

export const PRACTICE_OPERATIONS = {
  practice: operation({
    request: nothing,
    allow: ["owner", "guest"],
    when: "always",
    invalidatedBy: ["caught-up", "contest-changed"],
    run: ({ node }): PracticeReply => ({
      type: "practice",
      testsReleased: node.practice?.areTestsReleased() === true,
      virtual: null,
    }),
  }),
  /** Runs one of the caller's submissions again on one test, once the tests are released. */
  "test-detail": operation({
    request: testDetailRequest,
    allow: ["owner", "guest"],
    when: "always",
    run: async (context: Context & Partial<Pick<Hosting, "queueRun">>, { submission, test, explain }) => {
      const { node, guest, signal, queueRun } = context;
      const run = async (): Promise<TestDetailReply> =>
        await ownTestDetail(node, submission, test, signal, explain, guest);
      return await (queueRun?.(run) ?? run());
    },
  }),
  /** Sends the problem and its samples to editors on this machine, as Competitive Companion does. */
  "open-in-editor": operation({
    request: v.object({ problem, url: text(2_000) }),
    allow: ["owner"],
    when: "always",
    run: async ({ node }, { problem: name, url }) => {
      const page = await renderPage(await node.statement(problemId(node, name)), []);
      const request = { page, contest: node.manifest()?.name ?? "", url };
      return { type: "opened-in-editor", editors: await sendToEditors(request, node.settings?.editorPorts ?? []) };
    },
  }),
};
