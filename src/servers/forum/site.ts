/** A forum's files at one moment. The server sends them, and `dikast forum site` writes them to a folder. */
import {
  type Announcement,
  directoryText,
  FORUM_FILE,
  type OpenedEntry,
  type Stage,
} from "../../node/directory/index.ts";
import { SCRIPT, STYLE } from "./assets.ts";
import { calendarText } from "./calendar.ts";
import { CALENDAR_FILE, pageHtml, pageName } from "./page.ts";
import { announcedRound, openRound } from "./rounds.ts";

/** A page costs the same however many contests there are. */
const CONTESTS_OF_PAGE = 20;
const STAGES: readonly Stage[] = ["running", "upcoming", "past"];

export interface ForumFile {
  readonly type: string;
  readonly body: Buffer;
}

export class ForumSite {
  /** The next start or end, which moves a contest to another section. */
  readonly validUntilMs: number;
  readonly #writers = new Map<string, () => ForumFile>();
  readonly #written = new Map<string, ForumFile>();

  constructor(title: string, entries: readonly OpenedEntry[], nowMs: number, announced: readonly Announcement[] = []) {
    const rounds = [
      ...entries.map((each) => ({ ...openRound(each, nowMs), entry: each.entry })),
      ...announced.map((each) => ({ ...announcedRound(each), entry: undefined })),
    ];
    const dated = rounds.map((each) => ({
      ...each,
      startsAt: each.start === null ? Number.MAX_SAFE_INTEGER : Date.parse(each.start),
    }));
    const sorted = dated.sort(
      (a, b) =>
        STAGES.indexOf(a.stage) - STAGES.indexOf(b.stage) ||
        (a.stage === "past" ? b.startsAt - a.startsAt : a.startsAt - b.startsAt) ||
        a.id.localeCompare(b.id),
    );
    const changes = sorted.flatMap(({ startsAt, durationMs }) => [startsAt, startsAt + durationMs]);
    this.validUntilMs = Math.min(...changes.filter((at) => at > nowMs));
    const pages = Math.max(1, Math.ceil(sorted.length / CONTESTS_OF_PAGE));
    for (let page = 1; page <= pages; page += 1) {
      const contests = sorted.slice((page - 1) * CONTESTS_OF_PAGE, page * CONTESTS_OF_PAGE);
      this.#add(pageName(page), "text/html", () => pageHtml({ title, contests, page, pages }));
    }
    this.#add(FORUM_FILE, "application/json", () =>
      directoryText(
        sorted.flatMap(({ entry }) => entry ?? []),
        announced,
      ),
    );
    this.#add(CALENDAR_FILE, "text/calendar", () => calendarText(title, sorted));
    this.#add("forum.css", "text/css", () => STYLE);
    this.#add("forum.js", "text/javascript", () => SCRIPT);
  }

  names(): readonly string[] {
    return [...this.#writers.keys()];
  }

  file(name: string): ForumFile | undefined {
    const file = this.#written.get(name) ?? this.#writers.get(name)?.();
    if (file !== undefined) this.#written.set(name, file);
    return file;
  }

  #add(name: string, type: string, text: () => string): void {
    this.#writers.set(name, () => ({ type: `${type}; charset=utf-8`, body: Buffer.from(text()) }));
  }
}
