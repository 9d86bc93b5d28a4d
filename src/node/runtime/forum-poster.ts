/**
 * Keeps the contest's entry in a forum current. The forum's address is in the desk, so whichever machine is in charge
 * keeps posting after a transfer or a recovery.
 */
import Mutex from "p-mutex";
import { currentTime, setInterval, timeoutSignal } from "../../../system/clock/index.ts";
import { type Board, formatPenalty, sectionsOf } from "../../../protocol/contest/index.ts";
import { formatPoints } from "../../../protocol/model/format.ts";
import { type ContestId, type Hash, inviteProtocolOf, type Signer } from "../../../protocol/model/index.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import { boardOf } from "../../../sessions/index.ts";
import { formatInvite, type Invite, membershipIn, rootOf } from "../config/index.ts";
import type { Change, LwwMap } from "../desk/index.ts";
import {
  DESCRIPTION_CHARACTERS_MAX,
  type Details,
  type Posting,
  RESULT_ROWS_MAX,
  WEB_ADDRESS,
} from "../directory/details.ts";
import { type DirectoryEntry, type EntrySource, signEntry } from "../directory/entry.ts";
import { fastVerifier } from "../identity/index.ts";
import type { OrganizedContest } from "../organizer/index.ts";
import { ANNOUNCED_FILE, nonceOfOpening, signOpening } from "../directory/announcement.ts";
import { contestPath } from "../../../protocol/model/contest-path.ts";

const NAMES = ["url", "description", "organizer"] as const;
const CHECK_MS = 1_000;
/** A rush of registrations is posted in steps, well within a forum's rate limit. */
const COUNT_EVERY_MS = 10_000;
const RETRY_MS_MAX = 60_000;
/** Brings the entry back to a forum that has lost it. */
const REFRESH_MS = 3_600_000;
const POST_TIMEOUT_MS = 15_000;
const LAST_POST_TIMEOUT_MS = 2_000;
/** A forum that restarts is no reason for a warning. */
const FAILURES_UNREPORTED = 3;

export interface ForumStatus extends Posting {
  /** When this machine's latest post was accepted. */
  readonly postedAt: number | null;
  /** Why the forum's entry is out of date. */
  readonly fault: string | null;
}

export interface ForumChanged {
  readonly type: "forum-changed";
  readonly url: string;
  readonly fault: string | null;
}

export interface ForumPosterOptions {
  readonly machine: NodeMachine;
  readonly signer: Signer;
  readonly desk: LwwMap;
  readonly dataDirectory: string;
  /** Undefined unless this machine is in charge. */
  readonly organized: () => OrganizedContest | undefined;
  readonly sages: () => Invite["sages"];
  readonly registered: () => number;
  readonly emit: (notice: ForumChanged) => void;
}

export class ForumPoster {
  readonly #options: ForumPosterOptions;
  readonly #lock = new Mutex();
  #stopping = new AbortController();
  #timer: NodeJS.Timeout | undefined;
  #posted: { readonly content: string; readonly registered: number; readonly atMs: number } | undefined;
  #failed: { readonly reason: string; readonly count: number; readonly retryAtMs: number } | undefined;
  #signedAt = 0;
  #openItems = 0;
  #adoption: Promise<void> | undefined;

  constructor(options: ForumPosterOptions) {
    this.#options = options;
  }

