/**
 * Submits solutions. While the node is unreachable, they are queued in the browser. Once the node has one, the node
 * queues it until a leader accepts it.
 */
import { signal } from "@preact/signals";
import { logFailure } from "../../system/errors/index.ts";
import type { Hash, Language } from "../../protocol/model/index.ts";
import { base64Of, type SourceFile } from "../editor/files.ts";
import { onEvent, retryLater } from "../events.ts";
import { call, isUnreachable } from "../node.ts";
import { oneTabAtATime } from "../tabs.ts";
import { contestNow, reloadSubmissions, status } from "./contest.ts";
import { guest } from "./guest.ts";
import { stored } from "./settings.ts";
import { askBeforeClosing } from "../before-closing.ts";

interface Waiting {
  readonly contest: string;
  readonly problem: string;
  readonly language: Language;
  readonly files: readonly SourceFile[];
  /** When the user pressed Submit. It also serves as the idempotency key. */
  readonly at: number;
}

const waiting = stored<readonly Waiting[]>("outbox", [], Array.isArray);
/** Queued solutions that were delivered. Each is announced once. */
export const delivered = signal<readonly { readonly problem: string; readonly submission: Hash }[]>([]);

/** True while the node has not answered a submission for a while, although the connection is open. */
export const isHanging = signal(false);
const HANGING_MS = 3_000;

/** The times of the solutions whose first request has not ended. They must not be sent again yet. */
const inFlight = new Set<number>();

/** Returns null if the node is unreachable and the solution was queued. @throws NodeError if the node refuses it */
export async function submit(problem: string, language: Language, files: readonly SourceFile[]): Promise<Hash | null> {
  const at = contestNow();
  const contest = status.peek()?.contest;
  // A guest's client has its own queue.
  if (contest === undefined || guest.peek() !== null) return await send({ problem, language, files });
  // It is stored first, so that it is shown at once and survives a closed tab while the node hangs.
  inFlight.add(at);
  waiting.value = [...waiting.peek(), { contest, problem, language, files, at }];
  const timer = setTimeout(() => (isHanging.value = true), HANGING_MS);
  let isQueued = false;
  try {
    return await send({ problem, language, files }, at);
  } catch (error) {
    isQueued = isUnreachable(error);
    if (!isQueued) throw error;
    retryLater(deliverAll, 0);
    return null;
  } finally {
    clearTimeout(timer);
    inFlight.delete(at);
    isHanging.value = false;
    if (isQueued) waiting.value = [...waiting.peek()];
    else discard(at);
  }
}

export function discard(at: number): void {
  waiting.value = waiting.peek().filter((each) => each.at !== at);
}

/** Those of this contest. `isSending` is true for as long as nothing suggests a problem. */
export function waitingHere(): readonly (Waiting & { readonly isSending: boolean })[] {
  return waiting.value
    .filter(({ contest }) => contest === status.value?.contest)
    .map((each) => ({ ...each, isSending: !isHanging.value && inFlight.has(each.at) }));
}

type Solution = Pick<Waiting, "problem" | "language" | "files">;

async function send({ problem, language, files }: Solution, at?: number): Promise<Hash> {
  const [main, ...companions] = files.map(({ name, text }) => ({ filename: name, source: base64Of(text) }));
  if (main === undefined) throw new RangeError("a submission has a main file");
  const key = at === undefined ? {} : { idempotencyKey: `page-${at}` };
  const { submission } = await call("submit", { problem, language, ...main, companions, ...key });
  void reloadSubmissions();
  return submission;
}

async function deliver(): Promise<void> {
  // Only one tab delivers at a time, which keeps the order.
  await oneTabAtATime("dikast-outbox", async () => {
    const { contest } = (await call("status", {})).status;
    const next = (): Waiting | undefined =>
      waiting.peek().find((each) => each.contest === contest && !inFlight.has(each.at));
    for (let each = next(); each !== undefined; each = next()) {
      const submission = await send(each, each.at);
      delivered.value = [...delivered.peek(), { problem: each.problem, submission }];
      discard(each.at);
    }
  });
}

let retry: ReturnType<typeof setTimeout> | undefined;

/** A node that just restarted may refuse at first. Retries until the queue is empty or the event stream is lost. */
function deliverAll(failures = 0): void {
  clearTimeout(retry);
  deliver().catch((error: unknown) => {
    logFailure("deliver a submission")(error);
    retry = retryLater(() => deliverAll(failures + 1), failures);
  });
}

askBeforeClosing(() => waitingHere().length > 0);

onEvent((event) => {
  if (event.type !== "hello" || event.state !== "contest" || event.node === null || waiting.peek().length === 0) return;
  // If the node is lost again, the next hello retries.
  deliverAll();
});
