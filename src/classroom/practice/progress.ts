/** Collects each member's submissions, from the club's rounds and from practice. */
import type { NodeId } from "../../../protocol/model/index.ts";
import type { PracticeAttempt, PracticeState } from "../../api/views/index.ts";
import { contestsIn, isFinished, type KnownContest } from "../../node/config/index.ts";
import { createMemberFinder, isPerson, personBehind, readRegistry, type Registry } from "../store/index.ts";
import { bestOf, stateOf } from "./catalog.ts";
import type { Offer } from "./offer.ts";
import { type RoundWork, roundWorkIn } from "./round-work.ts";
import { attemptsOf, peopleWithPractice } from "./work-store.ts";
import { roundProblem } from "./work.ts";

export interface MemberAttempt extends PracticeAttempt {
  /** The problem's id in the bank. A machine whose bank lacks it has only its `roundProblem`. */
  readonly problem: string;
  /** Where its program is: in a round's store, or in a person's folder. */
  readonly storedIn: { readonly contest: string } | { readonly person: string };
}

interface Round {
  readonly known: KnownContest;
  readonly work: RoundWork;
}

type RoundEntry = RoundWork["teams"][number];

interface Credited<T> {
  readonly work: T;
  /** The team's name, unless the work is her own. */
  readonly team?: string;
}

export class Progress {
  readonly registry: Registry;
  /** The club's finished rounds on this machine, newest first. */
  readonly rounds: readonly Round[];
  readonly #root: string;
  readonly #club: string;
  readonly #bankIds: ReadonlyMap<string, string>;
  /** By the person for whom they count. */
  readonly #folders = new Map<string, Credited<{ readonly folder: string }>[]>();
  readonly #entries = new Map<string, Credited<{ readonly round: Round; readonly entry: RoundEntry }>[]>();

  constructor(root: string, club: string, offer: Offer) {
    const registry = readRegistry(root);
    this.registry = registry;
    this.#root = root;
    this.#club = club;
    this.#bankIds = new Map([...offer.problems.values()].flatMap(({ id, uses }) => uses.map((use) => [use, id])));
    this.rounds = contestsIn(root)
      .filter(({ contest, directory }) => registry.contests.get(contest) === club && isFinished(directory))
      .flatMap((known) => {
        const work = roundWorkIn(known.directory);
        return work === undefined ? [] : [{ known, work }];
      })
      .sort((a, b) => b.work.startsAt - a.work.startsAt);

    const findMembers = createMemberFinder(registry, club);
    /** Work counts for its own person, and for the members that it names. */
    const credit = <T>(all: Map<string, Credited<T>[]>, work: T, row: Omit<RoundEntry, "attempts">): void => {
      const own = personBehind(registry, row.team, row.person);
      const team = isPerson(own) ? own.name : "";
      const members = findMembers({ ...row, name: team, members: row.members ?? [] }).map(({ id }) => id);
      for (const id of new Set([...(isPerson(own) ? [own.id] : []), ...members]))
        all.set(id, [...(all.get(id) ?? []), id === own?.id ? { work } : { work, team }]);
    };
    for (const round of this.rounds)
      for (const entry of round.work.teams) credit(this.#entries, { round, entry }, entry);
    for (const folder of peopleWithPractice(root)) {
      const owner = personBehind(registry, "", folder);
      if (isPerson(owner))
        credit(this.#folders, { folder }, { team: "" as NodeId, person: folder, members: owner.members });
    }
  }

  idOf(problem: string): string {
    return this.#bankIds.get(problem) ?? problem;
  }

  /** Oldest first. A member herself does not get the verdicts of a round whose scoreboard is frozen. */
  attemptsOf(person: string, viewer: "member" | "organizer"): readonly MemberAttempt[] {
    const all = new Map<string, MemberAttempt>();
    for (const { work, team } of this.#entries.get(person) ?? []) {
      const { round, entry } = work;
      if (viewer === "member" && round.work.isFrozen) continue;
      const storedIn = { contest: round.known.contest as string };
      for (const { isPractice, ...each } of entry.attempts) {
        const problem = this.idOf(roundProblem(storedIn.contest, each.problem));
        all.set(each.id, { ...each, problem, storedIn, team, round: isPractice ? undefined : round.work.name });
      }
    }
    // A node sends its work again after its owner was merged, and a round's practice may have been judged again here.
    for (const { work, team } of this.#folders.get(person) ?? [])
      for (const { club, bytes: _bytes, ...each } of attemptsOf(this.#root, work.folder)) {
        const known = all.get(each.id);
        if (club !== this.#club || known?.verdict != null) continue;
        all.set(each.id, { ...each, problem: this.idOf(each.problem), storedIn: { person: work.folder }, team });
      }
    return [...all.values()].sort((a, b) => a.at - b.at);
  }

  statesOf(person: string, viewer: "member" | "organizer"): ReadonlyMap<string, PracticeState | null> {
    const states = new Map<string, PracticeState | null>();
    for (const each of this.attemptsOf(person, viewer))
      states.set(each.problem, bestOf([states.get(each.problem), stateOf(each)]));
    return states;
  }
}

export function attemptView({ problem: _problem, storedIn: _storedIn, ...view }: MemberAttempt): PracticeAttempt {
  return view;
}
