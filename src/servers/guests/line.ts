/**
 * Decides which response to a browser is written next. It spends the tokens of the node's own pacer, so browsers and
 * peers have one budget. The queue then forms here, where a receipt can pass it, and not in the router.
 */
import type { ServerResponse } from "node:http";
import type { SharedUplink } from "../../node/network/index.ts";
import { Probes } from "./probes.ts";

/** Each lane gets what those before it leave. Within a lane, one response is finished before the next begins. */
const LANES = ["statements", "page", "scoreboards", "pictures", "bulk"] as const;
export type Lane = "urgent" | (typeof LANES)[number];

/** The headers of TCP/IP, and the acknowledgement of a request. */
const WRITE_OVERHEAD_BYTES = 100;
/** A queue that this host has caused can outlast its own backlog by this long. */
const BUSY_MS = 500;
/** The organizer is told if a page or a scoreboard has waited so long. */
const SLOW_MS = 5_000;

interface Transfer {
  readonly response: ServerResponse;
  readonly lane: Lane;
  readonly sinceMs: number;
  rest: Uint8Array;
  /** Its own reader has held it up, so its age says nothing about this line. */
  wasBlocked: boolean;
  readonly end: () => void;
}

export class Line {
  readonly probes: Probes;
  readonly #uplink: SharedUplink;
  readonly #onSlow: () => void;
  /** The server's limit on connections bounds these. */
  readonly #waiting = new Map<Lane, Set<Transfer>>(LANES.map((lane) => [lane, new Set()]));
  #busyMs = Number.NEGATIVE_INFINITY;
  #timer: NodeJS.Timeout | undefined;

  constructor(uplink: SharedUplink, onSlow: () => void = () => {}) {
    this.#uplink = uplink;
    this.#onSlow = onSlow;
    this.probes = new Probes(uplink.pacer);
  }

  /** Pays for bytes that were written without waiting. */
  count(bytes: number): void {
    this.#uplink.pacer.spend(bytes + WRITE_OVERHEAD_BYTES, true);
  }

  /** Resolves when everything is written, or the client has left. */
  async write(response: ServerResponse, bytes: Uint8Array, lane: Lane): Promise<void> {
    if (response.destroyed) return;
    const queue = this.#waiting.get(lane);
    if (queue === undefined) {
      this.count(bytes.length);
      return void response.write(bytes);
    }
    const { promise, resolve } = Promise.withResolvers<void>();
    const resume = (): void => this.#takeTurns();
    const end = (): void => {
      queue.delete(transfer);
      response.off("close", end).off("drain", resume);
      resolve();
    };
    const transfer = { response, lane, sinceMs: performance.now(), rest: bytes, wasBlocked: false, end };
    response.on("close", end).on("drain", resume);
    queue.add(transfer);
    this.#takeTurns();
    await promise;
  }

  #takeTurns(): void {
    const { pacer } = this.#uplink;
    const nowMs = performance.now();
    pacer.refill(nowMs);
    // A pace that no page confirms would stay at its first guess.
    const isPaced = this.probes.canMeasure;
    for (let transfer = this.#next(); transfer !== undefined; transfer = this.#next()) {
      // Peers wait for blocks and results, which become receipts and verdicts.
      if (isPaced && (!pacer.hasTokens || this.#uplink.hasBacklog)) {
        this.#busyMs = nowMs;
        this.#wakeIn(pacer.waitMs);
        break;
      }
      const piece = transfer.rest.subarray(0, isPaced ? pacer.pieceBytes : undefined);
      transfer.rest = transfer.rest.subarray(piece.length);
      pacer.spend(piece.length + WRITE_OVERHEAD_BYTES, !isPaced);
      transfer.response.write(piece);
      if (isOverdue(transfer, nowMs)) this.#onSlow();
      if (transfer.rest.length === 0) transfer.end();
    }
    this.probes.probeIfDue(nowMs - this.#busyMs < BUSY_MS);
  }

  #next(): Transfer | undefined {
    for (const queue of this.#waiting.values()) {
      for (const transfer of queue) {
        if (!transfer.response.writableNeedDrain) return transfer;
        transfer.wasBlocked = true;
        // Otherwise a pace far above the line's rate would never count as the cause of its own queue.
        this.#busyMs = performance.now();
      }
    }
    return undefined;
  }

  #wakeIn(waitMs: number): void {
    const wake = (): void => {
      this.#timer = undefined;
      this.#takeTurns();
    };
    if (this.#timer === undefined) this.#timer = setTimeout(wake, Math.max(1, waitMs));
  }
}

function isOverdue({ lane, sinceMs, wasBlocked }: Transfer, nowMs: number): boolean {
  if (wasBlocked || lane === "pictures" || lane === "bulk") return false;
  return nowMs - sinceMs >= SLOW_MS;
}
