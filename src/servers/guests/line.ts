/**
 * Decides which response to a browser is written next. It takes its turns from the machine's budget, which it shares
 * with the nodes. The queue then forms here, where a receipt can pass it, and not in the router.
 */
import type { ServerResponse } from "node:http";
import { monotonicTime, setTimeout } from "../../../system/clock/index.ts";
import { type Budget, FairQueue, type Sender, type Traffic } from "../../../sessions/sending/index.ts";
import { Probes } from "./probes.ts";

/** The pages' share of the budget is divided by these weights. Within a lane, responses are sent one after another. */
const WEIGHTS = {
  statements: 512,
  page: 128,
  scoreboards: 64,
  documents: 16,
  extras: 4,
  pictures: 2,
  "large pictures": 1,
};
/** Urgent responses never wait, and bulk has its own share of the budget. */
export type Lane = "urgent" | keyof typeof WEIGHTS | "bulk";

/** The headers of TCP/IP, and the acknowledgement of a request. */
const WRITE_OVERHEAD_BYTES = 100;
/** A queue that this host has caused can outlast its own backlog by this long. */
const BUSY_MS = 500;
const PAUSED_POLL_MS = 10;
/** The organizer is told if a page or a scoreboard has waited so long. */
const SLOW_MS = 5_000;
const AWAITED: ReadonlySet<Lane> = new Set(["statements", "page", "scoreboards"]);
/** More than a newcomer needs. What an address asks for beyond this without a break is excess, and has less weight. */
const FAIR_BYTES = 1_000_000;
const EXCESS_WEIGHT = 1 / 8;

/**
 * Every page is sent its keys at the same moment. On a full line they would overflow the router's queue, and TCP would
 * take seconds to repeat them. So all but the statements pause around the start, for longer in a larger crowd.
 */
const START_PAUSE = { beforeMsPerPage: 5, afterMsPerPage: 2, msMax: 2_000 };

/** The awaited responses to one address, since it last had none. */
interface Backlog {
  transfers: number;
  bytes: number;
}

interface Transfer {
  readonly response: ServerResponse;
  readonly lane: Lane;
  readonly sinceMs: number;
  rest: Uint8Array;
  /** Its own reader has held it up, so its age says nothing about this line. */
  wasBlocked: boolean;
  readonly onSlow: () => void;
  readonly end: () => void;
}

interface Queue {
  readonly lane: Lane;
  readonly isExcess: boolean;
  readonly weight: number;
  /** The server's limit on connections bounds these. */
  readonly transfers: Set<Transfer>;
}

/** The queues that spend one share of the budget. */
interface Share extends Sender {
  readonly queues: readonly Queue[];
  readonly turns: FairQueue<Queue>;
}

export class Line {
  readonly probes: Probes;
  readonly #budget: Budget;
  readonly #shares = [this.#shareOf("pages", WEIGHTS), this.#shareOf("compilers", { bulk: 1 })];
  readonly #queues = this.#shares.flatMap(({ queues }) => queues);
  readonly #backlogs = new Map<string, Backlog>();
  #busyMs = Number.NEGATIVE_INFINITY;
  /** When the contests that have not begun will start, on the clock of `performance.now()`. */
  readonly #starts = new Map<string, number>();
  #timer: NodeJS.Timeout | undefined;

