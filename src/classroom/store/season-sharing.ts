/**
 * Gives a round's standbys the results of the club's other rounds, through the desk. The organizer's main
 * machine writes them, and the others keep them in a file, from which `roundsOfClub` reads them without the desk.
 */
import { setImmediate } from "node:timers/promises";
import Mutex from "p-mutex";
import { setInterval } from "../../../system/clock/index.ts";
import { hashOfText, type NodeId } from "../../../protocol/model/index.ts";
import { writeIn } from "../../../system/files/index.ts";
import type { LwwMap, Section, ValueOf } from "../../node/desk/index.ts";
import type { SavedGrades } from "./book.ts";
import { readRegistry } from "./file.ts";
import type { ClassLink } from "./link.ts";
import { roundsOfClub } from "./rounds.ts";
import { packRound, SEASON_FILE } from "./shared-rounds.ts";

/** Nothing tells this round when another one's summary changes. Looking costs a `stat` for each. */
const LOOK_EVERY_MS = 10_000;
/** With its other fields, a part fits into one entry of the desk. */
const PART_CHARACTERS = 2_800;

export interface SharingOptions {
  readonly contest: string;
  readonly self: NodeId;
  readonly dataDirectory: string;
  readonly desk: LwwMap;
  readonly link: Pick<ClassLink, "club" | "root">;
  /** Whether this is the main machine, and there is another. */
  readonly shares: () => boolean;
  readonly onError: (error: unknown) => void;
}

export class SeasonSharing {
  readonly #options: SharingOptions;
  readonly #parts: Section<ValueOf<"season">>;
  readonly #lock = new Mutex();
  /** The summaries that this process has written to the desk, by contest. */
  readonly #shared = new Map<string, SavedGrades>();
  #keptRevision = 0;
  #isQueued = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(options: SharingOptions) {
    this.#options = options;
    this.#parts = options.desk.section("season");
  }

  start(): void {
    this.#timer = setInterval(() => this.#update(), LOOK_EVERY_MS).unref();
    this.#update();
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  onNotice({ type }: { readonly type: string }): void {
    const hasNewParts = type === "desk-changed" && this.#parts.revision !== this.#keptRevision;
    if (hasNewParts || type === "authority-passed") this.#update();
  }

  #update(): void {
    if (this.#isQueued) return;
    this.#isQueued = true;
    this.#lock
      .withLock(async () => {
        await setImmediate();
        this.#isQueued = false;
        if (this.#timer === undefined) return;
        // A standby that has become the main machine must not remove the rounds that only the desk has.
        await this.#keep();
        await this.#share();
      })
      .catch(this.#options.onError);
  }

  /** A round whose parts are still arriving stays as it was. */
  async #keep(): Promise<void> {
    const { self, dataDirectory } = this.#options;
    const { revision } = this.#parts;
    if (revision === this.#keptRevision) return;
    const before = SEASON_FILE.read(dataDirectory) ?? {};
    const rounds = Map.groupBy(this.#parts.all(), ([id]) => contestOf(id));
    const kept = [...rounds].flatMap(([contest, parts]) => {
      const isOwn = parts.every(([, { from }]) => from === self);
      const packed = (isOwn ? undefined : this.#joined(contest)) ?? before[contest];
      return packed === undefined ? [] : [[contest, packed] as const];
    });
    const isSame = kept.length === Object.keys(before).length && kept.every(([id, packed]) => before[id] === packed);
    if (!isSame)
      await writeIn(dataDirectory, async () => await SEASON_FILE.write(dataDirectory, Object.fromEntries(kept)));
    this.#keptRevision = revision;
  }

  #joined(contest: string): string | undefined {
    const { count = 0, digest } = this.#parts.get(`${contest}/0`) ?? {};
    const packed = Array.from({ length: count }, (_, index) => this.#parts.get(`${contest}/${index}`)?.text).join("");
    return digestOf(packed) === digest ? packed : undefined;
  }

  async #share(): Promise<void> {
    const { contest: own, self, desk, link, shares } = this.#options;
    const { club } = link;
    if (club === undefined || !shares()) return;
    const registry = readRegistry(link.root);
    const rounds = roundsOfClub(link.root, registry, club.id).filter(({ grades }) => grades.contest !== own);
    for (const { grades, isOver } of rounds) {
      if (!isOver || this.#shared.get(grades.contest) === grades) continue;
      await setImmediate();
      if (this.#timer === undefined) return;
      await this.#write(grades.contest, packRound(grades, registry, club.id));
      this.#shared.set(grades.contest, grades);
    }

    // Only the machine that has shared a round knows that it was deleted.
    const present = new Set(rounds.map(({ grades }) => grades.contest));
    const deleted = this.#parts.all().filter(([id, { from }]) => from === self && !present.has(contestOf(id)));
    for (const [id] of deleted) this.#shared.delete(contestOf(id));
    if (deleted.length > 0) await desk.commit(deleted.map(([id]) => this.#parts.change(id, undefined)));
  }

  async #write(contest: string, packed: string): Promise<void> {
    const { self: from, desk } = this.#options;
    if (this.#joined(contest) === packed) return;
    const [count, digest] = [Math.ceil(packed.length / PART_CHARACTERS), digestOf(packed)];
    const countBefore = this.#parts.get(`${contest}/0`)?.count ?? 0;
    const changes = Array.from({ length: Math.max(count, countBefore) }, (_, index) => {
      const text = packed.slice(index * PART_CHARACTERS, (index + 1) * PART_CHARACTERS);
      return this.#parts.change(`${contest}/${index}`, index < count ? { from, count, digest, text } : undefined);
    });
    await desk.commit(changes);
  }
}

function contestOf(part: string): string {
  return part.slice(0, part.indexOf("/"));
}

function digestOf(packed: string): string {
  return hashOfText(packed).slice(0, 16);
}
