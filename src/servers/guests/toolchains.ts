/**
 * The compilers and interpreters with which guests' browsers run programs. A class downloads gigabytes of them over
 * the network that also carries the contest, so only a few files are sent at once, and at a limited rate.
 *
 * - `GET /toolchains/LANGUAGE.json` lists a language's files with their hashes.
 * - `GET /toolchains/NAME` sends one.
 */
import { open } from "node:fs/promises";
import type { ServerResponse } from "node:http";
import { pipeline } from "node:stream/promises";
import { setTimeout as delay } from "node:timers/promises";
import { LANGUAGES } from "../../../protocol/model/index.ts";
import { fileHeaders } from "../http/headers.ts";
import { notFound, sendJson, tooManyRequests } from "../http/responses.ts";
import type { Desk } from "./contests.ts";
import type { GuestLimits } from "./limits.ts";

/** A request for a toolchain that is still being prepared does not keep its connection longer. */
const PREPARING_MS_MAX = 2_000;
/** A transfer gives up its place if the guest reads nothing, or less than 100 kB/s on average. */
const STALLED_MS = 15_000;
const SLOWEST_BYTES_PER_MS = 100;
const RETRY_SECONDS = 4;
const TYPE = "application/octet-stream";

const busy = (message: string): Error => tooManyRequests(message, RETRY_SECONDS, "DIKAST_GUEST_PACE");

export class Toolchains {
  readonly #limits: GuestLimits;
  /** The files of every manifest that was asked for. */
  readonly #paths = new Map<string, string>();
  #transfers = 0;
  /** When everything that was sent so far would have been sent at the allowed rate. */
  #freeAtMs = 0;

  constructor(limits: GuestLimits) {
    this.#limits = limits;
  }

  async answer(desk: Desk | undefined, name: string, response: ServerResponse): Promise<void> {
    const language = LANGUAGES.find((each) => name === `${each}.json`);
    if (language === undefined) return await this.#send(name, response);
    const preparing = delay(PREPARING_MS_MAX, "preparing" as const, { ref: false });
    const files = await Promise.race([desk?.toolchain?.(language), preparing]);
    if (files === "preparing") throw busy("the host is preparing this compiler");
    if (files === undefined) throw notFound();
    for (const [each, path] of files.paths) this.#paths.set(each, path);
    sendJson(response, 200, files.manifest);
  }

  async #send(name: string, response: ServerResponse): Promise<void> {
    const path = this.#paths.get(name);
    if (path === undefined) throw notFound();
    if (this.#transfers >= this.#limits.toolchainTransfers) throw busy("others are downloading compilers");
    this.#transfers += 1;
    try {
      await using file = await open(path);
      const { size } = await file.stat();
      const headers = { "content-type": TYPE, "content-length": size, "cache-control": "no-store" };
      response.writeHead(200, { ...fileHeaders(TYPE), ...headers });
      if (response.req.method === "HEAD") return void response.end();
      response.setTimeout(STALLED_MS, () => response.destroy());
      const signal = AbortSignal.timeout(STALLED_MS + Math.ceil(size / SLOWEST_BYTES_PER_MS));
      const chunks = file.createReadStream({ autoClose: false });
      await pipeline(this.#paced(chunks), response, { signal }).catch(() => response.destroy());
    } finally {
      this.#transfers -= 1;
    }
  }

  async *#paced(chunks: AsyncIterable<Buffer>): AsyncIterable<Buffer> {
    for await (const chunk of chunks) {
      const nowMs = performance.now();
      this.#freeAtMs = Math.max(this.#freeAtMs, nowMs) + (1000 * chunk.length) / this.#limits.toolchainBytesPerSecond;
      await delay(this.#freeAtMs - nowMs);
      yield chunk;
    }
  }
}
