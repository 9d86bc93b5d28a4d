/** The packages that are in drafts and in contests' folders. Their summaries are cached, because tests can be large. */
import { mkdir, readdir } from "node:fs/promises";
import path from "node:path";
import Mutex from "p-mutex";
import * as v from "valibot";
import { currentProblems } from "../../../problems/packages/index.ts";
import { FILE_ERRORS, logRoutine } from "../../../system/errors/index.ts";
import { ifUnreadable, isFile, stateFile } from "../../../system/files/index.ts";
import { contestsIn, isFinished } from "../../node/config/index.ts";
import { DRAFTS_FILE } from "../../setup/drafts/index.ts";
import { updateBank } from "./contests.ts";
import { cacheFolder } from "./file.ts";
import { stampOf, type Summary, summaryIn, summarySchema, TestIndex } from "./summary.ts";

/** Far more than a contest's folder has. */
const ENTRIES_MAX = 2_000;

const cached = v.object({ stamp: v.string(), summary: summarySchema });
const CACHE_FILE = stateFile("folders.json", v.array(v.tuple([v.string(), cached])), { hasSpare: false });

export interface FolderProblem extends Summary {
  readonly directory: string;
  /** The folder of its draft or contest. */
  readonly folder: string;
  /** Whether it is among the problems of a draft from which no contest has been created. */
  readonly isDrafted: boolean;
}

const readLock = new Mutex();

/** Drafts come first, the newest first. A package that cannot be read is left out. */
export async function problemsInFolders(root: string): Promise<readonly FolderProblem[]> {
  return await readLock.withLock(async () => {
    const sources = new Set(contestsIn(root).flatMap(({ role, source }) => (role === "sage" && source) || []));
    const before = new Map(CACHE_FILE.read(cacheFolder(root)));
    const after = new Map<string, { readonly stamp: string; readonly summary: Summary }>();
    const problems: FolderProblem[] = [];
    for (const folder of new Set([...(DRAFTS_FILE.read(root) ?? []), ...sources])) {
      const drafted = sources.has(folder) ? [] : await listedIn(folder);
      for (const directory of await packagesIn(folder)) {
        const stamp = stampOf(directory);
        const known = before.get(directory);
        const summary =
          known?.stamp === stamp
            ? known.summary
            : await summaryIn(directory).catch(logRoutine(FILE_ERRORS, "read a package for the library"));
        if (summary === undefined) continue;
        after.set(directory, known?.stamp === stamp ? known : { stamp, summary });
        problems.push({ ...summary, directory, folder, isDrafted: drafted.includes(path.basename(directory)) });
      }
    }
    if ([...after].some(([directory, entry]) => before.get(directory) !== entry)) {
      await mkdir(cacheFolder(root), { recursive: true, mode: 0o700 });
      await CACHE_FILE.write(cacheFolder(root), [...after]).catch(logRoutine(FILE_ERRORS, "cache the library"));
    }
    return problems;
  });
}

async function listedIn(folder: string): Promise<readonly string[]> {
  const listed = await currentProblems(folder).catch(logRoutine(FILE_ERRORS, "read a draft's list of problems"));
  return listed?.map(({ id }) => id) ?? [];
}

async function packagesIn(folder: string): Promise<readonly string[]> {
  const found: string[] = [];
  for (const parent of [folder, path.join(folder, "problems")])
    for (const name of (await readdir(parent).catch(ifUnreadable<string[]>([]))).sort().slice(0, ENTRIES_MAX))
      if (await isFile(path.join(parent, name, "problem.yaml")).catch(ifUnreadable(false)))
        found.push(path.join(parent, name));
  return found;
}

/** The ids of the bank's problems whose tests are in a draft, or in a contest that is not over. @throws BankError */
export async function reservedIn(root: string): Promise<ReadonlySet<string>> {
  const bank = await updateBank(root);
  const open = contestsIn(root).filter(({ directory }) => !isFinished(directory));
  const index = new TestIndex([
    ...(await problemsInFolders(root)).filter(({ isDrafted }) => isDrafted),
    ...open.flatMap(({ contest }) => bank.contests.get(contest)?.problems ?? []),
  ]);
  return new Set([...bank.problems.values()].filter((each) => index.relatedTo(each).length > 0).map(({ id }) => id));
}
