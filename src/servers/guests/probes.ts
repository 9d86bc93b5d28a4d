/**
 * Measures the queue on the way to browsers. A successful write says nothing about it, least of all behind a reverse
 * proxy, so a few open pages are asked to confirm a probe. Those are chosen at random, so that no guest sets the pace.
 */
import { randomBytes, randomInt } from "node:crypto";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { Pacer } from "../../../sessions/sending/index.ts";

/** The pacer believes a delay only if two pages report it. */
const PAGES_PER_ROUND = 2;
/** A round is due when both have passed, so an idle host sends no probes. */
const ROUND = { ms: 100, bytes: 16 * 1024 };
/** The time in queues that still counts as a free line. A page's script is less punctual than a node. */
const QUEUE_MS = 80;
/** A page that has not answered by then is asleep. */
const ANSWER_MS_MAX = 10_000;

interface Page {
  readonly name: NodeId;
  readonly send: (id: string) => void;
  fastest: { readonly roundTripMs: number; readonly oneWayMs: number } | undefined;
}

interface Probe {
  readonly page: Page;
  readonly sentMs: number;
  readonly lineBytes: number;
  readonly wasBusy: boolean;
}

const randomName = (): string => randomBytes(9).toString("base64url");

export class Probes {
  readonly #pacer: Pacer;
  readonly #pages: Page[] = [];
  /** Oldest first. */
  readonly #open = new Map<string, Probe>();
  #lastRound = { ms: Number.NEGATIVE_INFINITY, bytes: 0 };

  constructor(pacer: Pacer) {
    this.#pacer = pacer;
  }

  get canMeasure(): boolean {
    return this.#pages.length >= PAGES_PER_ROUND;
  }

  /** Probes a page from time to time, until the returned function is called. */
  add(send: Page["send"]): () => void {
    const page: Page = { name: randomName() as NodeId, send, fastest: undefined };
    this.#pages.push(page);
    this.#probe(page, false);
    return () => void this.#pages.splice(this.#pages.indexOf(page), 1);
  }

  /** Call this after writing. `wasBusy` says that a delay would be this host's own doing. */
  probeIfDue(wasBusy: boolean): void {
    const now = { ms: performance.now(), bytes: this.#pacer.lineBytes };
    if (!this.canMeasure) return;
    if (now.ms - this.#lastRound.ms < ROUND.ms || now.bytes - this.#lastRound.bytes < ROUND.bytes) return;
    this.#lastRound = now;
    const chosen = new Set<Page>();
    while (chosen.size < PAGES_PER_ROUND) chosen.add(this.#pages[randomInt(this.#pages.length)] as Page);
    for (const page of chosen) this.#probe(page, wasBusy);
  }

  /** `arrivedMs` is on the page's clock. */
  confirm(id: string, arrivedMs: number): void {
    const probe = this.#open.get(id);
    if (probe === undefined) return;
    this.#open.delete(id);
    const { page, sentMs, lineBytes, wasBusy } = probe;
    const nowMs = performance.now();
    const took = { roundTripMs: nowMs - sentMs, oneWayMs: arrivedMs - sentMs };
    const before = page.fastest;
    page.fastest = {
      roundTripMs: Math.min(took.roundTripMs, (before ?? took).roundTripMs),
      oneWayMs: Math.min(took.oneWayMs, (before ?? took).oneWayMs),
    };
    if (before === undefined) return;
    // The round trip includes a new connection and this host's own work. The one-way time includes the clocks' drift.
    const queueMs = Math.min(took.roundTripMs - page.fastest.roundTripMs, took.oneWayMs - page.fastest.oneWayMs);
    const isLate = queueMs > QUEUE_MS + this.#pacer.burstMs;
    this.#pacer.measure(page.name, { serial: 0, peerBytes: 0, sentMs, lineBytes, queueMs, isLate }, wasBusy, nowMs);
  }

  #probe(page: Page, wasBusy: boolean): void {
    const sentMs = performance.now();
    for (const [id, probe] of this.#open) {
      if (sentMs - probe.sentMs < ANSWER_MS_MAX) break;
      this.#open.delete(id);
    }
    const id = randomName();
    this.#open.set(id, { page, sentMs, lineBytes: this.#pacer.lineBytes, wasBusy });
    page.send(id);
  }
}
