/** A club's rounds, from the summaries beside their stores and from what the organizer's main machine has shared. */
import { statSync } from "node:fs";
import path from "node:path";
import { currentTime } from "../../../system/clock/index.ts";
import { contestsIn, scheduleIn, stageOf } from "../../node/config/index.ts";
import { GRADES_FILE, type SavedGrades } from "./book.ts";
import type { Registry } from "./records.ts";
import { SEASON_FILE, unpackRound } from "./shared-rounds.ts";

export interface ClubRound {
  /** It is the same object until the round's summary changes. */
  readonly grades: SavedGrades;
  readonly isOver: boolean;
  readonly isOnline: boolean;
  /** This machine has only the round's results, and cannot open it. */
  readonly isElsewhere?: true;
}

/** Oldest first. On a standby, this includes the rounds that it never served. */
export function roundsOfClub(root: string, registry: Registry, club: string): readonly ClubRound[] {
  const own = contestsIn(root)
    .filter(({ contest }) => registry.contests.get(contest) === club)
    .map((known) => ({ ...known, schedule: scheduleIn(known.directory) }))
    .sort((a, b) => orderOf(a.schedule) - orderOf(b.schedule));
  const rounds = new Map<string, ClubRound>();
  for (const { contest, directory, schedule, isRunning } of own) {
    const grades = readCached(directory, GRADES_FILE.name, () => GRADES_FILE.read(directory)?.grades);
    if (grades === undefined || schedule === undefined) continue;
    rounds.set(contest, { grades, isOver: stageOf(schedule, currentTime()) === "finished", isOnline: isRunning });
  }

  // Each round that was shared has the whole season of its time, so the latest one is enough.
  const latest = own.findLast(({ directory }) => stampOf(path.join(directory, SEASON_FILE.name)) !== undefined);
  for (const grades of latest === undefined ? [] : sharedIn(latest.directory)) {
    const here = rounds.get(grades.contest);
    // A standby may have been off when a round that it served ended, or was revealed.
    if (here !== undefined && (here.isOnline || (here.grades.logAt ?? 0) >= (grades.logAt ?? 0))) continue;
    rounds.set(grades.contest, { grades, isOver: true, isOnline: false, ...(!here && { isElsewhere: true }) });
  }
  return [...rounds.values()].sort((a, b) => orderOf(a.grades) - orderOf(b.grades));
}

function orderOf(round: { readonly startsAt: number | null } | undefined): number {
  return round?.startsAt ?? Number.MAX_SAFE_INTEGER;
}

function sharedIn(directory: string): readonly SavedGrades[] {
  const read = (): readonly SavedGrades[] => Object.values(SEASON_FILE.read(directory) ?? {}).map(unpackRound);
  const grades = readCached(directory, SEASON_FILE.name, read) ?? [];
  for (const each of grades) keptBy.set(each, grades);
  return grades;
}

/** Parsing a large club's summaries takes a second, so each is kept for as long as any caller holds on to it. */
const cache = new Map<string, { readonly stamp: string; readonly value: WeakRef<object> }>();
/** A caller holds the rounds, and through this the list that is cached. */
const keptBy = new WeakMap<SavedGrades, readonly SavedGrades[]>();

function readCached<T extends object>(directory: string, name: string, read: () => T | undefined): T | undefined {
  const file = path.join(directory, name);
  const [stamp, known] = [stampOf(file), cache.get(file)];
  const value = (known?.stamp === stamp ? (known?.value.deref() as T | undefined) : undefined) ?? read();
  if (value === undefined || stamp === undefined) cache.delete(file);
  else cache.set(file, { stamp, value: new WeakRef(value) });
  return value;
}

function stampOf(file: string): string | undefined {
  const stats = statSync(file, { bigint: true, throwIfNoEntry: false });
  return stats && `${stats.ino} ${stats.mtimeNs} ${stats.size}`;
}
