/**
 * A club's standings as its contestants see them. They come from the summaries that its rounds keep.
 *
 * The `registry` has the data directory's people and clubs. A grade book has a row for each person and a column for
 * each round, and `best` is how many of a person's rounds count.
 */
import { monotonicTime } from "../../../system/clock/index.ts";
import type { Ratings, Season } from "../../api/views/index.ts";
import { contestsIn, timeIn } from "../../node/config/index.ts";
import type { ratingsOf as RatingsOf } from "../ratings/index.ts";
import { type GradeBook, hasResult } from "../rules/grades/index.ts";
import { bookOf, type SavedGrades } from "./book.ts";
import { readRegistry } from "./file.ts";
import { type ClassRecord, isMember, isPerson, personBehind, type Registry } from "./records.ts";
import { type ClubRound, roundsOfClub } from "./rounds.ts";
import { createMemberFinder } from "./team-members.ts";

/** A reply has the leaders and the viewer's own row. */
const ROWS_MAX = 100;
/** Each of these rows has a curve, and members' pages ask again every few seconds. */
const RATED_ROWS_MAX = { member: 20, coach: 200 };
/** The whole club asks at the end of a round. */
const READ_EVERY_MS = 3_000;

/** What was read from the disk at `readMs`. */
interface Reading {
  readonly readMs: number;
  readonly now: number;
  readonly registry: Registry;
  /** The standings are computed again only if one of these has changed. */
  readonly inputs: readonly unknown[];
  /** Oldest first. */
  readonly rounds: readonly ClubRound[];
  /** The grade books that have been computed from it, by the number of rounds that they cover. */
  readonly books: Map<number, GradeBook>;
  readonly ratings: Map<number, ReturnType<typeof withRatings>>;
}

export class SeasonReader {
  readonly #root: string;
  readonly #contest: string;
  #latest: Reading | undefined;

  /** `root` is the data directory, and `contest` is the round in which the standings are shown. */
  constructor(root: string, contest: string) {
    this.#root = root;
    this.#contest = contest;
  }

  /** Whether this key belongs to a current member. `person` is what the round says about the team. */
  isMember(club: ClassRecord, team: string, person?: string): boolean {
    const viewer = personBehind(this.#read(club).registry, team, person);
    return isPerson(viewer) && isMember(viewer, club.id);
  }

  /** A round's code opens only that round, so someone who is not a member learns nothing about later ones. */
  async seenBy(club: ClassRecord, team: string, person?: string): Promise<Season> {
    const { ratingsOf, ratingsView } = await import("../ratings/index.ts");
    const { registry, rounds: allRounds, books, ratings, now } = this.#read(club);
    const thisRoundIndex = allRounds.findIndex(({ grades }) => grades.contest === this.#contest);
    const rounds = this.isMember(club, team, person) ? allRounds : allRounds.slice(0, thisRoundIndex + 1);
    const book = books.get(rounds.length) ?? bookOf(registry, [club], rounds.flatMap(publicGrades), club.best, now);
    books.set(rounds.length, book);
    const rated = ratings.get(rounds.length) ?? withRatings(ratingsOf, registry, club, rounds);
    ratings.set(rounds.length, rated);

    const viewer = personBehind(registry, team, person);
    const [viewerId, teamMembers] = [viewer?.id ?? team, isPerson(viewer) ? viewer.members : []];
    // Only those who have taken part in a round are ranked.
    const ranked = book.rows.filter(({ cells }) => cells.some(Boolean));
    const current = rounds.find(({ isOver, isOnline }) => !isOver && isOnline)?.grades;
    const elsewhere = new Set(rounds.flatMap(({ grades, isElsewhere }) => (isElsewhere ? grades.contest : [])));
    return {
      club: club.name,
      best: club.best,
      hasPoints: book.hasPoints,
      rounds: book.contests.map(({ contest, name }) => ({
        contest,
        name,
        ...(elsewhere.has(contest) && { isElsewhere: true as const }),
      })),
      // These are over, but their scoreboards are still frozen.
      hiddenRounds: rounds.flatMap(({ grades, isOver }) => (isOver && grades.publicTeams == null ? grades.name : [])),
      count: ranked.length,
      rows: ranked
        .filter(({ id }, index) => index < ROWS_MAX || id === viewerId)
        .map(({ id, name, rank, total, penalty, cells }) => ({
          name,
          rank,
          total: total ?? 0,
          penalty,
          isOwn: id === viewerId,
          points: cells.map((cell) =>
            cell !== null && hasResult(cell) && !cell.flags.includes("missing") ? cell.points : null,
          ),
        })),
      ratings: ratingsView(rated.members, rated.rounds, {
        rowsMax: RATED_ROWS_MAX.member,
        own: [viewerId, ...rated.membersOf({ team, person, name: "", members: teamMembers }).map(({ id }) => id)],
      }),
      current: current === undefined ? null : { contest: current.contest, name: current.name },
    };
  }

  #read(club: ClassRecord): Reading {
    if (this.#latest !== undefined && monotonicTime() - this.#latest.readMs < READ_EVERY_MS) return this.#latest;

    const registry = readRegistry(this.#root);
    const rounds = roundsOfClub(this.#root, registry, club.id);
    const now = timeIn(contestsIn(this.#root));
    const counted = rounds.flatMap(({ grades }) => (grades.publicTeams == null ? [] : [grades]));
    const inputs = [registry, registry.people.revision, registry.teams.revision, club.best, rounds.length, ...counted];
    const last = this.#latest;
    const isSame = last?.inputs.length === inputs.length && inputs.every((each, index) => each === last.inputs[index]);
    const { books = new Map(), ratings = new Map() } = isSame ? last : {};
    this.#latest = { readMs: monotonicTime(), now, registry, inputs, rounds, books, ratings };
    return this.#latest;
  }
}

/** For the coach. With `isWhole`, every member is listed. */
export async function clubRatings(root: string, club: ClassRecord, search: string, isWhole: boolean): Promise<Ratings> {
  const { ratingsOf, ratingsView } = await import("../ratings/index.ts");
  const registry = readRegistry(root);
  const { members, rounds } = withRatings(ratingsOf, registry, club, roundsOfClub(root, registry, club.id));
  return ratingsView(members, rounds, { rowsMax: isWhole ? Infinity : RATED_ROWS_MAX.coach, search });
}

function withRatings(rate: typeof RatingsOf, registry: Registry, club: ClassRecord, all: readonly ClubRound[]) {
  const [rounds, membersOf] = [all.flatMap(publicGrades), createMemberFinder(registry, club.id)];
  return { rounds, membersOf, members: rate(club.id, rounds, membersOf) };
}

/** Only what the round's own scoreboard shows to everyone. */
function publicGrades({ grades }: ClubRound): readonly SavedGrades[] {
  if (grades.publicTeams == null) return [];
  const shown = new Set(grades.publicTeams);
  return [{ ...grades, teams: grades.teams.filter(({ team }) => shown.has(team)) }];
}
