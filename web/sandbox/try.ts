/** The operation `try`, carried out in this browser by the code that a node uses for it. */
import type { Sandbox } from "../../sandbox/browser/index.ts";
import { fromBase64 } from "../../protocol/model/base64.ts";
import type { Problem } from "../../protocol/model/problem.ts";
import { type TestRunRequest, testRun } from "../../src/node/test-runs/index.ts";
import type { ProgressOf, ReplyOf, RequestOf } from "../node.ts";

export interface LocalProblem {
  readonly problem: Problem;
  readonly directory: string;
  readonly read: (file: string) => Promise<Uint8Array>;
  readonly checksAreOff: boolean;
}

function programOf({ language, files }: Pick<RequestOf<"try">, "language" | "files">) {
  return { language, sources: files.map(({ filename, source }) => ({ name: filename, bytes: fromBase64(source) })) };
}

export async function testRunInBrowser(
  sandbox: Sandbox,
  local: LocalProblem,
  asked: RequestOf<"try">,
  onProgress: (progress: ProgressOf<"try">) => void,
  signal: AbortSignal,
): Promise<ReplyOf<"try">> {
  const { input, explain, stress } = asked;
  const request: TestRunRequest = {
    ...programOf(asked),
    problem: local.problem.id,
    input: typeof input === "string" ? new TextEncoder().encode(input) : null,
    explain: explain && { sample: explain.sample ?? "", verdict: explain.verdict },
    stress: stress && { ...stress, brute: programOf(stress.brute), generator: programOf(stress.generator) },
  };
  const library = { latest: (id: string) => id, use: async () => ({ ...local, release: () => undefined }) };
  onProgress({ type: "try-progress", phase: "compiling", done: 0, total: 0 });
  const context = { library, sandbox: async () => sandbox, checksAreOff: local.checksAreOff };
  return await testRun(context, request, { signal, onProgress });
}
