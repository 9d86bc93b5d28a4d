/** What an organizer's machine does for the members of her clubs, whether they ask from a browser or from a node. */
import { monotonicTime, timeoutSignal } from "../../../system/clock/index.ts";
import type { Sandbox } from "../../../sandbox/index.ts";
import { hashOfText } from "../../../protocol/model/index.ts";
import { ApiError } from "../../api/client/index.ts";
import type { PracticeAttempt } from "../../api/views/index.ts";
import { isFinished, type KnownContest, contestsIn, scheduleIn } from "../../node/config/index.ts";
import type { RunningNode } from "../../node/runtime/index.ts";
import { type BankProblem, noteSent, packageFolder } from "../bank/index.ts";
import { type ClassRecord, isMember, isPerson, personBehind, readRegistry } from "../store/index.ts";
import type { Catalog } from "./catalog.ts";
import { PracticeJudge } from "./judge.ts";
import { type Offer, offerOf } from "./offer.ts";
import { attemptView, Progress } from "./progress.ts";
import { fullScoreOf } from "./round-work.ts";
import { Shelf, type ShelvedProblem } from "./shelf.ts";
import { type Attempt, attemptsOf, type Receipt, storedWork, WorkStore } from "./work-store.ts";
import { roundOf, type SignedWork, workIn } from "./work.ts";

/** The whole club asks at the end of a round, and a download asks for each chunk. */
const READ_EVERY_MS = 2_000;
const UNPACK_MS_MAX = 60_000;
const ATTEMPTS_SHOWN_MAX = 20;

export interface CoachOptions {
  readonly root: string;
  readonly sandbox: () => Promise<Sandbox>;
  /** Opens a round that is closed. */
  readonly withNode: <T>(known: KnownContest, use: (node: RunningNode) => Promise<T>) => Promise<T>;
  readonly signal: AbortSignal;
}

interface Reading {
  readonly offer: Offer;
  readonly progress: Progress;
}

export class Coach {
  readonly store: WorkStore;
  readonly judge: PracticeJudge;
  readonly shelf: Shelf;
  readonly #options: CoachOptions;
  readonly #readings = new Map<string, { readonly atMs: number; readonly reading: Promise<Reading> }>();

  constructor(options: CoachOptions) {
    this.#options = options;
    this.store = new WorkStore(options.root);
    this.shelf = new Shelf(options.root, "offered");
    const problemOf = async (attempt: Attempt): Promise<ShelvedProblem | undefined> => await this.#toJudge(attempt);
    this.judge = new PracticeJudge({ ...options, store: this.store, problemOf });
  }

