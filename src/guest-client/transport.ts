/** The interface for requests and events, and the parsing of HTTP replies. Nodes' pages and guests share both. */
import type { Operations, PageEvent } from "../api/operations/index.ts";
import type { ErrorDetails } from "../../protocol/model/error-details.ts";

export type Name = keyof Operations;
export type RequestOf<N extends Name> = Operations[N]["request"];
export type ReplyOf<N extends Name> = Operations[N]["reply"];
export type ProgressOf<N extends Name> = Operations[N]["progress"];

type AnyProgress = ProgressOf<Name>;

/** A refusal with the node's error code, or {@link UNREACHABLE}. */
export class NodeError extends Error {
  readonly code: string;
  readonly details: ErrorDetails | undefined;

  constructor(code: string, message: string, details?: ErrorDetails) {
    super(message);
    this.code = code;
    this.details = details;
  }
}

export const UNREACHABLE = "away";

/** True if the node is unreachable or still starting, so that the request can be retried. */
export function isUnreachable(fault: unknown): boolean {
  return fault instanceof NodeError && (fault.code === UNREACHABLE || fault.code === "DIKAST_STARTING");
}

export interface Transport {
  /** @throws NodeError; `AbortError` after `signal` */
  ask<N extends Name>(
    name: N,
    request: RequestOf<N>,
    onProgress: (progress: ProgressOf<N>) => void,
    signal?: AbortSignal,
  ): Promise<ReplyOf<N>>;
  /** Opens one connection, which starts with `hello` and ends with `onLost`. Returns a function that closes it. */
  listen(onEvent: (event: PageEvent) => void, onLost: () => void): () => void;
}

/** Parses a JSON or NDJSON reply. @throws NodeError, or `AbortError` after `signal` */
export async function answerIn<Reply>(
  response: Response,
  onProgress: (progress: unknown) => void,
  signal?: AbortSignal,
): Promise<Reply> {
  const type = response.headers.get("content-type") ?? "";
  // A reverse proxy's other error pages mean that the node is unreachable, but a retry cannot fix this one.
  if (response.status === 413 && !type.includes("json"))
    throw new NodeError(
      "DIKAST_SOURCE_TOO_LARGE",
      "this is too large for the contest's web server; tell the organizers",
    );
  if (!type.includes("ndjson")) {
    const body = await reading(response.json(), signal);
    // Some proxies describe an outage in JSON of their own.
    if (response.status >= 500 && !String(faultIn(body)?.code).startsWith("DIKAST_"))
      throw new NodeError(UNREACHABLE, `the contest's web server answered with status ${response.status}`);
    return checked(body) as Reply;
  }
  for await (const line of linesOf(response, signal)) {
    const body = checked(JSON.parse(line));
    if (!isProgress(body)) return body as Reply;
    onProgress(body);
  }
  throw new NodeError(UNREACHABLE, "the reply was cut off");
}

const PROGRESS_TYPES: ReadonlySet<string> = new Set<AnyProgress["type"]>([
  "try-progress",
  "try-run",
  "sent",
  "export-progress",
]);

function isProgress(body: unknown): boolean {
  const type = (body as { readonly type?: unknown } | null)?.type;
  return typeof type === "string" && PROGRESS_TYPES.has(type);
}

/** Reports a broken connection as an unreachable node, unless the caller aborted it. */
export async function reading<T>(promise: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  try {
    return await promise;
  } catch (error) {
    if (signal?.aborted === true) throw error;
    throw new NodeError(UNREACHABLE, error instanceof Error ? error.message : String(error));
  }
}

function faultIn(body: unknown): Partial<NodeError> | undefined {
  return (body as { readonly error?: Partial<NodeError> } | null)?.error;
}

function checked(body: unknown): unknown {
  const fault = faultIn(body);
  if (typeof fault === "object" && fault !== null)
    throw new NodeError(String(fault.code), String(fault.message), fault.details);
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
