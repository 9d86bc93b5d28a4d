/**
 * The compilers and interpreters with which guests' browsers run programs. A class downloads gigabytes of them over
 * the network that also carries the contest, so only a few files are sent at once.
 *
 * - `GET /toolchains/LANGUAGE.json` lists a language's files with their hashes.
 * - `GET /toolchains/NAME` sends one, or a range of it.
 */
import type { ServerResponse } from "node:http";
import { delay, monotonicTime } from "../../../system/clock/index.ts";
import { LANGUAGES } from "../../../protocol/model/index.ts";
import { notFound, sendJson, tooManyRequests } from "../http/responses.ts";
import type { ContestService } from "./contests.ts";
import type { GuestLimits } from "./limits.ts";
import { sendLargeFile } from "./large-files.ts";

/** A request for a toolchain that is still being prepared does not keep its connection longer. */
const PREPARING_MS_MAX = 2_000;
/** A transfer gives up its place once it has waited this long for its guest in all. */
const SLOW_MS = 15_000;
/** A guest who has part of a compiler may exceed the limit by this factor. Half a compiler is of no use to anyone. */
const CONTINUING_FACTOR = 3;
const RETRY_SECONDS = 4;
/** All waiting guests together ask about fifteen times a second. */
const RETRY_SPACING_MS = 65;
const RETRY_MS_MAX = 120_000;

const busy = (message: string, seconds = RETRY_SECONDS): Error =>
  tooManyRequests(message, seconds, "DIKAST_GUEST_PACE");

export class Toolchains {
  readonly #limits: GuestLimits;
  /** The files of every manifest that was asked for. */
  readonly #paths = new Map<string, string>();
  #transfers = 0;
  /** Those whose own line is slow. They continue, but leave their place to someone else. */
  #slowTransfers = 0;
  /** When the last guest who was turned away will ask again. */
  #retryAtMs = 0;

  constructor(limits: GuestLimits) {
    this.#limits = limits;
  }

  async answer(service: ContestService | undefined, name: string, response: ServerResponse): Promise<void> {
    const language = LANGUAGES.find((each) => name === `${each}.json`);
    if (language === undefined) return await this.#send(name, response);
    const preparing = delay(PREPARING_MS_MAX, "preparing" as const, { ref: false });
    const files = await Promise.race([service?.toolchain?.(language), preparing]);
    if (files === "preparing") throw busy("the host is preparing this compiler");
    if (files === undefined) throw notFound();
    for (const [each, path] of files.paths) this.#paths.set(each, path);
    sendJson(response, 200, files.manifest);
  }

  async #send(name: string, response: ServerResponse): Promise<void> {
    const path = this.#paths.get(name);
    if (path === undefined) throw notFound();
    const { headers } = response.req;
    if (!this.#hasRoom(headers.range !== undefined || "x-dikast-continues" in headers))
      throw busy("others are downloading compilers", this.#bookRetry());
    let blockedMs = 0;
    const afterChunk = (waitedMs: number): void => {
      if (blockedMs < SLOW_MS && blockedMs + waitedMs >= SLOW_MS) this.#slowTransfers += 1;
      blockedMs += waitedMs;
    };
    this.#transfers += 1;
    try {
      await sendLargeFile(response, path, { afterChunk });
    } finally {
      this.#transfers -= 1;
      if (blockedMs >= SLOW_MS) this.#slowTransfers -= 1;
    }
  }

  #hasRoom(isContinuing: boolean): boolean {
    const { toolchainTransfers } = this.#limits;
    if (this.#transfers >= CONTINUING_FACTOR * toolchainTransfers) return false;
    return isContinuing || this.#transfers - this.#slowTransfers < toolchainTransfers;
  }

  /** Returns the seconds until the next free turn to ask. */
  #bookRetry(): number {
    const nowMs = monotonicTime();
    this.#retryAtMs = Math.min(nowMs + RETRY_MS_MAX, Math.max(nowMs, this.#retryAtMs) + RETRY_SPACING_MS);
    return Math.max(RETRY_SECONDS, (this.#retryAtMs - nowMs) / 1000);
  }
}