  /** The id of the current member behind a key. `person` is what the round says about it. */
  memberOf(club: string, team: string, person: string | undefined): string | undefined {
    const found = personBehind(readRegistry(this.#options.root), team, person);
    return isPerson(found) && isMember(found, club) ? found.id : undefined;
  }

  async catalogFor({ id: club, name }: ClassRecord, person: string): Promise<Catalog> {
    const { offer, progress } = await this.#read(club);
    const states = progress.statesOf(person, "member");
    return {
      club: { id: club, name },
      rounds: [...progress.registry.contests].flatMap(([contest, id]) => (id === club ? [contest] : [])),
      problems: Array.from(offer.problems.values(), (problem) => ({
        id: problem.id,
        name: problem.name,
        places: problem.places.map((place) => place.name),
        uses: problem.uses,
        version: problem.offersTests ? versionOf(problem) : null,
        state: states.get(problem.id) ?? null,
      })),
      verdicts: attemptsOf(this.#options.root, person).flatMap(({ id, verdict, isSolved }) =>
        verdict === null ? [] : [[id, verdict, isSolved] as Catalog["verdicts"][number]],
      ),
    };
  }

  /** Her newest submissions to one problem. */
  async attemptsFor(club: string, person: string, problem: string): Promise<readonly PracticeAttempt[]> {
    const all = (await this.#read(club)).progress.attemptsOf(person, "member");
    const newest = all.filter((each) => each.problem === problem).slice(-ATTEMPTS_SHOWN_MAX);
    return newest.toReversed().map((each) => {
      const { storedIn, verdict, id } = each;
      const stored = verdict === "CE" && "person" in storedIn && storedWork(this.#options.root, storedIn.person, id);
      return { ...attemptView(each), ...(stored && { compileLog: stored.compileLog }) };
    });
  }

  /** Prepares a problem for a member, and notes in the bank what she gets of it. @throws ApiError if she may not */
  async handOut(club: string, id: string, what: "statement" | "tests"): Promise<ShelvedProblem & { name: string }> {
    const problem = (await this.#read(club)).offer.problems.get(id);
    if (problem === undefined || (what === "tests" && !problem.sharesTests))
      throw new ApiError("DIKAST_UNKNOWN_PROBLEM", "the club has no such problem for practice");
    const shelved = await this.#fromBank(problem);
    await noteSent(this.#options.root, club, [id], what);
    return { ...shelved, name: problem.name };
  }

  /** Stores a member's work, and queues it for judging. The caller has checked who sent it. */
  async receive(club: string, person: string, signed: SignedWork): Promise<Receipt> {
    const work = workIn(signed.body);
    if (work?.club !== club) return "refused";
    return await this.store.add(person, work, signed, (attempt) => {
      // Her first submission creates a folder, which the last reading does not know.
      if (attemptsOf(this.#options.root, person).length === 1) this.#readings.delete(club);
      this.judge.add(person, attempt);
    });
  }

  async #read(club: string): Promise<Reading> {
    const { root } = this.#options;
    const last = this.#readings.get(club);
    if (last !== undefined && monotonicTime() - last.atMs < READ_EVERY_MS) return await last.reading;
    const reading = offerOf(root, club).then((offer) => ({ offer, progress: new Progress(root, club, offer) }));
    this.#readings.set(club, { atMs: monotonicTime(), reading });
    return await reading;
  }

  async #fromBank(problem: BankProblem): Promise<ShelvedProblem> {
    return await this.shelf.fromPackage(problem.id, versionOf(problem), packageFolder(this.#options.root, problem));
  }

  /** Upsolving is judged as its round was, with that round's limits and libraries, unless the round is gone. */
  async #toJudge({ club, problem }: Attempt): Promise<ShelvedProblem | undefined> {
    const { root, withNode, signal } = this.#options;
    const { offer, progress } = await this.#read(club);
    if (offer.running.has(progress.idOf(problem))) return undefined;
    const used = roundOf(problem);
    const known = used && contestsIn(root).find(({ contest }) => contest === used.contest);
    if (used === undefined || known === undefined) {
      const banked = offer.judged.get(progress.idOf(problem));
      return banked && (await this.#fromBank(banked));
    }

    const work = progress.rounds.find((round) => round.known.contest === known.contest)?.work;
    if (!isFinished(known.directory) || work?.problems.some(({ id }) => id === used.problem) !== true) return undefined;
    // The final tests, or a correction, may still come.
    const version = scheduleIn(known.directory)?.isFinal === true ? "final" : "ended";
    const lend = async (copy: (directory: string) => Promise<void>): Promise<number | null> =>
      await withNode(known, async (node) => {
        const entry = node.manifest()?.problems.find(({ id }) => id === used.problem);
        const opened = await node.practice.judge.use(
          used.problem,
          AbortSignal.any([signal, timeoutSignal(UNPACK_MS_MAX)]),
        );
        await copy(opened.directory).finally(opened.release);
        return entry === undefined ? null : fullScoreOf(entry);
      });
    return await this.shelf.fromRound(hashOfText(problem), version, lend);
  }
}

function versionOf({ version }: BankProblem): string {
  return hashOfText(version).slice(0, 16);
}
