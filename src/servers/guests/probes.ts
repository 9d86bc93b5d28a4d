/**
 * Measures the queue on the way to browsers. A successful write says nothing about it, least of all behind a reverse
 * proxy, so a few open pages are asked to confirm a probe. They form a panel, which slowly changes at random, so that
 * no guest sets the pace. A fresh choice for each probe would not do: a page that has only seen a full line takes
 * that delay for its distance, and reports that there is room for more. For the same reason, the panel changes while
 * the line is empty. Otherwise each new member would allow a longer queue than the last, until the router's overflows.
 */
import { randomBytes, randomInt } from "node:crypto";
import { monotonicTime } from "../../../system/clock/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { Pacer } from "../../../sessions/sending/index.ts";

/** The pacer believes a delay only if two pages report it. */
const PAGES_PER_ROUND = 2;
const PANEL_PAGES = 6;
/**
 * The rounds after which the panel's next change is due, after which downloads pause to empty the line for it, and
 * after which it happens on any line, so that no page can keep its place by answering late. The pause is short,
 * because other traffic or a silent page can keep the line from ever looking empty.
 */
const CHANGE_ROUNDS = { due: 50, draining: 170, max: 200 };
/** The time in queues that counts as none. */
const EMPTY_MS = 15;
/**
 * Sending pauses while the answers are this late, which drains the queue even if the pace is wrong. A longer silence
 * means that the pages are asleep.
 */
const PAUSE = { fromMs: 200, untilMs: 3000 };
/**
 * The sockets of many browsers absorb megabytes before any probe is late. After a queue, the pace therefore grows
 * only slowly beyond the mean rate of the last while.
 */
const CAUTION = { forMs: 30_000, meanMs: 20_000, aboveMean: 1.3, pagesMin: 50, growthPerMs: 0.07 / 1000 };
/** A round is due when both have passed, so an idle host sends no probes. */
const ROUND = { ms: 100, bytes: 16 * 1024 };
/** The time in queues that still counts as a free line. A page's script is less punctual than a node. */
const QUEUE_MS = 80;
/** A page that has not answered by then is asleep. */
const ANSWER_MS_MAX = 10_000;

interface Page {
  readonly name: NodeId;
  readonly address: string;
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

/** Pages at one address share a line, or an owner, so they cannot confirm each other's delay. Others are preferred. */
function fillAtRandom(chosen: Set<Page>, from: readonly Page[], count: number): void {
  while (chosen.size < Math.min(count, from.length)) {
    const addresses = new Set([...chosen].map(({ address }) => address));
    const elsewhere = from.filter(({ address }) => !addresses.has(address));
    const candidates = elsewhere.length > 0 ? elsewhere : from;
    chosen.add(candidates[randomInt(candidates.length)] as Page);
  }
}

export class Probes {
  readonly #pacer: Pacer;
  readonly #pages: Page[] = [];
  /** The longest-serving first. */
  readonly #panel = new Set<Page>();
  /** Since the panel's last change. */
  #rounds = 0;
  #mean = { bytesPerMs: 0, atMs: Number.NEGATIVE_INFINITY, lineBytes: 0 };
  #slowedMs = Number.NEGATIVE_INFINITY;
  /** When the oldest probe was sent that no answer has overtaken. */
  #awaitedMs: number | undefined;
  /** Oldest first. */
  readonly #open = new Map<string, Probe>();
  #lastRound = { ms: Number.NEGATIVE_INFINITY, bytes: 0 };

  constructor(pacer: Pacer) {
    this.#pacer = pacer;
  }

  get pageCount(): number {
    return this.#pages.length;
  }

  get canMeasure(): boolean {
    return this.#pages.length >= PAGES_PER_ROUND;
  }

