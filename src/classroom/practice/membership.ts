/** What a member's own machine keeps about one club: the problems, and her practice until the organizer has it. */
import { readdirSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import path from "node:path";
import * as v from "valibot";
import { attempt, ifMissing, stateFile } from "../../../system/files/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { ApiError } from "../../api/client/index.ts";
import type { PracticeAttempt } from "../../api/views/index.ts";
import { contestsIn } from "../../node/config/index.ts";
import {
  type LocalJudge,
  type LocalSubmission,
  LocalSubmissions,
  SavedSubmissions,
  UPSOLVING_FOLDER,
} from "../../node/practice/index.ts";
import { bestOf, type Catalog, type CatalogProblem, catalogSchema, outcomeOf, stateOf } from "./catalog.ts";
import { Shelf, type ShelvedProblem } from "./shelf.ts";
import { PRACTICE_DATA } from "./work-store.ts";
import { PLAIN_ID, roundOf, roundProblem, type Work } from "./work.ts";

/** The catalogs of an organizer's laptop and her standbys. */
const CATALOGS_MAX = 4;
const MACHINES_MAX = 100;

const saved = v.object({
  /** The machines that have proved to be the organizer's. */
  machines: v.array(v.string()),
  /** The newest of each machine, the latest contact first. A standby may lack the bank, and so offer less. */
  catalogs: v.array(v.object({ from: v.string(), catalog: catalogSchema })),
});
const FILE = stateFile("club.json", saved, { hasSpare: false });

interface OwnSubmission extends Omit<LocalSubmission, "problem"> {
  /** As the organizer's machine knows it. */
  readonly problem: string;
  readonly folder: SavedSubmissions;
}

function clubsFolder(root: string): string {
  return path.join(root, PRACTICE_DATA, "clubs");
}

/** The ids of the clubs that have told this machine that its owner is a member. */
export function membershipsIn(root: string): readonly string[] {
  return attempt(() => readdirSync(clubsFolder(root)), ifMissing<string[]>([])).filter((name) => PLAIN_ID.test(name));
}

export class Membership {
  readonly club: string;
  readonly shelf: Shelf;
  readonly #root: string;
  readonly #directory: string;
  readonly #folders = new Map<string, SavedSubmissions>();
  #saved: v.InferOutput<typeof saved>;

  constructor(root: string, club: string) {
    this.club = club;
    this.shelf = new Shelf(root, `club-${club}`);
    this.#root = root;
    this.#directory = path.join(clubsFolder(root), club);
    this.#saved = FILE.read(this.#directory) ?? { machines: [], catalogs: [] };
  }

  hasRound(contest: string): boolean {
    return this.#saved.catalogs.some(({ catalog }) => catalog.rounds.includes(contest));
  }

  /** What the organizer's machines offer, without the practice that they have not judged yet. */
  get offered(): Catalog {
    const catalogs = this.#saved.catalogs.map(({ catalog }) => catalog);
    const problems = Map.groupBy(
      catalogs.flatMap((catalog) => catalog.problems),
      ({ id }) => id,
    );
    return {
      club: catalogs[0]?.club ?? { id: this.club, name: "" },
      rounds: [...new Set(catalogs.flatMap(({ rounds }) => rounds))],
      problems: [...problems.values()].flatMap(([newest]) => newest ?? []),
      verdicts: catalogs.toReversed().flatMap(({ verdicts }) => verdicts),
    };
  }

  /**
   * `proven` are the machine that sent it, and the one that signed the round. Returns false if neither is known from an
   * earlier contact, because the organizer of any other contest could claim to speak for this club.
   */
  async accept(catalog: Catalog, proven: readonly [sender: NodeId, organizer: NodeId]): Promise<boolean> {
    const { machines, catalogs } = this.#saved;
    if (machines.length > 0 && !proven.some((id) => machines.includes(id))) return false;
    const [from] = proven;
    this.#saved = {
      machines: [...new Set([...machines, ...proven])].slice(0, MACHINES_MAX),
      catalogs: [{ from, catalog }, ...catalogs.filter((each) => each.from !== from)].slice(0, CATALOGS_MAX),
    };
    await mkdir(this.#directory, { recursive: true, mode: 0o700 });
    await FILE.write(this.#directory, this.#saved);
    return true;
  }

  /** Judges on this machine, with the problems that it has downloaded. */
  createQueue(self: NodeId, sandbox: LocalJudge["sandbox"]): LocalSubmissions {
    const use = async (id: string): Promise<ShelvedProblem> => await Promise.resolve(this.open(id));
    return new LocalSubmissions(path.join(this.#directory, UPSOLVING_FOLDER), self, { sandbox, use });
  }

  /** @throws ApiError if it has not been downloaded */
  open(id: string): ShelvedProblem {
    const shelved = this.shelf.open(id);
    if (shelved !== undefined) return shelved;
    const problem = this.offered.problems.find((each) => each.id === id);
    if (problem === undefined)
      throw new ApiError("DIKAST_UNKNOWN_PROBLEM", "the club has no such problem for practice");
    throw new ApiError(
      "DIKAST_PROBLEM_SEALED",
      problem.version === null
        ? `the organizer has not given out the tests of "${problem.name}", so this machine cannot judge it`
        : `"${problem.name}" is not on this machine yet; it comes when dikast is connected to the organizer's`,
    );
  }

  /** Her practice here and in the club's rounds, oldest first. */
  async submissions(): Promise<readonly OwnSubmission[]> {
    const { machines } = this.#saved;
    // A machine gets only the upsolving of rounds that it has hosted, whatever it says about others.
    const rounds = contestsIn(this.#root).filter(
      ({ contest, sages }) => this.hasRound(contest) && sages.some(({ id }) => machines.includes(id)),
    );
    const all: OwnSubmission[] = [];
    for (const { contest, directory } of [{ contest: undefined, directory: this.#directory }, ...rounds]) {
      const folder = this.#folders.get(directory) ?? new SavedSubmissions(path.join(directory, UPSOLVING_FOLDER));
      this.#folders.set(directory, folder);
      for (const each of await folder.sendable())
        all.push({
          ...each,
          folder,
          problem: contest === undefined ? each.problem : roundProblem(contest, each.problem),
        });
    }
    return all.sort((a, b) => a.at - b.at);
  }

  async workOf({ id, problem, language, at, folder }: OwnSubmission): Promise<Work> {
    return { id, club: this.club, problem, language, at, files: await folder.files(id) };
  }

  /** The offered problems with her submissions, oldest first. The organizer's verdict replaces this machine's. */
  async problems(): Promise<readonly (CatalogProblem & { readonly attempts: readonly PracticeAttempt[] })[]> {
    const { problems, verdicts } = this.offered;
    const confirmed = new Map(verdicts.map(([id, verdict, isSolved]) => [id, { verdict, isSolved }]));
    const bankIds = new Map(problems.flatMap(({ id, uses }) => uses.map((use) => [use, id])));
    const own = Map.groupBy(await this.submissions(), ({ problem }) =>
      roundOf(problem) === undefined ? problem : bankIds.get(problem),
    );
    return problems.map((problem) => {
      const submissions = own.get(problem.id) ?? [];
      const fullMicros = submissions.length === 0 ? null : (this.shelf.about(problem.id)?.fullScoreMicros ?? null);
      const attempts = submissions.map(({ id, at, language, result }): PracticeAttempt => {
        const local = result === null ? { verdict: null, isSolved: false } : outcomeOf(result, fullMicros);
        const theirs = confirmed.get(id);
        if (theirs === undefined) return { id, at, language, ...local, isLocal: true };
        return { id, at, language, ...(theirs.verdict === local.verdict && local), ...theirs };
      });
      return { ...problem, attempts, state: bestOf([problem.state, ...attempts.map(stateOf)]) };
    });
  }
}
