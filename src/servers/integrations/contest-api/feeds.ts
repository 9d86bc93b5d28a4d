/**
 * The live event feed. A token says how far the log had come: the log is the same everywhere, so a reader that was cut off goes on with its
 * token at any node, which folds its own log up to there and tells what is different since.
 */
import { once } from "node:events";
import type { ServerResponse } from "node:http";
import { type ApiVersion, changesSince, type Known, type Role } from "../../../clics/index.ts";
import { headersOf, ToolsError, tooMuch } from "../answers.ts";
import type { ContestNow, ToolsBackend } from "../backend.ts";
import { Channel, eventsIn, linesOf, placeIn, tokenOf } from "./channel.ts";

export interface FeedsOptions {
  readonly backend: ToolsBackend;
  /** Between two signs of life. */
  readonly aliveMs?: number;
  /** How long a log that is behind a token may take to come so far. */
  readonly catchUpMs?: number;
}

export interface FeedRequest {
  readonly role: Role;
  readonly version: ApiVersion;
  /** Null: from the beginning. */
  readonly since: string | null;
}

/** Some readers take newlines in quick succession for broken JSON; the specification wants one every two minutes. */
const ALIVE_MS = 60_000;
const CATCH_UP_MS = 5_000;
const LOOK_MS = 50;
export const READERS_MAX = 64;
/** Folding the log costs time: one after the other. */
const FOLDS_MAX = 16;
/** A reader that does not read is left when so much waits for it. */
const UNREAD_BYTES_MAX = 16 * 1024 * 1024;
const PIECE_CHARACTERS = 64 * 1024;

export class ContestFeeds {
  readonly #options: FeedsOptions;
  readonly #channels = new Map<string, Channel>();
  readonly #readers = new Set<ServerResponse>();
  #folding: Promise<unknown> = Promise.resolve();
  #folds = 0;

  constructor(options: FeedsOptions) {
    this.#options = options;
  }

  get readers(): number {
    return this.#readers.size;
  }

  /** Answers until the reader leaves. @throws ToolsError before anything was sent */
  async send(
    response: ServerResponse,
    { role, version, since }: FeedRequest,
    headers: Readonly<Record<string, string>>,
  ): Promise<void> {
    // Gone while its token was looked up: it says so no second time, and would count as a reader for ever.
    if (response.destroyed) return;
    if (this.#readers.size >= READERS_MAX) throw tooMuch(`${READERS_MAX} readers follow this feed already`, 30);
    this.#readers.add(response);
    response.on("close", () => this.#readers.delete(response));
    const kind = `${role === "admin" ? "a" : "p"}${version.slice(2, 4)}`;
    const known = await this.#knownAt(since, kind, { role, version }).catch((error: unknown) => {
      this.#readers.delete(response);
      throw error;
    });
    if (response.destroyed) return;
    response.writeHead(200, headersOf("application/x-ndjson", headers));
    response.flushHeaders();
    if (response.req.method === "HEAD") return void response.end();
    const alive = setInterval(() => response.write("\n"), this.#options.aliveMs ?? ALIVE_MS);
    response.on("close", () => clearInterval(alive));
    await follow(this.#channel(kind, { role, version }), response, known, since ?? `${kind}-0`);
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

  /** What the reader has heard. */
  async #knownAt(
    since: string | null,
    kind: string,
    { role, version }: Pick<FeedRequest, "role" | "version">,
  ): Promise<Known> {
    const known: Known = new Map();
    const [, of, count = "0", head] =
      /^(\w{1,4})-(\d{1,10})(?:-([0-9a-f]{8}))?(?:\.[\w-]{1,40})?$/.exec(since ?? `${kind}-0`) ?? [];
    if (of !== kind)
      throw new ToolsError(400, "this since_token is none of this feed's: tokens belong to one version and one role");
    const blocks = Number(count);
    if (blocks === 0) return known;
    const past = await this.#pastOf(blocks);
    if (past === undefined || tokenOf(kind, past) !== placeIn(since ?? ""))
      throw new ToolsError(
        400,
        `this node's log has no such place as ${head ?? "the one named"}: read from the beginning`,
      );
    // Whether the last ones were told with their files by then, nobody remembers: better twice than never.
    const knowledge = { ...this.#options.backend.knowledge(), isComing: () => true };
    changesSince(known, eventsIn({ ...past, role, version, knowledge }));
    return known;
  }

  async #pastOf(blocks: number): Promise<ContestNow | undefined> {
    const { backend, catchUpMs = CATCH_UP_MS } = this.#options;
    for (const endMs = performance.now() + catchUpMs; (backend.contest()?.blocks ?? 0) < blocks; ) {
      if (performance.now() > endMs) return undefined;
      await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
    }
    if (this.#folds >= FOLDS_MAX) throw tooMuch("too many readers come back at the same time", 2);
    this.#folds += 1;
    const past = this.#folding.then(async () => await backend.past(blocks));
    this.#folding = past.catch(() => undefined);
    return await past.finally(() => (this.#folds -= 1));
  }
}

/** First what the reader does not know, however long that takes to be read; then whatever happens. */
async function follow(channel: Channel, response: ServerResponse, known: Known, since: string): Promise<void> {
  for (let last = since; !response.destroyed; ) {
    const { events, token } = channel.look();
    const missed = changesSince(known, events);
    if (missed.length === 0) break;
    await write(response, linesOf(missed, last, token));
    last = token;
  }
  if (response.destroyed) return;
  const leave = channel.listen((lines) => {
    if (response.writableLength > UNREAD_BYTES_MAX) response.destroy();
    else response.write(lines);
  });
  response.on("close", leave);
}

async function write(response: ServerResponse, lines: Iterable<string>): Promise<void> {
  let piece = "";
  const left = new AbortController();
  response.once("close", () => left.abort());
  const flush = async (): Promise<void> => {
    const text = piece;
    piece = "";
    if (!response.destroyed && !response.write(text))
      await once(response, "drain", { signal: left.signal }).catch(() => undefined);
  };
  for (const line of lines) {
    piece += line;
    if (piece.length >= PIECE_CHARACTERS) await flush();
    if (response.destroyed) return;
  }
  await flush();
}
