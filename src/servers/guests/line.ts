/**
 * Decides which response to a browser is written next. It takes its turns from the machine's budget, which it shares
 * with the nodes. The queue then forms here, where a receipt can pass it, and not in the router.
 */
import type { ServerResponse } from "node:http";
import type { Budget, Sender, Traffic } from "../../../sessions/sending/index.ts";
import { Probes } from "./probes.ts";

/** Each lane gets what those before it leave. Within a lane, one response is finished before the next begins. */
const LANES = ["statements", "page", "scoreboards", "extras", "pictures", "large pictures", "bulk"] as const;
export type Lane = "urgent" | (typeof LANES)[number];

/** The headers of TCP/IP, and the acknowledgement of a request. */
const WRITE_OVERHEAD_BYTES = 100;
/** A queue that this host has caused can outlast its own backlog by this long. */
const BUSY_MS = 500;
const PAUSED_POLL_MS = 10;
/** The organizer is told if a page or a scoreboard has waited so long. */
const SLOW_MS = 5_000;
const AWAITED: ReadonlySet<Lane> = new Set(["statements", "page", "scoreboards"]);
/** More than a newcomer needs. After so much without a break, an address leaves half of the line to the others. */
const FAIR_BYTES = 1_000_000;

/** The awaited responses to one address, since it last had none. */
interface Backlog {
  transfers: number;
  sentBytes: number;
}

interface Transfer {
  readonly backlog: Backlog | undefined;
  readonly response: ServerResponse;
  readonly lane: Lane;
  readonly sinceMs: number;
  rest: Uint8Array;
  /** Its own reader has held it up, so its age says nothing about this line. */
  wasBlocked: boolean;
  readonly onSlow: () => void;
  readonly end: () => void;
}

export class Line {
  readonly probes: Probes;
  readonly #budget: Budget;
  readonly #sender: Sender = {
    waiting: () => (this.probes.areOverdue ? undefined : trafficOf(this.#next())),
    roundTripMs: () => this.probes.roundTripMs,
  };
  /** The server's limit on connections bounds these. */
  readonly #waiting = new Map<Lane, Set<Transfer>>(LANES.map((lane) => [lane, new Set()]));
  readonly #backlogs = new Map<string, Backlog>();
  /** What the others may have before an address that is over its share gets another piece. */
  #owedBytes = 0;
  #busyMs = Number.NEGATIVE_INFINITY;
  #timer: NodeJS.Timeout | undefined;

  constructor(budget: Budget) {
    this.#budget = budget;
    this.probes = new Probes(budget.pacer);
    budget.join(this.#sender);
  }

  /** Pays for bytes that were written without waiting. */
  count(bytes: number): void {
    this.#budget.pacer.spend(bytes + WRITE_OVERHEAD_BYTES, true);
  }

  /** Resolves when everything is written, or the client has left. */
  async write(response: ServerResponse, bytes: Uint8Array, lane: Lane, onSlow: () => void, client = ""): Promise<void> {
    if (response.destroyed) return;
    const queue = this.#waiting.get(lane);
    if (queue === undefined) {
      this.count(bytes.length);
      return void response.write(bytes);
    }
    const { promise, resolve } = Promise.withResolvers<void>();
    const resume = (): void => this.#takeTurns();
    const backlog = AWAITED.has(lane) ? this.#addToBacklog(client) : undefined;
    const end = (): void => {
      queue.delete(transfer);
      if (backlog !== undefined) backlog.transfers -= 1;
      if (backlog?.transfers === 0) this.#backlogs.delete(client);
      response.off("close", end).off("drain", resume);
      resolve();
    };
    const sinceMs = performance.now();
    const transfer = { response, lane, backlog, sinceMs, rest: bytes, wasBlocked: false, onSlow, end };
    response.on("close", end).on("drain", resume);
    queue.add(transfer);
    this.#takeTurns();
    await promise;
  }

  #addToBacklog(client: string): Backlog {
    const backlog = this.#backlogs.get(client) ?? { transfers: 0, sentBytes: 0 };
    backlog.transfers += 1;
    this.#backlogs.set(client, backlog);
    return backlog;
  }

  #takeTurns(): void {
    const { pacer } = this.#budget;
    const nowMs = performance.now();
    pacer.refill(nowMs);
    for (let transfer = this.#next(); transfer !== undefined; transfer = this.#next()) {
      if (this.#takeTurn(transfer, nowMs)) continue;
      this.#busyMs = nowMs;
      this.#wakeIn(this.probes.areOverdue ? PAUSED_POLL_MS : pacer.waitMs);
      break;
    }
    this.probes.probeIfDue(nowMs - this.#busyMs < BUSY_MS);
  }

  #takeTurn(transfer: Transfer, nowMs: number): boolean {
    const { pacer } = this.#budget;
    // A pace that no page confirms would stay at its first guess.
    const isPaced = this.probes.canMeasure;
    const write = (): number => {
      const piece = transfer.rest.subarray(0, isPaced ? pacer.pieceBytes : undefined);
      transfer.rest = transfer.rest.subarray(piece.length);
      pacer.spend(piece.length + WRITE_OVERHEAD_BYTES, !isPaced);
      transfer.response.write(piece);
      this.#owedBytes = isOverShare(transfer) ? piece.length : Math.max(0, this.#owedBytes - piece.length);
      if (transfer.backlog !== undefined) transfer.backlog.sentBytes += piece.length;
      if (isOverdue(transfer, nowMs)) transfer.onSlow();
      if (transfer.rest.length === 0) transfer.end();
      // Otherwise a pace far above the line's rate would never count as the cause of its own queue.
      else this.#busyMs = nowMs;
      return piece.length + WRITE_OVERHEAD_BYTES;
    };
    if (isPaced) return this.#budget.takeTurn(this.#sender, nowMs, write);
    write();
    return true;
  }

  #next(): Transfer | undefined {
    let skipped: Transfer | undefined;
    for (const [lane, queue] of this.#waiting) {
      if (skipped !== undefined && !AWAITED.has(lane)) break;
      for (const transfer of queue) {
        if (transfer.response.writableNeedDrain) transfer.wasBlocked = true;
        else if (this.#owedBytes > 0 && isOverShare(transfer)) skipped ??= transfer;
        else return transfer;
      }
    }
    return skipped;
  }

  #wakeIn(waitMs: number): void {
    const wake = (): void => {
      this.#timer = undefined;
      this.#takeTurns();
    };
    if (this.#timer === undefined) this.#timer = setTimeout(wake, Math.max(1, waitMs));
  }
}

function isOverShare({ backlog }: Transfer): boolean {
  return backlog !== undefined && backlog.sentBytes > FAIR_BYTES;
}

function trafficOf(transfer: Transfer | undefined): Traffic | undefined {
  if (transfer === undefined) return undefined;
  return transfer.lane === "bulk" ? "compilers" : "pages";
}

function isOverdue({ lane, sinceMs, wasBlocked }: Transfer, nowMs: number): boolean {
  if (wasBlocked || !AWAITED.has(lane)) return false;
  return nowMs - sinceMs >= SLOW_MS;
}
