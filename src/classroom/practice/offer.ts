/** Which problems a club's members may practise: those of its finished rounds, and those on its practice lists. */
import { contestsIn, isFinished } from "../../node/config/index.ts";
import { type BankProblem, practiceListsOf, reservedIn, roundsOf, sentTo, updateBank } from "../bank/index.ts";
import { readRegistry } from "../store/index.ts";
import { roundProblem } from "./work.ts";

export interface OfferedProblem extends BankProblem {
  /** The lists and rounds that have it. A round's place includes the problem's letter. */
  readonly places: { readonly group: string; readonly name: string }[];
  /** Each is a `roundProblem`. */
  readonly uses: string[];
  /** What members are told. It stays the same when a round reuses the problem, or it would tell them that. */
  offersTests: boolean;
  /** Whether a member's node may fetch its tests now. */
  sharesTests: boolean;
}

export interface Offer {
  /** The lists, and then the rounds, newest first. */
  readonly groups: readonly { readonly id: string; readonly name: string }[];
  /** In the order of their first groups. */
  readonly problems: ReadonlyMap<string, OfferedProblem>;
  /** The listed problems that are kept back for a round. */
  readonly withheld: ReadonlySet<string>;
  /** The problems whose practice may be judged now. One that has left its list is still among them. */
  readonly judged: ReadonlyMap<string, BankProblem>;
  /** The problems of running rounds. Verdicts in practice would be free attempts at them. */
  readonly running: ReadonlySet<string>;
}

export async function offerOf(root: string, club: string): Promise<Offer> {
  const bank = await updateBank(root);
  const [reserved, sent] = [await reservedIn(root), sentTo(bank, club)];
  const unfinished = new Set<string>(
    contestsIn(root).flatMap(({ contest, directory }) => (isFinished(directory) ? [] : [contest])),
  );
  const lists = practiceListsOf(bank, club);
  const rounds = roundsOf(bank, club)
    .filter(({ contest }) => !unfinished.has(contest))
    .toReversed();

  const problems = new Map<string, OfferedProblem>();
  const offer = (id: string, group: string, name: string, sharesTests: boolean): OfferedProblem | undefined => {
    const known = bank.problems.get(id);
    if (known === undefined) return undefined;
    const problem = problems.get(id) ?? { ...known, places: [], uses: [], offersTests: false, sharesTests: false };
    problem.places.push({ group, name });
    problem.offersTests ||= sharesTests;
    // The round that reuses a problem may have more tests than members have seen.
    problem.sharesTests ||= sharesTests && !reserved.has(id);
    problems.set(id, problem);
    return problem;
  };
  // A problem that members already know stays, because its disappearance would tell them what the next round has.
  const old = new Set(rounds.flatMap((round) => round.problems.map(({ id }) => id)));
  const isWithheld = (id: string): boolean => reserved.has(id) && !sent.has(id) && !old.has(id);
  for (const list of lists) for (const id of list.problems) if (!isWithheld(id)) offer(id, list.id, list.name, true);
  for (const { contest, name, problems: used } of rounds)
    for (const { id, problem, label, givenOut } of used) {
      const sharesTests = givenOut === "public" || givenOut === "published";
      offer(id, contest, `${name} · ${label}`, sharesTests)?.uses.push(roundProblem(contest, problem));
    }

  const running = new Set(
    [...readRegistry(root).classes.keys()]
      .flatMap((id) => roundsOf(bank, id))
      .flatMap((round) => (unfinished.has(round.contest) ? round.problems.map(({ id }) => id) : [])),
  );
  const isJudged = (id: string): boolean => (problems.has(id) || sent.has(id)) && !running.has(id);
  return {
    groups: [...lists, ...rounds.map(({ contest, name }) => ({ id: contest, name }))].map(({ id, name }) => ({
      id,
      name,
    })),
    problems,
    withheld: new Set(lists.flatMap((list) => list.problems.filter(isWithheld))),
    judged: new Map([...bank.problems].filter(([id]) => isJudged(id))),
    running,
  };
}
