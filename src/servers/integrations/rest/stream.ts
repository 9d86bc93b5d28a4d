/** `GET /submissions/{submission}/events`: one line for each change, until there is a verdict. */
import { headersOf } from "../answers.ts";
import type { RestRequest } from "./request.ts";
import { submissionObject } from "./shapes.ts";

const ALIVE_MS = 30_000;
/** Tests and compiler output come from an evaluator, a moment after the verdict; it may have gone. */
const DETAIL_MS_MAX = 2_000;
const LOOK_MS = 250;
const ENDED: ReadonlySet<string> = new Set(["settled", "dead-letter"]);

/** @throws ToolsError before anything was sent */
export async function streamSubmission({ backend, id, response }: RestRequest): Promise<undefined> {
  const read = async () => (await backend.service.ask("submission", { submission: id as never })).submission;
  const { costPerVirtualMs } = backend.knowledge();
  let view = await read();
  response.writeHead(200, headersOf("application/x-ndjson"));
  if (response.req.method === "HEAD") return void response.end();
  const alive = setInterval(() => response.write("\n"), ALIVE_MS);
  let wake: (() => void) | undefined;
  const leave = backend.listen(() => wake?.());
  response.on("close", () => wake?.());
  let last = "";
  try {
    for (let endedMs = 0; !response.destroyed; view = await read()) {
      const line = `${JSON.stringify(submissionObject(view, costPerVirtualMs))}\n`;
      if (line !== last) response.write(line);
      last = line;
      if (ENDED.has(view.phase)) {
        endedMs ||= performance.now();
        if (view.compileLog !== null || performance.now() - endedMs > DETAIL_MS_MAX) break;
      }
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, LOOK_MS);
        wake = () => {
          clearTimeout(timer);
          resolve();
        };
      });
    }
  } finally {
    leave();
    clearInterval(alive);
    response.end();
  }
  return undefined;
}
