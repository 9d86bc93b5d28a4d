/**
 * The live event feed. A token names a position in the log. Since the log is the same everywhere, a client can resume
 * at any node, which folds its own log up to that position and sends what has changed since.
 */
import { once } from "node:events";
import type { ServerResponse } from "node:http";
import Mutex from "p-mutex";
import { monotonicTime, setTimeout } from "../../../../system/clock/index.ts";
import { logRoutine, NETWORK_ERRORS } from "../../../../system/errors/index.ts";
import { type ApiVersion, changesSince, type Known, type Role } from "../../../clics/index.ts";
import { DATA_HEADERS } from "../../http/headers.ts";
import { httpError, tooManyRequests } from "../../http/responses.ts";
import { openStream, type Write } from "../../http/stream.ts";
import type { ContestNow, ToolsBackend } from "../backend.ts";
import { Channel, eventsIn, linesOf, positionIn, tokenOf } from "./channel.ts";

export interface FeedsOptions {
  readonly backend: ToolsBackend;
  /** The keepalive interval. */
  readonly aliveMs?: number;
  /** How long to wait for this node's log to reach a token's position. */
  readonly catchUpMs?: number;
}

export interface FeedRequest {
  readonly role: Role;
  readonly version: ApiVersion;
  /** Null starts from the beginning. */
  readonly since: string | null;
}

/** Some clients mistake frequent newlines for broken JSON. The specification requires one every two minutes. */
const KEEPALIVE_MS = 60_000;
const CATCH_UP_MS = 5_000;
const POLL_INTERVAL_MS = 50;
export const READERS_MAX = 64;
/** Folding the log is expensive, so folds are queued. */
const FOLDS_MAX = 16;
const PIECE_CHARACTERS = 64 * 1024;

export class ContestFeeds {
  readonly #options: FeedsOptions;
  readonly #channels = new Map<string, Channel>();
  readonly #readers = new Set<ServerResponse>();
  readonly #foldLock = new Mutex();
  #folds = 0;

  constructor(options: FeedsOptions) {
    this.#options = options;
  }

  get readers(): number {
    return this.#readers.size;
  }

  /** Streams until the client disconnects. @throws ApiError before anything is sent */
  async send(
    response: ServerResponse,
    { role, version, since }: FeedRequest,
    headers: Readonly<Record<string, string>>,
  ): Promise<void> {
    // If it disconnected during authentication, `close` has already fired and it would be counted forever.
    if (response.destroyed) return;
    if (this.#readers.size >= READERS_MAX)
      throw tooManyRequests(`${READERS_MAX} clients are already reading the feed`, 30);
    this.#readers.add(response);
    response.on("close", () => this.#readers.delete(response));
    const kind = `${role === "admin" ? "a" : "p"}${version.slice(2, 4)}`;
    const known = await this.#knownAt(since, kind, { role, version }).catch((error: unknown) => {
      this.#readers.delete(response);
      throw error;
    });
    if (response.destroyed) return;
    const keepaliveMs = this.#options.aliveMs ?? KEEPALIVE_MS;
    const write = openStream(response, { format: "ndjson", headers: { ...DATA_HEADERS, ...headers }, keepaliveMs });
    response.flushHeaders();
    if (response.req.method === "HEAD") return void response.end();
    await follow(this.#channel(kind, { role, version }), response, write, known, since ?? `${kind}-0`);
  }

  close(): void {
    for (const response of this.#readers) response.end();
    for (const channel of this.#channels.values()) channel.close();
  }

  #channel(kind: string, { role, version }: Pick<FeedRequest, "role" | "version">): Channel {
    const known = this.#channels.get(kind);
    if (known !== undefined) return known;
    const channel = new Channel({ backend: this.#options.backend, kind, role, version });
    this.#channels.set(kind, channel);
    return channel;
  }

  /** Reconstructs what the client has already received. */
  async #knownAt(
    since: string | null,
    kind: string,
    { role, version }: Pick<FeedRequest, "role" | "version">,
  ): Promise<Known> {
    const known: Known = new Map();
    const [, of, count = "0", head] =
      /^(\w{1,4})-(\d{1,10})(?:-([0-9a-f]{8}))?(?:\.[\w-]{1,40})?$/.exec(since ?? `${kind}-0`) ?? [];
    if (of !== kind)
      throw httpError(400, "this since_token is from another feed; a token belongs to one version and one role");
    const blocks = Number(count);
    if (blocks === 0) return known;
    const past = await this.#pastOf(blocks);
    if (past === undefined || tokenOf(kind, past) !== positionIn(since ?? ""))
      throw httpError(400, `this node's log does not contain ${head ?? "that position"}; read from the beginning`);
    // The latest submissions may have been held back for their files. Sending them twice is better than never.
    const knowledge = { ...this.#options.backend.knowledge(), isComing: () => true };
    changesSince(known, eventsIn({ ...past, role, version, knowledge }));
    return known;
  }

  async #pastOf(blocks: number): Promise<ContestNow | undefined> {
    const { backend, catchUpMs = CATCH_UP_MS } = this.#options;
    for (const endMs = monotonicTime() + catchUpMs; (backend.contest()?.blocks ?? 0) < blocks; ) {
      if (monotonicTime() > endMs) return undefined;
      await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
    }
    if (this.#folds >= FOLDS_MAX) throw tooManyRequests("too many clients are resuming at once", 2);
    this.#folds += 1;
    const past = this.#foldLock.withLock(async () => await backend.past(blocks));
    return await past.finally(() => (this.#folds -= 1));
  }
}

/** Sends what the client has missed, as fast as it reads, and then live events. */
async function follow(
  channel: Channel,
  response: ServerResponse,
  write: Write,
  known: Known,
  since: string,
): Promise<void> {
  for (let last = since; !response.destroyed; ) {
    const { events, token } = channel.refresh();
    const missed = changesSince(known, events);
    if (missed.length === 0) break;
    await writeAll(response, linesOf(missed, last, token));
    last = token;
  }
  if (response.destroyed) return;
  response.on("close", channel.listen(write));
}

async function writeAll(response: ServerResponse, lines: Iterable<string>): Promise<void> {
  let piece = "";
  const closed = new AbortController();
  response.once("close", () => closed.abort());
  const flush = async (): Promise<void> => {
    const text = piece;
    piece = "";
    if (!response.destroyed && !response.write(text))
      await once(response, "drain", { signal: closed.signal }).catch(
        logRoutine(NETWORK_ERRORS, "write to an event feed"),
      );
  };
  for (const line of lines) {
    piece += line;
    if (piece.length >= PIECE_CHARACTERS) await flush();
    if (response.destroyed) return;
  }
  await flush();
}
