/** Replaces a package's tests with loose files, such as `7.out` or a whole folder, matching them by name. */
import { hash } from "node:crypto";
import { lstat, mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import path from "node:path";
import type { TestChanges } from "../api/operations/types.ts";
import { exists, ifMissing, move } from "../../system/files/index.ts";
import { testsOf } from "../../protocol/model/problem.ts";
import { isSampleName, pairFiles, testFileOf } from "../../protocol/model/test-file-names.ts";
import { isZipFile, PACKAGE_ZIP, unpackZip } from "../../problems/packages/archive/index.ts";
import { EXCLUDED_TESTS, GENERATORS_YAML, TEST_FILES, withExcluded } from "../../problems/packages/generate/index.ts";
import { plainTestData } from "../../problems/packages/import/index.ts";
import { type ProblemPackage, readPackage, scanPackage } from "../../problems/packages/index.ts";
import { SetupError } from "./errors.ts";
import { editFiles } from "./package-edits.ts";
import { backupFolderIn } from "./replaced.ts";

export { backupFolderIn };

/** Absolute paths. */
interface DroppedTest {
  readonly name: string;
  readonly input?: string;
  readonly answer?: string;
}

export interface TestPlan {
  readonly read: ProblemPackage;
  /** By test id, such as `secret/07`. */
  readonly tests: ReadonlyMap<string, DroppedTest>;
  readonly changes: TestChanges;
}

/** `directory` has the dropped files, or one ZIP file of them. Nothing is changed yet. @throws SetupError */
export async function planTests(read: ProblemPackage, directory: string): Promise<TestPlan> {
  const ids = testsOf(read.problem.root).map(({ id }) => id);
  const byLastWord = Map.groupBy(ids, (id) => wordsOf(id).at(-1));
  const known = new Set(ids);
  const folders = new Set(ids.map((id) => path.posix.dirname(id)));
  const tests = new Map<string, DroppedTest>();
  const dropped = await droppedTests(directory);
  const byInput = await matchSamplesByInput(dropped, read);
  for (const test of dropped) {
    const similar = byLastWord.get(wordsOf(test.name).at(-1)) ?? [];
    const id =
      byInput.get(test) ??
      matchOf(test.name, similar, folders) ??
      sampleWithSameNumber(test.name, ids) ??
      newId(test, folders, known);
    const twin = tests.get(id);
    if (twin !== undefined) throw refused(`"${twin.name}" and "${test.name}" would both become the test ${id}`);
    tests.set(id, test);
  }
  const changes = {
    replaced: [...tests.keys()].filter((id) => known.has(id)),
    added: [...tests.keys()].filter((id) => !known.has(id)),
    others: ids.filter((id) => !tests.has(id) && !id.startsWith("sample/")),
  };
  return { read, tests, changes };
}

/** Returns a function that restores the old tests. If the package would become invalid, that happens at once. */
export async function applyTests(
  { read, tests, changes }: TestPlan,
  contest: string,
  deletesOthers: boolean,
): Promise<() => Promise<void>> {
  if (deletesOthers && ![...tests.keys()].some((id) => !id.startsWith("sample/")))
    throw refused("this would delete all hidden tests");
  return await changeTests(read, contest, tests, deletesOthers ? changes.others : []);
}

/** Gives tests new files, and removes others. Both are named by id. The result is as for {@link applyTests}. */
export async function changeTests(
  read: ProblemPackage,
  contest: string,
  tests: ReadonlyMap<string, Pick<DroppedTest, "input" | "answer">>,
  removed: readonly string[],
): Promise<() => Promise<void>> {
  const backup = await backupFolderIn(contest, read.problem.id);
  const steps: (() => Promise<void>)[] = [];
  const undo = async (): Promise<void> => {
    for (const step of steps.toReversed()) await step();
    await rm(backup, { recursive: true, force: true });
  };
  const remove = async (file: string): Promise<void> => {
    const [from, to] = [path.join(read.directory, "data", file), path.join(backup, file)];
    if ((await lstat(from).catch(ifMissing(undefined))) === undefined) return;
    await mkdir(path.dirname(to), { recursive: true });
    await move(from, to);
    steps.push(async () => await move(to, from));
  };
  const put = async (file: string, source: string): Promise<void> => {
    const target = path.join(read.directory, "data", file);
    await remove(file);
    await mkdir(path.dirname(target), { recursive: true });
    steps.push(async () => await rm(target, { force: true }));
    await writeFile(target, plainTestData(await readFile(source)));
  };
  try {
    for (const [id, { input, answer }] of tests) {
      if (input !== undefined) await put(`${id}.in`, input);
      if (answer === undefined) continue;
      await remove(`${id}.out`);
      await put(`${id}.ans`, answer);
    }
    for (const id of removed) for (const extension of [...TEST_FILES, "files"]) await remove(`${id}.${extension}`);
    // Otherwise the next check would generate the old tests again.
    const exclude = (text: string): string => withExcluded(text, [...tests.keys(), ...removed]);
    const hasPlan = await exists(path.join(read.directory, GENERATORS_YAML));
    const edits = hasPlan ? [[path.join(read.directory, EXCLUDED_TESTS), exclude] as const] : [];
    steps.push(await editFiles(edits, async () => await readPackage(read.directory)));
  } catch (error) {
    await undo();
    throw error;
  }
  return undo;
}

async function droppedTests(directory: string): Promise<readonly DroppedTest[]> {
  const files = (await scanPackage(directory)).below("").map((entry) => entry.path);
  const [first = ""] = files;
  if (files.length === 1 && (await isZipFile(path.join(directory, first)))) {
    // A folder whose name starts with a dot is skipped when the upload is read again.
    const unpacked = path.join(await mkdtemp(path.join(directory, ".zip-")), "files");
    await unpackZip(path.join(directory, first), unpacked, PACKAGE_ZIP);
    return testsAmong(
      unpacked,
      (await scanPackage(unpacked)).below("").map((entry) => entry.path),
    );
  }
  return testsAmong(directory, files);
}

function testsAmong(directory: string, files: readonly string[]): readonly DroppedTest[] {
  const at = (file: string): string => path.join(directory, file);
  const { pairs, unpaired } = pairFiles(files);
  const tests = [
    ...pairs.map(({ name, input, answer }) => ({ name, input: at(input), answer: at(answer) })),
    ...unpaired.map((file) => {
      const { name, role } = testFileOf(file);
      return role === "answer" ? { name, answer: at(file) } : { name, input: at(file) };
    }),
  ];
  if (tests.length === 0) throw refused("there are no tests among these files; name them like 1.in and 1.out");
  return tests;
}

/** `Test_07` gives `test` and `7`. */
function wordsOf(name: string): readonly string[] {
  return (name.toLowerCase().match(/\d+|\p{L}+/gu) ?? []).map((word) => word.replace(/^0+(?=\d)/, ""));
}

function sharedEnd(a: readonly string[], b: readonly string[]): number {
  const differing = a.toReversed().findIndex((word, at) => word !== b.at(-1 - at));
  return differing < 0 ? a.length : differing;
}

/**
 * An imported test has a number before its original name (`03-large`), so the end of the name has to match. Among such
 * tests, an equal name wins, and then the one whose folders match best.
 */
function matchOf(name: string, ids: readonly string[], folders: ReadonlySet<string>): string | undefined {
  const own = wordsOf(path.posix.basename(name));
  const group = groupOf(name, folders);
  const ranked = ids
    .filter((id) => id.startsWith("sample/") === isSampleName(name) && sharedEnd(own, wordsOf(id)) === own.length)
    .filter((id) => group === undefined || path.posix.dirname(id) === group)
    .map((id) => {
      const isEqual = wordsOf(path.posix.basename(id)).join() === own.join();
      return { id, rank: sharedEnd(wordsOf(name), wordsOf(id)) + (isEqual ? 0.5 : 0) };
    })
    .toSorted((a, b) => b.rank - a.rank);
  const [best, second] = ranked;
  if (best !== undefined && best.rank === second?.rank)
    throw refused(`"${name}" could be the test ${best.id} or ${second.id}; drop it with its full name and folder`);
  return best?.id;
}

/**
 * An import renames the samples to 1, 2, …, so a sample's input identifies it better than its name. Samples that share
 * an input are left to their names.
 */
async function matchSamplesByInput(
  dropped: readonly DroppedTest[],
  read: ProblemPackage,
): Promise<ReadonlyMap<DroppedTest, string>> {
  const groups = new Map<string, { ids: string[]; tests: DroppedTest[] }>();
  const groupFor = async (file: string): Promise<{ ids: string[]; tests: DroppedTest[] }> => {
    const digest = hash("sha256", plainTestData(await readFile(file)));
    const group = groups.get(digest) ?? { ids: [], tests: [] };
    groups.set(digest, group);
    return group;
  };
  for (const test of dropped)
    if (test.input !== undefined && isSampleName(test.name)) (await groupFor(test.input)).tests.push(test);
  for (const { id, inputFile } of testsOf(read.problem.root))
    if (id.startsWith("sample/")) (await groupFor(path.join(read.directory, inputFile))).ids.push(id);
  const matches = new Map<DroppedTest, string>();
  for (const { ids, tests } of groups.values()) {
    const [[id], [test]] = [ids, tests];
    if (id !== undefined && test !== undefined && ids.length === 1 && tests.length === 1) matches.set(test, id);
  }
  return matches;
}

/** `beispiel2` means sample 2. A name without a number, such as `example`, means the only sample. */
function sampleWithSameNumber(name: string, ids: readonly string[]): string | undefined {
  const [word = "", number, ...rest] = wordsOf(path.posix.basename(name));
  if (!isSampleName(word) || rest.length > 0) return undefined;
  const samples = ids.filter((id) => id.startsWith("sample/"));
  const same = samples.filter((id) => number === undefined || wordsOf(path.posix.basename(id)).join() === number);
  return same.length === 1 ? same[0] : undefined;
}

/** The package's folder of tests that has the same name as the dropped test's folder. */
function groupOf(name: string, folders: ReadonlySet<string>): string | undefined {
  const parent = wordsOf(name.split("/").at(-2) ?? "").join();
  const named = [...folders].filter((folder) => wordsOf(path.posix.basename(folder)).join() === parent);
  return named.length === 1 && named[0] !== "secret" ? named[0] : undefined;
}

function newId({ name, input, answer }: DroppedTest, folders: ReadonlySet<string>, ids: ReadonlySet<string>): string {
  if (input === undefined || answer === undefined)
    throw refused(`"${name}" is a new test, so it needs both an input and an answer`);
  const hasGroups = !folders.has("secret") && [...folders].some((folder) => folder.startsWith("secret/"));
  const folder = isSampleName(name) ? "sample" : (groupOf(name, folders) ?? (hasGroups ? undefined : "secret"));
  if (folder === undefined)
    throw refused(
      `"${name}" is a new test, but the problem has test groups; put it into a folder named after its group`,
    );
  const base = path.posix.basename(name).replaceAll(/[^a-z0-9]+/g, "-");
  const id = `${folder}/${base.replaceAll(/^-|-$/g, "") || "test"}`;
  return ids.has(id) ? `${id}-new` : id;
}

function refused(reason: string): SetupError {
  return new SetupError("DIKAST_TESTS", reason);
}
