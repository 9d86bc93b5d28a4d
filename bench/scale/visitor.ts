/** A guest who runs the real client from a loopback address of her own, and reads what her page would read. */
import type { SubmissionView } from "../../sessions/index.ts";
import type { PageEvent } from "../../src/api/operations/index.ts";
import { type Guest, openGuest } from "../../src/guest-client/index.ts";
import { Browser } from "../crowd/guests/browser.ts";
import { type Attempt, nameOf, randomAttempt } from "./contest.ts";

const NO_FILTER = { search: "", category: "", organization: "", favourites: null };
const PLAIN_READS = ["status", "problems", "node", "classroom", "clarifications", "life", "rules"];
const RECONNECT_MS = 1000;

/** `events` is the stream alone. */
export type View = "events" | "problems" | "scoreboard";

/** Above those of any generated guest. */
let nextIndex = 1_000_000;

export class Visitor {
  /** What has failed in the background, at any visitor. */
  static readonly errors = new Set<string>();
  static readonly #all = new Set<Visitor>();
  readonly guest: Guest;
  readonly name: string;
  readonly #browser: Browser;
  readonly #reads = new Map<string, { readonly request: object; state: "idle" | "reading" | "stale" }>();
  readonly #verdicts = new Map<string, PromiseWithResolvers<void>>();
  #stopListening: (() => void) | undefined;
  #isClosed = false;

  private constructor(guest: Guest, name: string, browser: Browser) {
    this.guest = guest;
    this.name = name;
    this.#browser = browser;
    Visitor.#all.add(this);
  }

  static closeAll(): void {
    for (const visitor of Visitor.#all) visitor.close();
  }

  static async arrive(origin: string): Promise<Visitor> {
    const index = (nextIndex += 1);
    const browser = new Browser(origin, `127.1.${(index >> 7) & 255}.${1 + (index & 127)}`);
    const items = new Map<string, string>();
    const storage = {
      getItem: (key: string) => items.get(key) ?? null,
      setItem: (key: string, text: string) => void items.set(key, text),
      removeItem: (key: string) => void items.delete(key),
      names: () => [...items.keys()],
    };
    const guest = await openGuest({ address: browser.address, storage, checks: false, isPaged: true });
    return new Visitor(guest, nameOf(index), browser);
  }

  static async register(origin: string): Promise<Visitor> {
    const visitor = await Visitor.arrive(origin);
    await visitor.guest.register(visitor.name, null);
    await visitor.guest.makeLogin();
    return visitor;
  }

  async open(view: View): Promise<this> {
    const of = this.guest.id;
    const everywhere = {
      ...Object.fromEntries(PLAIN_READS.map((name) => [name, {}])),
      submissions: { of, countMax: 1000 },
      standings: { packed: true, of },
    };
    const requests: Record<string, object> = {
      events: {},
      problems: everywhere,
      scoreboard: { ...everywhere, "board-filters": {}, "board-part": { from: 0, count: 40, filter: NO_FILTER } },
    }[view];
    for (const [name, request] of Object.entries(requests)) this.#reads.set(name, { request, state: "idle" });

    await new Promise<void>((resolve) => this.#listen(resolve));
    await Promise.all([...this.#reads.keys()].map(async (name) => await this.#read(name)));
    return this;
  }

  /** Resolves with the submission's id when its verdict has come. */
  async submit({ problem, source }: Attempt = randomAttempt()): Promise<string> {
    const program = { problem, language: "python3", filename: "main.py", source: btoa(source) } as const;
    const { submission } = await this.guest.ask("submit", program, () => {});
    await this.#verdictOf(submission).promise;
    return submission;
  }

  /** Closes the page as a browser does. The connections stay for the last report. */
  leave(): void {
    this.#isClosed = true;
    this.#stopListening?.();
    this.guest.statements.forget();
    this.guest.leave();
  }

  close(): void {
    this.#isClosed = true;
    this.#stopListening?.();
    this.#browser.close();
    Visitor.#all.delete(this);
  }

  #listen(onHello: () => void): void {
    if (this.#isClosed) return;
    const onEvent = (event: PageEvent): void => {
      if (event.type === "hello") onHello();
      if (event.type === "changed") for (const name of event.what) void this.#read(name);
      if (event.type === "submission") this.#note(event.submission);
    };
    const onLost = (): void => {
      if (this.#isClosed) return;
      Visitor.errors.add("an event stream was lost");
      setTimeout(() => this.#listen(() => void this.#readMissedVerdicts()), RECONNECT_MS);
    };
    this.#stopListening = this.guest.listen(onEvent, onLost);
  }

  async #readMissedVerdicts(): Promise<void> {
    const { submissions } = await this.guest.ask("submissions", { of: this.guest.id }, () => {});
    for (const submission of submissions) this.#note(submission);
  }

  #note({ submission, verdict }: SubmissionView): void {
    if (verdict !== null) this.#verdictOf(submission).resolve();
  }

  /** An event can overtake the reply that names the submission. */
  #verdictOf(submission: string): PromiseWithResolvers<void> {
    const verdict = this.#verdicts.get(submission) ?? Promise.withResolvers<void>();
    this.#verdicts.set(submission, verdict);
    return verdict;
  }

  async #read(name: string): Promise<void> {
    const read = this.#reads.get(name);
    if (read === undefined || this.#isClosed) return;
    if (read.state !== "idle") return void (read.state = "stale");
    read.state = "reading";
    await this.guest
      .ask(name as "status", read.request, () => {})
      .catch((error: unknown) => this.#isClosed || Visitor.errors.add(`${name}: ${String(error)}`));

    const isStale = (read.state as string) === "stale";
    read.state = "idle";
    if (isStale) await this.#read(name);
  }
}

/** Calls `work` with each index below `count`, `width` at a time. */
export async function inParallel(
  count: number,
  width: number,
  work: (index: number) => Promise<unknown>,
): Promise<void> {
  let next = 0;
  const worker = async (): Promise<void> => {
    while (next < count) await work(next++);
  };
  await Promise.all(Array.from({ length: width }, worker));
}
