/** The reporter inside each test process. It sends results to the runner as marked lines of standard output. */
import type { TestEvent } from "node:test/reporters";
import { inspect } from "node:util";
import { becomesClean } from "./leftovers.ts";

export type Message =
  | { readonly type: "passed" }
  | { readonly type: "skipped"; readonly name: string; readonly reason: string }
  | { readonly type: "failed"; readonly name: string; readonly details: string }
  | { readonly type: "slow"; readonly name: string; readonly seconds: number }
  | { readonly type: "note"; readonly text: string }
  | { readonly type: "file-ended"; readonly isClean: boolean };

export const MARK = "\u001edikast-test:";
/** Each file is wrapped in a suite of this name. */
export const FILE_SUITE = "the file's top level";
/** Node reports nothing of a suite whose tests are all filtered out. A test of this name is never filtered out. */
export const PLACEHOLDER = "the runner's placeholder";
const SLOW_MS = 10_000;
const NODE_SUMMARY = /^(tests|suites|pass|fail|cancelled|skipped|todo|duration_ms) [\d.]+$/;

/** Leaves out Node's own stack frames. */
function describe(error: unknown): string {
  return inspect(error, { depth: 4 }).replace(/\n +at (.* \()?node:\S+/g, "");
}

function* messagesOf({ type, data }: TestEvent): Generator<Message> {
  if (type === "test:diagnostic" && !NODE_SUMMARY.test(data.message)) yield { type: "note", text: data.message };
  if (type !== "test:pass" && type !== "test:fail") return;
  const { name } = data;
  if (name === PLACEHOLDER) return;
  const skip = data.skip ?? data.todo ?? false;
  if (type === "test:fail" && data.todo === undefined) {
    const error: Error & { readonly failureType?: string } = data.details.error;
    const place = name === FILE_SUITE ? "" : `${data.file}:${data.line}\n`;
    if (error.failureType !== "subtestsFailed")
      yield { type: "failed", name, details: place + describe(error.cause ?? error) };
  } else if (skip !== false) yield { type: "skipped", name, reason: skip === true ? "" : skip };
  else if (data.details.type !== "suite") yield { type: "passed" };
  const { type: kind, duration_ms: durationMs } = data.details;
  if (kind !== "suite" && durationMs > SLOW_MS) yield { type: "slow", name, seconds: Math.round(durationMs / 1000) };
}

const lineOf = (message: Message): string => `${MARK}${JSON.stringify(message)}\n`;

// oxlint-disable-next-line import/no-default-export -- Node looks for a reporter there.
export default async function* report(events: AsyncIterable<TestEvent>): AsyncGenerator<string> {
  for await (const event of events) {
    for (const message of messagesOf(event)) yield lineOf(message);
    if ((event.type === "test:pass" || event.type === "test:fail") && event.data.name === FILE_SUITE)
      yield lineOf({ type: "file-ended", isClean: await becomesClean() });
  }
}