  get areOverdue(): boolean {
    if (!this.canMeasure || this.#awaitedMs === undefined) return false;
    const lateMs = monotonicTime() - this.#awaitedMs - this.roundTripMs;
    return lateMs > PAUSE.fromMs && lateMs < PAUSE.untilMs;
  }

  /** True while downloads should wait, so that a new member of the panel can see an empty line. */
  get isDraining(): boolean {
    return this.canMeasure && this.#rounds >= CHANGE_ROUNDS.draining;
  }

  /** The shortest round trip that two pages of the panel have reached. */
  get roundTripMs(): number {
    const known = [...this.#panel].flatMap(({ fastest }) => fastest?.roundTripMs ?? []);
    return known.sort((a, b) => a - b)[1] ?? 0;
  }

  /** Probes a page from time to time, until the returned function is called. */
  add(send: Page["send"], address = ""): () => void {
    const page: Page = { name: randomName() as NodeId, address, send, fastest: undefined };
    this.#pages.push(page);
    this.#probe(page, false, monotonicTime());
    return () => {
      this.#pages.splice(this.#pages.indexOf(page), 1);
      this.#panel.delete(page);
    };
  }

  /** Call this after writing. `wasBusy` says that a delay would be this host's own doing. */
  probeIfDue(wasBusy: boolean): void {
    const now = { ms: monotonicTime(), bytes: this.#pacer.lineBytes };
    if (!this.canMeasure) return;
    if (now.ms - this.#lastRound.ms < ROUND.ms) return;
    // During a pause, another page may answer for one that is asleep.
    if (now.bytes - this.#lastRound.bytes < ROUND.bytes && !this.areOverdue && !this.isDraining) return;
    this.#awaitedMs ??= now.ms;
    this.#lastRound = now;
    this.#rounds += 1;
    if (this.#rounds >= CHANGE_ROUNDS.max) this.#changePanel(now.ms);
    fillAtRandom(this.#panel, this.#pages, PANEL_PAGES);
    const chosen = new Set<Page>();
    fillAtRandom(chosen, [...this.#panel], PAGES_PER_ROUND);
    for (const page of chosen) this.#probe(page, wasBusy, now.ms);
  }

  /** `arrivedMs` is on the page's clock. */
  confirm(id: string, arrivedMs: number): void {
    const probe = this.#open.get(id);
    if (probe === undefined) return;
    this.#open.delete(id);
    const { page, sentMs, lineBytes, wasBusy } = probe;
    const nowMs = monotonicTime();
    if (sentMs >= (this.#awaitedMs ?? Number.POSITIVE_INFINITY))
      this.#awaitedMs = [...this.#open.values()].find((each) => each.sentMs > sentMs)?.sentMs;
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
    // What looks like a greater distance may be a queue.
    const furtherMs = Math.max(0, page.fastest.roundTripMs - this.roundTripMs);
    if (queueMs + furtherMs <= EMPTY_MS && this.#rounds >= CHANGE_ROUNDS.due) this.#changePanel(nowMs);
    if (!isLate && furtherMs > QUEUE_MS) return;
    const paceBefore = this.#pacer.bytesPerMs;
    this.#pacer.measure(page.name, { serial: 0, peerBytes: 0, sentMs, lineBytes, queueMs, isLate }, wasBusy, nowMs);
    if (this.#pacer.bytesPerMs !== paceBefore) this.#limitGrowth(paceBefore, nowMs);
  }

  /** Replaces the longest-serving member. Everyone is probed at once, before the line fills again. */
  #changePanel(nowMs: number): void {
    this.#rounds = 0;
    this.#panel.delete([...this.#panel][0] as Page);
    fillAtRandom(this.#panel, this.#pages, PANEL_PAGES);
    for (const page of this.#panel) this.#probe(page, false, nowMs);
  }

  #limitGrowth(paceBefore: number, nowMs: number): void {
    const pacer = this.#pacer;
    const sinceMs = nowMs - this.#mean.atMs;
    const bytes = this.#mean.bytesPerMs * CAUTION.meanMs + pacer.lineBytes - this.#mean.lineBytes;
    this.#mean = { bytesPerMs: bytes / (CAUTION.meanMs + sinceMs), atMs: nowMs, lineBytes: pacer.lineBytes };
    if (pacer.bytesPerMs < paceBefore) this.#slowedMs = nowMs;
    if (nowMs - this.#slowedMs > CAUTION.forMs || this.#pages.length < CAUTION.pagesMin) return;
    const grown = paceBefore * (1 + CAUTION.growthPerMs * sinceMs);
    pacer.bytesPerMs = Math.min(pacer.bytesPerMs, Math.max(grown, CAUTION.aboveMean * this.#mean.bytesPerMs));
  }

  #probe(page: Page, wasBusy: boolean, sentMs: number): void {
    for (const [id, probe] of this.#open) {
      if (sentMs - probe.sentMs < ANSWER_MS_MAX) break;
      this.#open.delete(id);
      this.#panel.delete(probe.page);
    }
    const id = randomName();
    this.#open.set(id, { page, sentMs, lineBytes: this.#pacer.lineBytes, wasBusy });
    page.send(id);
  }
}