  start(): void {
    const check = async (): Promise<void> => {
      await this.adoptAnnouncement();
      if (!this.#lock.isLocked && this.#isDue()) await this.#post(POST_TIMEOUT_MS);
    };
    this.#timer = setInterval(() => void check(), CHECK_MS).unref();
  }

  /** A contest whose folder was announced takes that entry's place. Never rejects; the next start tries again. */
  async adoptAnnouncement(): Promise<void> {
    if (this.#adoption !== undefined) return await this.#adoption;
    const { dataDirectory, desk, signer, organized, emit } = this.#options;
    const contest = organized()?.contest;
    // The membership is saved a moment after the node has started.
    const membership = contest && membershipIn(dataDirectory);
    if (contest === undefined || membership === undefined) return;
    const adopt = async (): Promise<void> => {
      const source = membership.source ?? "";
      const { [source]: announced, ...others } = ANNOUNCED_FILE.read(rootOf(dataDirectory)) ?? {};
      if (announced === undefined) return;
      const opening = desk.setting("forum-opening").change(signOpening(signer, contest, announced.nonce as Hash));
      await desk.commit([...this.#changesFor(announced), opening]);
      await ANNOUNCED_FILE.write(rootOf(dataDirectory), others);
      await this.#post(POST_TIMEOUT_MS);
      if (this.#posted !== undefined) emit({ type: "forum-changed", url: announced.url, fault: null });
    };
    this.#adoption = adopt().catch((error: Error) => emit({ type: "forum-changed", url: "", fault: error.message }));
    await this.#adoption;
  }

  /** An organizer often stops the sage right after finalizing, so the last change is posted first. */
  async stop(): Promise<void> {
    if (this.#timer === undefined) return;
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#stopping.abort();
    await this.#adoption;
    await this.#lock.withLock(() => (this.#stopping = new AbortController()));
    if (this.#isDue(true)) await this.#post(LAST_POST_TIMEOUT_MS);
  }

  status(): ForumStatus {
    const valueOf = (name: keyof Posting): string => this.#options.desk.section("forum").get(name) ?? "";
    return {
      url: valueOf("url"),
      description: valueOf("description"),
      organizer: valueOf("organizer"),
      postedAt: this.#posted?.atMs ?? null,
      fault: this.#failed?.reason ?? null,
    };
  }

  /** Stores what is given, and posts at once. A post that fails is repeated, and the status says why it failed. */
  async change(posting: Posting): Promise<ForumStatus> {
    await this.#options.desk.commit(this.#changesFor(posting));
    await this.#lock.withLock(() => ([this.#posted, this.#failed] = [undefined, undefined]));
    await this.#post(POST_TIMEOUT_MS);
    return this.status();
  }

  #changesFor(posting: Posting): readonly Change[] {
    const forum = this.#options.desk.section("forum");
    return NAMES.filter((name) => (forum.get(name) ?? "") !== posting[name]).map((name) =>
      forum.change(name, posting[name]),
    );
  }

  /** Lets the contest that replaces this one take its place in the forum. */
  openingFor(successor: ContestId, creator: Signer): readonly Change[] {
    if (this.status().url === "") return [];
    const { desk, machine } = this.#options;
    const opening = desk.setting("forum-opening");
    const nonce = nonceOfOpening(opening.get()) ?? (machine.participant.contest as string as Hash);
    return [opening.change(signOpening(creator, successor, nonce))];
  }

  /** Open items do not keep the results from being posted, but the entry says that they may change. */
  noteOpenItems(count: number): void {
    this.#openItems = count;
  }

  /** The contest's entry as of now, or the reason why this machine cannot sign one. */
  entry(): DirectoryEntry | string {
    const source = this.#source();
    if (source === undefined) return "it is not in charge of the contest";
    this.#signedAt = Math.max(this.#signedAt + 1, currentTime());
    const details = { ...source.details, at: this.#signedAt };
    return signEntry(this.#options.signer, fastVerifier, { ...source, details });
  }

  #isDue(isLast = false): boolean {
    if (this.status().url === "") return false;
    const source = this.#source();
    const nowMs = currentTime();
    if (source === undefined || (!isLast && nowMs < (this.#failed?.retryAtMs ?? 0))) return false;
    if (this.#posted?.content !== this.#contentOf(source)) return true;
    if (this.#posted.registered === source.details.registered) return nowMs - this.#posted.atMs >= REFRESH_MS;
    return isLast || nowMs - this.#posted.atMs >= COUNT_EVERY_MS;
  }

  #contentOf({ invite, startsAt, details, authorities = [] }: Source): string {
    return JSON.stringify([this.status().url, invite, startsAt, { ...details, registered: 0 }, authorities.length]);
  }

  async #post(timeoutMs: number): Promise<void> {
    await this.#lock.withLock(async () => {
      const [{ url }, source] = [this.status(), this.#source()];
      if (url === "" || source === undefined) return;
      const content = this.#contentOf(source);
      const failures = this.#failed?.count ?? 0;
      const { signal: stopping } = this.#stopping;
      try {
        const entry = this.entry();
        if (typeof entry === "string") throw new Error(`this machine cannot sign the entry: ${entry}`);
        const { postEntry } = await import("../directory/source.ts");
        await postEntry(url, entry, AbortSignal.any([stopping, timeoutSignal(timeoutMs)]));
        this.#posted = { content, registered: source.details.registered, atMs: currentTime() };
        this.#failed = undefined;
        if (failures > FAILURES_UNREPORTED) this.#options.emit({ type: "forum-changed", url, fault: null });
      } catch (error) {
        if (stopping.aborted) return;
        const reason = (error as Error).message;
        const retryAtMs = currentTime() + Math.min(RETRY_MS_MAX, CHECK_MS * 2 ** failures);
        this.#failed = { reason, count: failures + 1, retryAtMs };
        if (failures === FAILURES_UNREPORTED) this.#options.emit({ type: "forum-changed", url, fault: reason });
      }
    });
  }

  #source(): Source | undefined {
    const { machine, sages, registered } = this.#options;
    const organized = this.#options.organized();
    if (organized === undefined) return undefined;
    const { contest, manifest, token } = organized;
    const { startsAt, endsAt, durationMs, final, frozen } = machine.status();
    const { description, organizer } = this.status();
    const [page] = machine.participant.guests.pages;
    const fragment = token === null ? "" : `#token=${encodeURIComponent(token)}`;
    // Rounds share the address, so the link names its own.
    const guestsUrl = page && `${page}${contestPath(contest)}/${fragment}`;
    const board = final && !frozen ? boardOf(machine.participant) : null;
    return {
      manifest,
      invite: formatInvite({ contest, sages: sages(), token, protocol: inviteProtocolOf(manifest) }),
      startsAt,
      opening: this.#options.desk.setting("forum-opening").get(),
      authorities: machine.seats()?.chain ?? [],
      details: {
        description: board !== null && this.#openItems > 0 ? withOpenNote(description) : description,
        organizer,
        durationMs: startsAt === null || endsAt === null ? (durationMs ?? 0) : Math.max(0, endsAt - startsAt),
        registered: board?.rows.length ?? registered(),
        guestsUrl: guestsUrl !== undefined && WEB_ADDRESS.test(guestsUrl) ? guestsUrl : null,
        results: board && resultsOf(board),
      },
    };
  }
}

type Source = Omit<EntrySource, "details"> & { readonly details: Omit<Details, "at"> };

/** It goes into the description, because a forum of an earlier release refuses an entry with a new field. */
function withOpenNote(description: string): string {
  const note = "\n\nThese results may still be revised: the organizer has open items to decide.";
  return (description.slice(0, DESCRIPTION_CHARACTERS_MAX - note.length).toWellFormed() + note).trim();
}

/** The divisions share the rows, so that a large one does not push the others' winners out. */
export function resultsOf({ rules, rows, scorePrecision }: Board): Details["results"] {
  const sections = sectionsOf(rows);
  const fits = rows.length + sections.length <= RESULT_ROWS_MAX;
  const share = fits ? RESULT_ROWS_MAX : Math.max(2, Math.floor(RESULT_ROWS_MAX / sections.length));
  const lines = sections.flatMap(({ heading, rows: own }) => {
    const teams = own.map((row) => ({
      rank: row.rank,
      name: row.displayName,
      score:
        rules === "icpc"
          ? `${row.solved} solved, penalty ${formatPenalty(row)}`
          : formatPoints(row.pointsMicros, "en", scorePrecision),
    }));
    return (heading === null ? teams : [{ rank: 0, name: heading, score: "" }, ...teams]).slice(0, share);
  });
  return { teams: rows.length, rows: lines.slice(0, RESULT_ROWS_MAX) };
}
