/** The shipped problems, and those of earlier contests and drafts, from which an organizer picks. */
import { readdir, readFile, stat } from "node:fs/promises";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { ifUnreadable } from "../../system/files/index.ts";
import { parseYamlText } from "../../system/yaml/index.ts";

export interface LibraryProblem {
  /** The package's folder. With `unpack` it only identifies the problem, and ends with its id. */
  readonly directory: string;
  readonly name: string;
  /** The name of the contest or draft that has it. */
  readonly contest: string;
  readonly keywords?: readonly string[];
  /** Writes the package. `to` does not exist yet, and its parent is a work folder. */
  readonly unpack?: (to: string) => Promise<void>;
}

export interface HostedSource {
  /** The folder or file that the contest was created from. */
  readonly folder: string | null;
  readonly name: string;
  /** For a contest from a ZIP file, a packed contest, or a folder that is gone. */
  readonly problems: () => Promise<readonly Omit<LibraryProblem, "contest">[]>;
}

export interface ContestFolder {
  readonly folder: string;
  readonly name: string;
}

/** Many years of weekly contests. */
const PROBLEMS_MAX = 2_000;
const YAML_BYTES_MAX = 64 * 1024;

/** They share one line in the picker. */
const KEYWORDS_MAX = 5;

const EXAMPLES = fileURLToPath(new URL("../../examples", import.meta.url));

/** Estimates for a club's round, shown and searched like a keyword. The package format has no field for them. */
const DIFFICULTIES: Readonly<Record<string, "easy" | "medium" | "hard">> = {
  "demo/lanterns": "medium",
  "demo/majority": "easy",
  "demo/notes": "hard",
  "demo/rope": "easy",
  "demo/tides": "easy",
  "kinds/communication": "medium",
  "kinds/fastest": "easy",
  "kinds/function": "easy",
  "kinds/generated": "medium",
  "kinds/optimization": "hard",
  "kinds/output-only": "hard",
};

/** The problems that come with dikast. `contest` is their folder in `examples/`. */
export async function shippedProblems(): Promise<readonly LibraryProblem[]> {
  const folders = ["exercises", "demo", "kinds"].map((name) => ({ folder: path.join(EXAMPLES, name), name }));
  return (await Promise.all(folders.map(problemsIn))).flat().map((problem) => {
    const difficulty = DIFFICULTIES[`${problem.contest}/${path.basename(problem.directory)}`];
    return difficulty === undefined ? problem : { ...problem, keywords: [difficulty, ...(problem.keywords ?? [])] };
  });
}

/** `except` is the folder of the draft that is open. */
export async function libraryOf(
  drafts: readonly ContestFolder[],
  hosted: readonly HostedSource[],
  except: string | undefined,
): Promise<readonly LibraryProblem[]> {
  const found = new Map<string, LibraryProblem>();
  for (const contest of [...drafts, ...hosted]) {
    const { folder, name } = contest;
    if (folder === except || found.size >= PROBLEMS_MAX) continue;
    const inFolder = folder === null ? [] : await problemsIn({ folder, name });
    const problems = inFolder.length === 0 && "problems" in contest ? await contest.problems() : inFolder;
    for (const problem of problems)
      if (!found.has(problem.directory)) found.set(problem.directory, { ...problem, contest: name });
  }
  return [...found.values()];
}

async function problemsIn({ folder, name: contest }: ContestFolder): Promise<readonly LibraryProblem[]> {
  const found: LibraryProblem[] = [];
  for (const parent of [folder, path.join(folder, "problems")]) {
    const entries = (await readdir(parent).catch(ifUnreadable([]))).slice(0, PROBLEMS_MAX);
    for (const entry of entries.toSorted((a, b) => a.localeCompare(b))) {
      const directory = path.join(parent, entry);
      const summary = await summaryIn(directory);
      if (summary !== undefined) found.push({ directory, contest, ...summary });
    }
  }
  return found;
}

/** Reads only problem.yaml, because reading whole packages would take minutes. Undefined if there is none. */
async function summaryIn(directory: string): Promise<Pick<LibraryProblem, "name" | "keywords"> | undefined> {
  const file = path.join(directory, "problem.yaml");
  const size = (await stat(file).catch(ifUnreadable(undefined)))?.size;
  if (size === undefined) return undefined;
  const { document } = parseYamlText(size > YAML_BYTES_MAX ? "" : await readFile(file, "utf8").catch(ifUnreadable("")));
  const names = [document.get("name"), document.getIn(["name", "en"])];
  const keywords = Array.from({ length: KEYWORDS_MAX }, (_, index) => document.getIn(["keywords", index]));
  return { name: names.find(isText) ?? path.basename(directory), keywords: keywords.filter(isText) };
}

function isText(value: unknown): value is string {
  return typeof value === "string";
}
