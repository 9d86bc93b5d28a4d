/** A forum's entries: one file for each contest, verified when it is posted and again when it is loaded. */
import { mkdir, readdir, readFile, rm } from "node:fs/promises";
import path from "node:path";
import Mutex from "p-mutex";
import { ifMissing, writeAtomic } from "../../../system/files/index.ts";
import {
  type Announcement,
  isAnnouncement,
  openAnnouncement,
  type OpenedEntry,
  openEntry,
  roundIdOf,
} from "../../node/directory/index.ts";
import { fastVerifier } from "../../node/identity/index.ts";
import { RateLimiter } from "../http/rate-limiter.ts";
import { httpError, tooManyRequests } from "../http/responses.ts";
import { type ForumRules, mayPost, readRules, versionOfRules } from "./rules.ts";
import { jsonIn } from "../../../protocol/model/decoding.ts";

/** A century of weekly contests. They are all held in memory. */
const ENTRIES_MAX = 5_000;
const STORED_BYTES_MAX = 64 * 1024 * 1024;
/** A post from the future would outrank every later one. */
const CLOCK_AHEAD_MS_MAX = 10 * 60_000;
const UPDATES_OF_CONTEST = { burst: 20, perSecond: 1 / 4 };
/** In an open forum keys cost nothing, so new contests are counted by address. */
const NEW_CONTESTS_OF_ADDRESS = { burst: 10, perSecond: 10 / 3_600 };

export type Posted = OpenedEntry | Announcement;
type Stored = Posted & { readonly bytes: number };
type OnDamaged = (file: string, reason: string) => void;

export class ForumStore {
  readonly #folder: string;
  readonly #onDamaged: OnDamaged;
  readonly #entries = new Map<string, Stored>();
  readonly #lock = new Mutex();
  readonly #updates = new RateLimiter(UPDATES_OF_CONTEST);
  readonly #newContests = new RateLimiter(NEW_CONTESTS_OF_ADDRESS);
  #rules: { readonly version: string; readonly value: ForumRules } | undefined;
  #posts = 0;

  private constructor(folder: string, onDamaged: OnDamaged) {
    this.#onDamaged = onDamaged;
    this.#folder = folder;
  }

  /** A file that cannot be verified is reported and left as it is. */
  static async load(folder: string, onDamaged: OnDamaged): Promise<ForumStore> {
    const store = new ForumStore(folder, onDamaged);
    const names = await readdir(path.join(folder, "entries")).catch(ifMissing<string[]>([]));
    for (const name of names.filter((each) => each.endsWith(".json"))) {
      const file = path.join(folder, "entries", name);
      const text = await readFile(file, "utf8");
      const opened = store.#open(jsonIn(text) ?? null);
      if (typeof opened === "string") onDamaged(file, opened);
      else store.#entries.set(summaryOf(opened).id, { ...opened, bytes: Buffer.byteLength(text) });
    }
    return store;
  }

