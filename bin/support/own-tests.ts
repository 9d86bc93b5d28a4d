/** The tests that a contestant adds to `test/` in a problem's folder, as with online-judge-tools. */
import path from "node:path";
import { ifError } from "../../system/errors/index.ts";
import { OWN_TEST_BYTES_MAX, plainTest } from "../../protocol/model/own-test.ts";
import { filesIn, readInput } from "../solution/files.ts";
import { CommandError } from "./output.ts";
import { isAsDownloaded, markerIn, TEST_FOLDER } from "./problem-folder.ts";

export interface OwnTest {
  /** Such as `test/big`. */
  readonly id: string;
  readonly inputFile: string;
  /** Without one, the output is only shown. More than one is a mistake. */
  readonly answerFiles: readonly string[];
}

export interface OwnTests {
  readonly tests: readonly OwnTest[];
  /** A sentence for each file that is not used. */
  readonly notes: readonly string[];
}

export const NO_OWN_TESTS: OwnTests = { tests: [], notes: [] };

const refusal = (message: string): CommandError => new CommandError("DIKAST_BAD_TEST", message);

/** Downloaded samples are left out unless they were edited. The other tests are read only when their turn comes. */
export async function ownTestsIn(problemFolder: string): Promise<OwnTests> {
  const marker = markerIn(problemFolder);
  const pathOf = (name: string): string => path.join(problemFolder, TEST_FOLDER, name);
  const isDownloaded = async (name: string): Promise<boolean> => {
    if (!/^sample-\d+\.(?:in|out)$/.test(name)) return false;
    // Earlier releases did not record what they wrote.
    if (marker?.downloaded === undefined) return true;
    const content = await readInput(pathOf(name), OWN_TEST_BYTES_MAX).catch(ifError(["CommandError"]));
    return content !== undefined && isAsDownloaded(marker, `${TEST_FOLDER}/${name}`, content);
  };
  const names = filesIn(pathOf(".")).toSorted(new Intl.Collator("en", { numeric: true }).compare);
  const tests: OwnTest[] = [];
  const unused = new Set(names);
  const byStem = new Map(names.map((name) => [path.parse(name).name, [] as string[]]));
  for (const name of names) byStem.get(path.parse(name).name)?.push(name);
  for (const [stem, files] of byStem) {
    const input = files.find((name) => /\.in$/i.test(name));
    if (input === undefined) continue;
    const answers = files.filter((name) => /\.(?:out|ans)$/i.test(name));
    for (const name of [input, ...answers]) unused.delete(name);
    if ((await Promise.all([input, ...answers].map(isDownloaded))).includes(false))
      tests.push({ id: `${TEST_FOLDER}/${stem}`, inputFile: pathOf(input), answerFiles: answers.map(pathOf) });
  }
  const notes = Array.from(
    unused,
    (name) => `${TEST_FOLDER}/${name} is not used; a test is NAME.in, with its answer in NAME.out or NAME.ans`,
  );
  return { tests, notes };
}

export interface OwnTestData {
  readonly input: Uint8Array;
  readonly answer?: Uint8Array | undefined;
  /** Absolute paths, for a node that reads a large test itself. */
  readonly files: { readonly inputFile: string; readonly answerFile?: string };
}

/** @throws CommandError if the test cannot be run */
export async function readOwnTest({ inputFile, answerFiles }: OwnTest): Promise<OwnTestData> {
  const [answerFile, other] = answerFiles;
  if (other !== undefined)
    throw refusal(`it has two answers, ${answerFiles.map((file) => path.basename(file)).join(" and ")}; remove one`);
  return {
    input: await readPlain(inputFile),
    answer: answerFile === undefined ? undefined : await readPlain(answerFile),
    files: {
      inputFile: path.resolve(inputFile),
      ...(answerFile !== undefined && { answerFile: path.resolve(answerFile) }),
    },
  };
}

async function readPlain(file: string): Promise<Uint8Array> {
  const plain = plainTest(await readInput(file, OWN_TEST_BYTES_MAX));
  if (plain === undefined) throw refusal(`${path.basename(file)} is not a text file; save it as UTF-8`);
  return plain;
}