  constructor(budget: Budget) {
    this.#budget = budget;
    this.probes = new Probes(budget.pacer);
    for (const share of this.#shares) budget.join(share);
  }

  #shareOf(traffic: Traffic, weights: Partial<Record<Lane, number>>): Share {
    const queues = (Object.entries(weights) as [Lane, number][]).flatMap(([lane, weight]) => [
      { lane, isExcess: false, weight, transfers: new Set<Transfer>() },
      { lane, isExcess: true, weight: EXCESS_WEIGHT * weight, transfers: new Set<Transfer>() },
    ]);
    return {
      queues,
      turns: new FairQueue(({ weight }) => weight),
      waiting: () => (!this.probes.areOverdue && queues.some(this.#mayGo) ? traffic : undefined),
      roundTripMs: () => this.probes.roundTripMs,
    };
  }

  /** Call this whenever a contest's start may have been set or moved. */
  expectStart(contest: string, inMs: number | undefined): void {
    const nowMs = monotonicTime();
    if (inMs !== undefined) this.#starts.set(contest, nowMs + inMs);
    else this.#starts.delete(contest);
    for (const [each, atMs] of this.#starts) if (atMs + START_PAUSE.msMax < nowMs) this.#starts.delete(each);
  }

  get #isStarting(): boolean {
    const { pageCount } = this.probes;
    const beforeMs = Math.min(START_PAUSE.msMax, START_PAUSE.beforeMsPerPage * pageCount);
    const afterMs = Math.min(START_PAUSE.msMax, START_PAUSE.afterMsPerPage * pageCount);
    const nowMs = monotonicTime();
    return [...this.#starts.values()].some((atMs) => nowMs > atMs - beforeMs && nowMs < atMs + afterMs);
  }

  #isPaused(lane: Lane): boolean {
    if (lane === "statements") return false;
    return this.#isStarting || (this.probes.isDraining && !AWAITED.has(lane));
  }

  readonly #mayGo = (queue: Queue): boolean => isReady(queue) && !this.#isPaused(queue.lane);

  /** Pays for bytes that were written without waiting. */
  count(bytes: number): void {
    this.#budget.pacer.spend(bytes + WRITE_OVERHEAD_BYTES, true);
  }

  /** Resolves when everything is written, or the client has left. */
  async write(response: ServerResponse, bytes: Uint8Array, lane: Lane, onSlow: () => void, client = ""): Promise<void> {
    if (response.destroyed) return;
    const backlog = AWAITED.has(lane) ? this.#addToBacklog(client, bytes.length) : undefined;
    const isExcess = backlog !== undefined && backlog.bytes > FAIR_BYTES;
    const queue = this.#queues.find((each) => each.lane === lane && each.isExcess === isExcess)?.transfers;
    if (queue === undefined) {
      this.count(bytes.length);
      return void response.write(bytes);
    }
    const { promise, resolve } = Promise.withResolvers<void>();
    const resume = (): void => this.#takeTurns();
    const end = (): void => {
      queue.delete(transfer);
      if (backlog !== undefined) backlog.transfers -= 1;
      if (backlog?.transfers === 0) this.#backlogs.delete(client);
      response.off("close", end).off("drain", resume);
      resolve();
    };
    const sinceMs = monotonicTime();
    const transfer = { response, lane, sinceMs, rest: bytes, wasBlocked: false, onSlow, end };
    response.on("close", end).on("drain", resume);
    queue.add(transfer);
    this.#takeTurns();
    await promise;
  }

  #addToBacklog(client: string, bytes: number): Backlog {
    const backlog = this.#backlogs.get(client) ?? { transfers: 0, bytes: 0 };
    backlog.transfers += 1;
    backlog.bytes += bytes;
    this.#backlogs.set(client, backlog);
    return backlog;
  }

  #takeTurns(): void {
    const { pacer } = this.#budget;
    const nowMs = monotonicTime();
    pacer.refill(nowMs);
    while (this.#shares.some((share) => this.#takeTurn(share, nowMs)));
    if (this.#queues.some(isReady)) {
      this.#busyMs = nowMs;
      const isPaused = this.probes.areOverdue || !this.#queues.some(this.#mayGo);
      this.#wakeIn(isPaused ? PAUSED_POLL_MS : pacer.waitMs);
    }
    this.probes.probeIfDue(nowMs - this.#busyMs < BUSY_MS);
  }

  #takeTurn(share: Share, nowMs: number): boolean {
    const queue = share.turns.next(share.queues, this.#mayGo);
    const transfer = queue && firstIn(queue);
    if (queue === undefined || transfer === undefined) return false;
    const { pacer } = this.#budget;
    // A pace that no page confirms would stay at its first guess.
    const isPaced = this.probes.canMeasure;
    const write = (): number => {
      const piece = transfer.rest.subarray(0, isPaced ? pacer.pieceBytes : undefined);
      transfer.rest = transfer.rest.subarray(piece.length);
      pacer.spend(piece.length + WRITE_OVERHEAD_BYTES, !isPaced);
      transfer.response.write(piece);
      share.turns.charge(queue, piece.length + WRITE_OVERHEAD_BYTES);
      if (isOverdue(transfer, nowMs)) transfer.onSlow();
      if (transfer.rest.length === 0) transfer.end();
      // Otherwise a pace far above the line's rate would never count as the cause of its own queue.
      else this.#busyMs = nowMs;
      return piece.length + WRITE_OVERHEAD_BYTES;
    };
    if (isPaced) return this.#budget.takeTurn(share, nowMs, write);
    write();
    return true;
  }

  #wakeIn(waitMs: number): void {
    const wake = (): void => {
      this.#timer = undefined;
      this.#takeTurns();
    };
    if (this.#timer === undefined) this.#timer = setTimeout(wake, Math.max(1, waitMs));
  }
}

/** The oldest response whose reader keeps up. */
function firstIn({ transfers }: Queue): Transfer | undefined {
  for (const transfer of transfers) {
    if (!transfer.response.writableNeedDrain) return transfer;
    transfer.wasBlocked = true;
  }
  return undefined;
}

function isReady(queue: Queue): boolean {
  return firstIn(queue) !== undefined;
}

function isOverdue({ lane, sinceMs, wasBlocked }: Transfer, nowMs: number): boolean {
  if (wasBlocked || !AWAITED.has(lane)) return false;
  return nowMs - sinceMs >= SLOW_MS;
}
