/**
 * A paged stream leaves out other teams' submissions, and tells its page what to read again instead. A page is told
 * only if what it has read has changed, and only once until it reads again, so a closed view or a hidden tab costs
 * nothing. Pages are told in turn, so no moment makes them all ask at once.
 */
import { monotonicTime, setTimeout } from "../../../system/clock/index.ts";
import type { JudgedSubmission } from "../../../protocol/contest/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { DIKAST_ERRORS, logRoutine } from "../../../system/errors/index.ts";
import type { PageEvent } from "../operations/types.ts";
import { PacedQueue } from "./paced-queue.ts";
import { fingerprintOf } from "./reply-versions.ts";

type Listener = (event: PageEvent) => void;
type StandingsEvent = Extract<PageEvent, { readonly type: "standings" }>;
type Name = Extract<PageEvent, { readonly type: "changed" }>["what"][number];
/** Returns the reply that the guest would get now. */
type Reread = () => Promise<object>;

/** In pages that are told. A class fits into one burst. */
const RATES = {
  rows: { perSecond: 80, burst: 60, delayMs: 250 },
  /** The list of problems shows only how many have solved each. */
  totals: { perSecond: 30, burst: 60, delayMs: 250 },
  others: { perSecond: 35, burst: 60, delayMs: 0 },
};
/** The cost of finding that nothing has changed for a page. */
const CHECK_COST = 0.15;
/** Other people's actions make these stale, and often leave them as they are. */
const WATCHED: ReadonlySet<string> = new Set<Name>([
  "board-filters",
  "board-part",
  "clarifications",
  "classroom",
  "life",
  "peers",
  "rules",
  "standings",
  "submissions",
]);
/** A guest's tabs and devices may hold different replies. With more than this, the page is told without a check. */
const HELD_MAX = 4;
const REQUEST_CHARACTERS_MAX = 2_000;
/** A tab may read at another host than the one that has its stream, or its read may have been refused. */
const REMINDER_MS = 60_000;

interface Page {
  readonly guest: NodeId;
  readonly listener: Listener;
  readonly stale: Set<Name>;
  /** The replies that the guest has read since it was last told, by fingerprint. Null if they are not all known. */
  readonly held: Map<string, Map<string, Reread> | null>;
  /** When the page was told of each operation that it has not read since. */
  readonly toldMs: Map<string, number>;
  /** For the operations that have changed again since then. */
  readonly reminders: Map<string, NodeJS.Timeout>;
  /** Whether `reminders` has the scoreboard. Each block asks this of every page. */
  hasBoardReminder: boolean;
  showsRows: boolean;
}

export class PagedStreams {
  readonly #pages = new Map<Listener, Page>();
  readonly #ofGuest = new Map<NodeId, Set<Page>>();
  readonly #rows = new PacedQueue<Page>(RATES.rows, async (page) => await this.#tell(page, true));
  readonly #totals = new PacedQueue<Page>(RATES.totals, async (page) => await this.#tell(page, true));
  readonly #others = new PacedQueue<Page>(RATES.others, async (page) => await this.#tell(page, false));
  /** One event goes to all guests, so it is split only once. */
  #split: { readonly event: StandingsEvent; readonly byTeam: Map<NodeId, JudgedSubmission[]> } | undefined;

  get size(): number {
    return this.#pages.size;
  }

  /** Returns a listener that passes on to `listener` what a paged stream has of each event. */
  open(guest: NodeId, listener: Listener): Listener {
    const page = this.#add(guest, listener);
    return (event) => (event.type === "standings" ? this.#deliverStandings(page, event) : this.#deliver(page, event));
  }

  #deliver(page: Page, event: PageEvent): void {
    const { listener } = page;
    if (event.type === "hello") return listener({ ...event, isPaged: true });
    if (event.type === "changed") return this.#markStale(page, event.what);
    // The page applies these events to its replies, which then differ from what it has read.
    if (event.type === "submission") page.held.set("submissions", null);
    listener(event);
  }

  /** This runs for every page at every block. */
  #deliverStandings(page: Page, event: StandingsEvent): void {
    if (event.submissions.length === 0) return;
    if (this.#split?.event !== event)
      this.#split = { event, byTeam: Map.groupBy(event.submissions, ({ submitter }) => submitter) };

    const submissions = this.#split.byTeam.get(page.guest);
    if (submissions !== undefined) {
      page.held.set("standings", null);
      page.listener({ ...event, submissions });
    }
    if (!page.hasBoardReminder) this.#markStale(page, ["board-part"]);
  }

