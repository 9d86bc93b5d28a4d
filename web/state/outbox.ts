/**
 * Submits solutions. While the node is unreachable, they are queued in the browser. Once the node has one, the node
 * queues it until a leader accepts it.
 */
import { signal } from "@preact/signals";
import type { Hash, Language } from "../../src/model/index.ts";
import { base64Of, isSame, type SourceFile } from "../editor/files.ts";
import { onEvent } from "../events.ts";
import { call, isUnreachable } from "../node.ts";
import { oneTabAtATime } from "../tabs.ts";
import { contestNow, reloadSubmissions, status } from "./contest.ts";
import { stored } from "./settings.ts";

interface Waiting {
  readonly contest: string;
  readonly problem: string;
  readonly language: Language;
  readonly files: readonly SourceFile[];
  /** When the user pressed Submit. */
  readonly at: number;
}

export const waiting = stored<readonly Waiting[]>("outbox", [], Array.isArray);
/** Queued solutions that were delivered. Each is announced once. */
export const delivered = signal<readonly { readonly problem: string; readonly submission: Hash }[]>([]);

/** Returns null if the node is unreachable and the solution was queued. @throws NodeError if the node refuses it */
export async function submit(problem: string, language: Language, files: readonly SourceFile[]): Promise<Hash | null> {
  const at = contestNow();
  try {
    return await send(problem, language, files);
  } catch (error) {
    const contest = status.peek()?.contest;
    if (!isUnreachable(error) || contest === undefined) throw error;
    waiting.value = [...waiting.peek(), { contest, problem, language, files, at }];
    return null;
  }
}

async function send(problem: string, language: Language, files: readonly SourceFile[]): Promise<Hash> {
  const [main, ...companions] = files.map(({ name, text }) => ({ filename: name, source: base64Of(text) }));
  if (main === undefined) throw new RangeError("a submission has a main file");
  const { submission } = await call("submit", { problem, language, ...main, companions });
  void reloadSubmissions();
  return submission;
}

/** The request may have reached the node even though its reply was lost. */
const CLOCKS_DIFFER_MS = 2000;

async function isThere({ problem, files, at }: Waiting, node: Parameters<typeof ownOf>[0]): Promise<boolean> {
  for (const { submission, sentAt } of await ownOf(node, problem)) {
    if (sentAt === null || sentAt < at - CLOCKS_DIFFER_MS) continue;
    const source = await call("source", { submission });
    const known = source.files.map(({ filename, text }) => ({ name: filename, text: text ?? "" }));
    if (isSame(known, files)) return true;
  }
  return false;
}

async function ownOf(node: NonNullable<ReturnType<typeof status.peek>>["node"], problem: string) {
  const { submissions } = await call("submissions", { of: node, countMax: 100 });
  return submissions.filter((each) => each.problem === problem);
}

async function deliver(node: Parameters<typeof ownOf>[0]): Promise<void> {
  // Only one tab delivers at a time, so nothing is sent twice.
  await oneTabAtATime("dikast-outbox", async () => {
    const contest = (await call("status", {})).status.contest;
    for (const each of waiting.peek()) {
      if (each.contest !== contest) continue;
      if (!(await isThere(each, node))) {
        const submission = await send(each.problem, each.language, each.files);
        delivered.value = [...delivered.peek(), { problem: each.problem, submission }];
      }
      waiting.value = waiting.peek().filter((other) => other !== each);
    }
  });
}

const RETRY_FIRST_MS = 1_000;
const RETRY_MAX_MS = 30_000;
let retry: ReturnType<typeof setTimeout> | undefined;

/**
 * A node that just restarted may refuse at first. Retries until the queue is empty or the node is unreachable again.
 */
function deliverAll(node: Parameters<typeof ownOf>[0], pauseMs: number): void {
  clearTimeout(retry);
  deliver(node).catch((error: unknown) => {
    if (!isUnreachable(error)) retry = setTimeout(() => deliverAll(node, Math.min(2 * pauseMs, RETRY_MAX_MS)), pauseMs);
  });
}

onEvent((event) => {
  if (event.type !== "hello" || event.state !== "contest" || event.node === null || waiting.peek().length === 0) return;
  // If the node is lost again, the next hello retries.
  deliverAll(event.node, RETRY_FIRST_MS);
});