  get rules(): ForumRules {
    const version = versionOfRules(this.#folder);
    if (this.#rules?.version !== version) this.#rules = { version, value: readRules(this.#folder, this.#onDamaged) };
    return this.#rules.value;
  }

  /** Differs whenever {@link listed} may. */
  get version(): string {
    return `${this.#posts} ${versionOfRules(this.#folder)}`;
  }

  /** The latest contest of each round. Its id as a round stays that of its announcement or its first contest. */
  listed(): readonly OpenedEntry[] {
    const removed = new Set(this.rules.removed);
    const entries = [...this.#entries.values()].filter((each) => "listed" in each);
    const rounds = Map.groupBy(entries, (each) => roundIdOf(each.creator, each.entry.contest, each.announcedAs));

    return [...rounds.values()].flatMap((versions) => {
      if (versions.some(({ entry }) => removed.has(entry.contest))) return [];
      const first = versions.find(({ announcedAs }) => announcedAs === undefined);
      const replacements = versions.filter((version) => version !== first);
      const latest = replacements.toSorted((a, b) => (summaryOf(a).at ?? 0) - (summaryOf(b).at ?? 0)).at(-1);
      if (latest === undefined) return versions;
      return first === undefined ? latest : { ...latest, announcedAs: first.entry.contest };
    });
  }

  /** The rounds that have not opened for registration, and are not past their planned end. */
  announced(nowMs: number): readonly Announcement[] {
    const all = [...this.#entries.values()];
    const gone = new Set([...this.rules.removed, ...all.map((each) => "listed" in each && each.announcedAs)]);
    return all
      .filter((each) => "nonce" in each)
      .filter(({ id, startsAt, durationMs }) => !gone.has(id) && (startsAt ?? Infinity) + durationMs > nowMs);
  }

  #open(posted: unknown): Posted | string {
    if (isAnnouncement(posted)) return openAnnouncement(fastVerifier, posted);
    const known = this.#entries.get(String((posted as { readonly contest?: unknown } | null)?.contest));
    return openEntry(fastVerifier, posted, known !== undefined && "listed" in known ? known.entry : undefined);
  }

  /** The entry is on the disk when this resolves. @throws ApiError */
  async post(posted: unknown, client: string, nowMs: number): Promise<Posted> {
    return await this.#lock.withLock(async () => {
      const opened = this.#open(posted);
      if (typeof opened === "string") throw httpError(400, opened);
      const { id: contest } = summaryOf(opened);
      const known = this.#entries.get(contest);
      this.#checkRights(opened.creator, contest);
      checkDate(opened, known, nowMs);
      const waitSeconds =
        known === undefined ? this.#newContests.take(client, nowMs) : this.#updates.take(contest, nowMs);
      if (waitSeconds > 0) throw tooManyRequests("there were too many posts in a short time", waitSeconds);
      const text = `${JSON.stringify(opened.entry)}\n`;
      const bytes = Buffer.byteLength(text);
      await this.#makeRoom(bytes - (known?.bytes ?? 0), known === undefined);
      await mkdir(path.dirname(this.#fileOf(contest)), { recursive: true });
      await writeAtomic(this.#fileOf(contest), text);
      this.#entries.set(contest, { ...opened, bytes });
      this.#posts += 1;
      return opened;
    });
  }

  #checkRights(creator: string, contest: string): void {
    const { rules } = this;
    if (rules.removed.includes(contest)) throw httpError(403, "its owner has removed this contest");
    if (!mayPost(rules, creator))
      throw httpError(
        403,
        `this organizer may not post here; the forum's owner can run: dikast forum allow FOLDER ${creator}`,
      );
  }

  /** Removed entries stay until their room is needed, so that the owner can undo a removal. */
  async #makeRoom(addedBytes: number, isNew: boolean): Promise<void> {
    const fits = (): boolean =>
      this.#entries.size + Number(isNew) <= ENTRIES_MAX &&
      [...this.#entries.values()].reduce((sum, { bytes }) => sum + bytes, addedBytes) <= STORED_BYTES_MAX;
    if (fits()) return;
    for (const contest of this.rules.removed)
      if (this.#entries.delete(contest)) await rm(this.#fileOf(contest), { force: true });
    if (!fits()) throw httpError(413, "it is full; its owner can remove old contests");
  }

  #fileOf(contest: string): string {
    return path.join(this.#folder, "entries", `${contest}.json`);
  }
}

export function summaryOf(posted: Posted): {
  readonly id: string;
  readonly name: string;
  readonly at: number | undefined;
} {
  if (!("listed" in posted)) return posted;
  const { contest: id, name, details } = posted.listed;
  return { id, name, at: details?.at };
}

/** Entries are public, so anyone could post an old one again, with the old start or a dead invite. */
function checkDate(opened: Posted, known: Posted | undefined, nowMs: number): void {
  const { at } = summaryOf(opened);
  if (at === undefined) throw httpError(400, "it has no date; post it with dikast 0.7.0 or later");
  if (at > nowMs + CLOCK_AHEAD_MS_MAX) throw httpError(400, "it is dated in the future; check this machine's clock");
  // A successor outranks the machine that it has replaced, whatever their clocks say.
  if (known === undefined || ("listed" in opened && "listed" in known && !opened.isInCharge(known.signer))) return;
  if (at <= (summaryOf(known).at ?? 0)) throw httpError(400, "it already has a later entry of this contest");
}
