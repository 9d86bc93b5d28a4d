/** The handlers for the bank of problems. The home page offers them, and `dikast bank` runs them directly. */
import type { BANK_OPERATIONS } from "../api/operations/bank.ts";
import type { Handlers } from "../api/operations/router.ts";
import { LIBRARY_PAGE_ROWS, type LibraryPage, type PracticeListView } from "../api/views/index.ts";
import {
  deletePracticeList,
  editPracticeList,
  editProblems,
  practiceListNamed,
  practiceListsOf,
  removeProblems,
  unknownList,
} from "../classroom/bank/index.ts";
import { classNamed, readRegistry, type Registry } from "../classroom/store/index.ts";
import type { ContestSetup } from "./contest-setup.ts";
import { SetupError } from "./errors.ts";
import type { Library } from "./library.ts";
import { addToBank } from "./library-import.ts";
import { audienceOf, EVERYONE, type LibraryQuery, searchLibrary } from "./library-search.ts";

export const BANK_HANDLERS: Handlers<typeof BANK_OPERATIONS, { readonly setup: ContestSetup }> = {
  bank: async ({ setup }, request) => ({
    type: "bank",
    ...(await searchBank(setup.library, { ...request, count: LIBRARY_PAGE_ROWS })),
  }),
  "bank-upload-begin": async ({ setup }, { files, bytes }) => ({
    type: "upload",
    upload: await setup.bankUploads.begin(files, bytes),
  }),
  "bank-upload-pieces": ({ setup }, { upload, pieces }) => setup.bankUploads.named(upload).take(pieces),
  "bank-upload-end": async ({ setup }, { upload }) => {
    const options = { isUpload: true, generation: { sandbox: async () => await setup.sandbox() } };
    const result = await setup.bankUploads.consume(
      upload,
      async ({ directory }) => await addToBank(setup.home, directory, options),
    );
    return { type: "bank-import", ...result };
  },
  "edit-bank-problems": async ({ setup }, { problems, ...edit }) =>
    await editProblems(setup.home, await setup.library.keep(problems), edit),
  "remove-from-bank": ({ setup }, { problems }) => removeFromBank(setup.library, problems),
  "take-from-bank": ({ setup }, { problems }) => setup.takeFromBank(problems),
  "edit-practice-list": async ({ setup }, { class: club, list, add, ...edit }) => {
    const id = clubNamed(readRegistry(setup.home), club);
    await editPracticeList(setup.home, id, list, { ...edit, add: add && (await setup.library.keep(add)) });
  },
  "delete-practice-list": async ({ setup: { home } }, { class: club, list }) =>
    await deletePracticeList(home, clubNamed(readRegistry(home), club), list),
};

export interface BankQuery extends LibraryQuery {
  /** Without a club, a problem is seen if anyone has seen it. */
  readonly class?: string | undefined;
  readonly list?: string | undefined;
  readonly isRefining?: boolean | undefined;
}

/** @throws BankError, SetupError or TeamError */
export async function searchBank(
  library: Library,
  query: BankQuery,
): Promise<LibraryPage & { readonly lists: readonly PracticeListView[] }> {
  const shelf = await library.read(query.isRefining);
  const registry = readRegistry(library.root);
  const club = query.class === undefined ? undefined : clubNamed(registry, query.class);
  const list = query.list ? practiceListNamed(shelf.bank, club ?? "", query.list) : undefined;
  if (query.list && list === undefined) throw unknownList(query.list);
  const audience = club === undefined ? EVERYONE : audienceOf(registry, club);
  const lists = practiceListsOf(shelf.bank, club ?? "");
  return {
    ...searchLibrary(shelf, { ...query, among: list?.problems }, audience),
    lists: lists.map(({ id, name, problems }) => ({ id, name, count: problems.length })),
  };
}

/** @throws BankError or SetupError */
export async function removeFromBank(library: Library, ids: readonly string[]): Promise<void> {
  const outside = (await library.find(ids)).find(({ isInBank }) => !isInBank);
  if (outside !== undefined)
    throw new SetupError(
      "DIKAST_MAKING_PROBLEM",
      `"${outside.name}" is listed for as long as a contest or a draft has it`,
    );
  await removeProblems(library.root, [...new Set(ids)]);
}

/** Returns its id. @throws SetupError or TeamError */
export function clubNamed(registry: Registry, text: string): string {
  const { id, name, kind } = classNamed(registry, text);
  if (kind !== "club") throw new SetupError("DIKAST_NOT_FOUND", `${name} is a class, not a club`);
  return id;
}