  /** Call this after each of a guest's requests. Without `read`, its pages are told of every change. */
  noteRead(guest: NodeId, name: string, request: unknown, read?: { reply: object; again: Reread }): void {
    const pages = this.#ofGuest.get(guest);
    if (pages === undefined || !WATCHED.has(name)) return;
    const { count, of } = (request ?? {}) as { readonly count?: unknown; readonly of?: unknown };
    // Everyone's standings take too long to compare.
    const known = name === "standings" && of === undefined ? undefined : read;
    // Two searches that find no one have the same reply, and each has to be repeated.
    const key = known === undefined ? "" : fingerprintOf(name, known.reply) + JSON.stringify(request);
    for (const page of pages) {
      forgetTold(page, name);
      if (name === "board-part" && count !== 0) page.showsRows = true;
      const held = page.held.has(name) ? page.held.get(name) : new Map<string, Reread>();
      const fits = held != null && held.size < HELD_MAX && key.length <= REQUEST_CHARACTERS_MAX;
      page.held.set(name, known !== undefined && fits ? held.set(key, known.again) : null);
    }
  }

  remove(listener: Listener): void {
    const page = this.#pages.get(listener);
    if (page === undefined) return;
    this.#pages.delete(listener);
    page.stale.clear();
    for (const timer of page.reminders.values()) clearTimeout(timer);
    const pages = this.#ofGuest.get(page.guest);
    pages?.delete(page);
    if (pages?.size === 0) this.#ofGuest.delete(page.guest);
  }

  #add(guest: NodeId, listener: Listener): Page {
    const page: Page = {
      guest,
      listener,
      stale: new Set(),
      held: new Map(),
      toldMs: new Map(),
      reminders: new Map(),
      hasBoardReminder: false,
      showsRows: false,
    };
    this.#pages.set(listener, page);
    this.#ofGuest.set(guest, (this.#ofGuest.get(guest) ?? new Set<Page>()).add(page));
    return page;
  }

  #markStale(page: Page, names: readonly Name[]): void {
    for (const name of names) {
      if (page.reminders.has(name)) continue;
      const toldMs = page.toldMs.get(name);
      const waitMs = toldMs === undefined ? 0 : toldMs + REMINDER_MS - monotonicTime();
      if (waitMs > 0) {
        this.#remindIn(waitMs, page, name);
        continue;
      }
      page.stale.add(name);
      if (name !== "board-part") this.#others.add(page);
      else (page.showsRows ? this.#rows : this.#totals).add(page);
    }
  }

  /** This change may be the last one, so the reminder cannot wait for another. */
  #remindIn(waitMs: number, page: Page, name: Name): void {
    const remind = (): void => {
      forgetTold(page, name);
      this.#markStale(page, [name]);
    };
    page.reminders.set(name, setTimeout(remind, waitMs).unref());
    if (name === "board-part") page.hasBoardReminder = true;
  }

  async #tell(page: Page, isScoreboard: boolean): Promise<number> {
    const what: Name[] = [];
    let cost = CHECK_COST;
    for (const name of [...page.stale].filter((each) => (each === "board-part") === isScoreboard)) {
      page.stale.delete(name);
      if (await isCurrent(page, name)) continue;
      what.push(name);
      // A page that has never read it will not read it now.
      if (page.held.delete(name) || !WATCHED.has(name)) cost = 1;
      if (WATCHED.has(name)) page.toldMs.set(name, monotonicTime());
      if (isScoreboard) page.showsRows = false;
    }
    if (what.length > 0) page.listener({ type: "changed", what });
    return cost;
  }
}

function forgetTold(page: Page, name: string): void {
  const { toldMs, reminders } = page;
  toldMs.delete(name);
  clearTimeout(reminders.get(name));
  reminders.delete(name);
  if (name === "board-part") page.hasBoardReminder = false;
}

async function isCurrent(page: Page, name: string): Promise<boolean> {
  const held = page.held.get(name);
  if (held == null) return false;
  for (const [key, again] of held) {
    const reply = await again().catch(logRoutine(DIKAST_ERRORS, "repeat a guest's read"));
    if (reply === undefined || !key.startsWith(fingerprintOf(name, reply))) return false;
  }
  return true;
}
