/** What carries a page's questions and events, and how answers over HTTP are read: by a node's own page and by guests. */
import type { GuestServingOperations } from "../src/api/operations/guests.ts";
import type {
  FirstPageOperations,
  HelperOperations,
  MakingOperations,
  Operations,
  PageEvent,
} from "../src/api/operations/index.ts";

export type AllOperations = Operations &
  FirstPageOperations &
  GuestServingOperations &
  HelperOperations &
  MakingOperations;
export type Name = keyof AllOperations;
export type RequestOf<N extends Name> = AllOperations[N]["request"];
export type ReplyOf<N extends Name> = AllOperations[N]["reply"];
export type NewsOf<N extends Name> = AllOperations[N] extends { readonly news: infer News } ? News : never;

type AnyNews = { [N in Name]: NewsOf<N> }[Name];

/** The node refused (`code` is its own), or is not there (`away`). */
export class NodeError extends Error {
  readonly code: string;

  constructor(code: string, message: string) {
    super(message);
    this.code = code;
  }
}

export const AWAY = "away";

/** Not there, or not there yet: what was asked can be asked again later. */
export function isAway(fault: unknown): boolean {
  return fault instanceof NodeError && (fault.code === AWAY || fault.code === "DIKAST_STARTING");
}

/** What carries questions and events. */
export interface Transport {
  /** @throws NodeError; `AbortError` after `signal` */
  ask<N extends Name>(
    name: N,
    request: RequestOf<N>,
    onNews: (news: NewsOf<N>) => void,
    signal?: AbortSignal,
  ): Promise<ReplyOf<N>>;
  /** One connection: `hello` first, then everything else; after `onLost` nothing more comes. @returns what ends it */
  listen(onEvent: (event: PageEvent) => void, onLost: () => void): () => void;
}

/** What a node answers over HTTP. @throws NodeError; `AbortError` after `signal` */
export async function answerIn<Reply>(
  response: Response,
  onNews: (news: unknown) => void,
  signal?: AbortSignal,
): Promise<Reply> {
  if (!(response.headers.get("content-type") ?? "").includes("ndjson")) {
    const body = await reading(response.json(), signal);
    return checked(body) as Reply;
  }
  for await (const line of linesOf(response, signal)) {
    const body = checked(JSON.parse(line));
    if (!isNews(body)) return body as Reply;
    onNews(body);
  }
  throw new NodeError(AWAY, "the node ended in the middle of its answer");
}

const NEWS: ReadonlySet<string> = new Set<AnyNews["type"]>(["try-progress", "try-run", "sent"]);

function isNews(body: unknown): boolean {
  const type = (body as { readonly type?: unknown } | null)?.type;
  return typeof type === "string" && NEWS.has(type);
}

/** A connection that breaks is the node's absence; one that we left is not. */
export async function reading<T>(promise: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  try {
    return await promise;
  } catch (error) {
    if (signal?.aborted === true) throw error;
    throw new NodeError(AWAY, error instanceof Error ? error.message : String(error));
  }
}

function checked(body: unknown): unknown {
  const fault = (body as { readonly error?: { readonly code?: unknown; readonly message?: unknown } } | null)?.error;
  if (typeof fault === "object" && fault !== null) throw new NodeError(String(fault.code), String(fault.message));
  return body;
}

export async function* linesOf(response: Response, signal: AbortSignal | undefined): AsyncGenerator<string> {
  if (response.body === null) return;
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (;;) {
    const { done, value } = await reading(reader.read(), signal);
    if (done) break;
    const lines = (rest + value).split("\n");
    rest = lines.pop() ?? "";
    yield* lines.filter((line) => line !== "");
  }
  if (rest !== "") yield rest;
}
