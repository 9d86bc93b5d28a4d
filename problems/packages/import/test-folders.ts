/** Decides which subfolders hold the tests of the problem above them, and which may be problems of their own. */
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { ifMissing } from "../../../system/files/index.ts";
import { isSampleName, pairFiles, testFileOf } from "../../../protocol/model/test-file-names.ts";
import { isIrrelevant } from "../leftovers.ts";
import { SOURCE } from "./draft.ts";

/** Enough for `data/secret/subtask1/test1/input.txt`. */
const DEPTH_MAX = 4;
export const TESTS =
  /^(?:tests?|test[-_ ]?(?:data|cases?|sets?|files)|data?|tc|tst|cases|secret|hidden|pretests|testy|testes|casos)$/i;
/** A folder with such a name is a part of the tests if it has nothing else. */
const PART =
  /^(?:(?:sub[-_ ]?task|group|batch|st|sub|test|case|test[-_ ]?(?:case|set))[-_ #]?\d+\w?|tiny|small|medium|large|big|huge|easy|hard|random|manual|edge|corner|max|min|extra|public|private)$/i;
/** Numbered folders with these names are separate problems, and so are those with a judge's number, such as `1001`. */
const PROBLEM = /^(?:p|q|t?ex|prob|problema?|task|question|exercise|lab|hw|day|round|week|bai|cau|zad)[-_ .]?\d|\d{4}/i;
export const STATEMENT = /\.(?:md|tex|pdf|html?|docx?)$/i;

export interface TestFiles {
  /** Relative to the problem's folder. They include files that are not tests. */
  readonly paths: readonly string[];
  /** Subfolders that were taken for parts of this problem only because they are numbered. */
  readonly guessed: readonly string[];
}

interface Folder {
  readonly name: string;
  readonly files: readonly string[];
  readonly folders: readonly Folder[];
}

export async function testFilesIn(root: string): Promise<TestFiles> {
  const top = await readFolder(root, "", "", DEPTH_MAX);
  const guessed: string[] = [];
  const collect = (folder: Folder, takesAll: boolean): readonly string[] => {
    const numbered = numberedParts(folder);
    if (folder === top) guessed.push(...numbered.map(({ name }) => name).filter((name) => !PART.test(name)));
    const isPart = (each: Folder): boolean =>
      isNamedPart(each) || numbered.includes(each) || (takesAll && folder !== top && hasOnlyTests(each));
    return [...folder.files, ...folder.folders.filter(isPart).flatMap((each) => collect(each, takesAll))];
  };
  // Beside a solution or a single statement, `tests/trees` and `tests/chains` are not two problems.
  const statements = top.files.filter((path) => STATEMENT.test(path) && !isIrrelevant(path));
  const isOneProblem =
    top.files.some((path) => /^sol/i.test(path) && SOURCE.test(path)) ||
    statements.some((path) => /^(?:statement|problem|task)\./i.test(path));
  const paths = collect(top, isOneProblem);
  const taken = new Set(paths);
  const others = top.folders.filter((each) => countOf(each) > 0 && !filesBelow(each).some((path) => taken.has(path)));
  const { pairs } = pairFiles(paths);
  // A scratch pair `in` and `out` beside folders with their own solutions and inputs is not a problem.
  const solved = top.folders.filter((each) => !isNamedPart(each) && hasSolutionAndInput(each));
  if (solved.length > 1 && pairs.every(({ name }) => name === "")) return { paths: [], guessed };
  const [other, another] = others.filter(({ name }) => !/^att(?:achments?)?$/.test(name));
  if (other === undefined) return { paths, guessed };
  // A few stray tests do not turn a folder of problems into one problem.
  if (another !== undefined) return { paths: pairs.length > countOf(other) + countOf(another) ? paths : [], guessed };
  const lacksHidden = pairs.every(({ name }) => isSampleName(name)) && (pairs.length > 0 || isOneProblem);
  return { paths: lacksHidden && hasOnlyTests(other) ? [...paths, ...filesBelow(other)] : paths, guessed };
}

async function readFolder(root: string, prefix: string, name: string, depth: number): Promise<Folder> {
  const entries = await readdir(join(root, prefix), { withFileTypes: true }).catch(ifMissing([]));
  const visible = entries.filter((entry) => !entry.name.startsWith(".") && entry.name !== "__MACOSX");
  const folders: Folder[] = [];
  for (const entry of depth === 0 ? [] : visible.filter((each) => each.isDirectory()))
    folders.push(await readFolder(root, `${prefix}${entry.name}/`, entry.name, depth - 1));
  return { name, files: visible.filter((entry) => !entry.isDirectory()).map((entry) => prefix + entry.name), folders };
}

function filesBelow(folder: Folder): readonly string[] {
  return [...folder.files, ...folder.folders.flatMap(filesBelow)];
}

function countOf(folder: Folder): number {
  return pairFiles(filesBelow(folder)).pairs.length;
}

function isNamedPart(folder: Folder): boolean {
  const { name, role } = testFileOf(folder.name);
  if (TESTS.test(folder.name) || isSampleName(folder.name.toLowerCase())) return true;
  // `in/` and `output/` are, but `sol/` usually has solutions.
  if (role !== undefined && name === "")
    return countOf(folder) === 0 && !filesBelow(folder).some((path) => SOURCE.test(path));
  return PART.test(folder.name) && (/\d/.test(folder.name) || folder.folders.length === 0) && !hasProblemFiles(folder);
}

function hasProblemFiles(folder: Folder): boolean {
  return filesBelow(folder).some(
    (path) => !isIrrelevant(path) && (SOURCE.test(path) || STATEMENT.test(path) || /\.(?:ya?ml|xml|json)$/i.test(path)),
  );
}

function hasSolutionAndInput({ files }: Folder): boolean {
  return files.some((path) => SOURCE.test(path)) && pairFiles(files).unpaired.length > 0;
}

function hasOnlyTests(folder: Folder): boolean {
  return !hasProblemFiles(folder) && countOf(folder) > 0;
}

/** Sibling folders whose names differ only in a number, and which have nothing but tests, belong to one problem. */
function numberedParts({ folders }: Folder): readonly Folder[] {
  const others = folders.filter((folder) => !isNamedPart(folder) && countOf(folder) > 0);
  const patterns = new Set(others.map(({ name }) => name.toLowerCase().replaceAll(/\d+/g, "#")));
  if (others.length < 2 || patterns.size > 1 || others.some((each) => PROBLEM.test(each.name) || hasProblemFiles(each)))
    return [];
  // `1/sum.in` and `2/product.in` are two problems, and so are `1/tests/` and `2/tests/`.
  const wordsOf = (folder: Folder): string =>
    (pairFiles(filesBelow(folder)).pairs.at(-1)?.name ?? "").replace(/^.*\//, "").replaceAll(/\d+[a-z]?|-/g, "");
  const words = others.map(wordsOf);
  const hasOwnNames = !words.includes("") && new Set(words).size === others.length;
  return hasOwnNames || others.some((each) => each.folders.some(({ name }) => TESTS.test(name))) ? [] : others;
}
