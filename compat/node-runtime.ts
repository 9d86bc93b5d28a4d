/** Released names of src/node/runtime/index.ts. */
import { RunningNode } from "../src/node/runtime/node.ts";
import { Organizing } from "../src/node/runtime/organizing.ts";
import {
  testRun,
  type TestRunContext,
  type TestRunHooks,
  type TestRunRequest,
} from "../src/node/test-runs/test-runs.ts";
import { Tracing } from "../src/node/tracing/index.ts";
import { aliasMembers } from "./members.ts";

export type TrialHooks = { readonly signal: AbortSignal; readonly onNews: TestRunHooks["onProgress"] };

export const tryProgram = <T>(place: TestRunContext<T>, request: TestRunRequest, { signal, onNews }: TrialHooks) =>
  testRun(place, request, { signal, onProgress: onNews });
RunningNode.prototype.tryProgram = function (request, { signal, onNews }) {
  return this.testRun(request, { signal, onProgress: onNews });
};

aliasMembers(RunningNode, { hearAll: "subscribeUnfiltered", tell: "emit" });
aliasMembers(Organizing, { isEntitled: "isOrganizer" });
aliasMembers(Tracing, { hear: "record" });

declare module "../src/node/runtime/node.ts" {
  interface RunningNode {
    hearAll: RunningNode["subscribeUnfiltered"];
    tryProgram(request: TestRunRequest, hooks: TrialHooks): ReturnType<typeof testRun>;
    tell: RunningNode["emit"];
  }
}
declare module "../src/node/runtime/organizing.ts" {
  interface Organizing {
    readonly isEntitled: boolean;
  }
}
export type { TestRunRequest as Trial } from "../src/node/test-runs/test-runs.ts";
