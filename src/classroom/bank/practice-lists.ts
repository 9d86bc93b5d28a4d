/** A club's practice lists, and what its members have received for practice. */
import { randomBytes } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { nameKey } from "../../../protocol/model/index.ts";
import { type Bank, BankError, editBank, type PracticeList, problemIn, readBank, type SentProblem } from "./file.ts";

/** One for each week, for several years. */
export const PRACTICE_LISTS_MAX = 200;
/** A whole term's worth. */
export const LIST_PROBLEMS_MAX = 500;

/** Oldest first. */
export function practiceListsOf({ lists }: Bank, club: string): readonly PracticeList[] {
  return [...lists.values()].filter((list) => list.club === club);
}

/** By id or name. */
export function practiceListNamed(bank: Bank, club: string, text: string): PracticeList | undefined {
  return practiceListsOf(bank, club).find(({ id, name }) => id === text || nameKey(name) === nameKey(text));
}

export interface ListEdit {
  readonly name?: string | undefined;
  readonly add?: readonly string[] | undefined;
  readonly remove?: readonly string[] | undefined;
}

/** `list` is an id or a name. Adding problems to an unknown name creates the list. @throws BankError */
export async function editPracticeList(
  root: string,
  club: string,
  list: string,
  edit: ListEdit,
): Promise<PracticeList> {
  const { add = [], remove = [] } = edit;
  return await editBank(root, (bank) => {
    const known = practiceListNamed(bank, club, list);
    if (known === undefined && add.length === 0) throw unknownList(list);
    if (known === undefined && practiceListsOf(bank, club).length >= PRACTICE_LISTS_MAX)
      throw new BankError("DIKAST_TOO_MANY", `a club can have at most ${PRACTICE_LISTS_MAX} practice lists`);
    const before = known ?? { id: randomBytes(6).toString("hex"), club, name: list, problems: [] };
    const { name = before.name } = edit;
    if ((practiceListNamed(bank, club, name) ?? before).id !== before.id)
      throw new BankError("DIKAST_MAKING_NAME", `there is already a practice list "${name}"`);
    const all = new Set([...before.problems, ...add.map((id) => problemIn(bank, id).id)]);
    const problems = [...all].filter((id) => !remove.includes(id));
    if (problems.length > LIST_PROBLEMS_MAX)
      throw new BankError("DIKAST_TOO_MANY", `a practice list can have at most ${LIST_PROBLEMS_MAX} problems`);
    const after = { ...before, name, problems };
    bank.lists.set(after.id, after);
    return after;
  });
}

/** @throws BankError */
export async function deletePracticeList(root: string, club: string, list: string): Promise<void> {
  await editBank(root, (bank) => {
    if (!bank.lists.delete(practiceListNamed(bank, club, list)?.id ?? "")) throw unknownList(list);
  });
}

export function unknownList(list: string): BankError {
  return new BankError("DIKAST_NOT_FOUND", `there is no practice list "${list}"`);
}

/** What a club's members have received of each problem, by its id. */
export function sentTo({ sent }: Bank, club: string): ReadonlyMap<string, SentProblem["what"]> {
  const most = new Map<string, SentProblem["what"]>();
  for (const { id, what } of sent.filter((each) => each.club === club))
    if (most.get(id) !== "tests") most.set(id, what);
  return most;
}

/** Call this before a member gets problems for practice. It writes nothing if that is known. @throws BankError */
export async function noteSent(
  root: string,
  club: string,
  ids: readonly string[],
  what: SentProblem["what"],
): Promise<void> {
  const newsIn = (bank: Bank): readonly SentProblem[] =>
    [...new Set(ids)].flatMap((id) => {
      const { name, tests } = problemIn(bank, id);
      const isKnown = bank.sent.some(
        (sent) =>
          sent.id === id &&
          sent.club === club &&
          (sent.what === what || sent.what === "tests") &&
          isDeepStrictEqual(sent.tests, tests),
      );
      return isKnown ? [] : { id, name, tests, club, what };
    });
  if (newsIn(readBank(root)).length > 0) await editBank(root, (bank) => bank.sent.push(...newsIn(bank)));
}
