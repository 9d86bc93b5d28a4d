/** The tests that a contestant adds to `test/` in a problem's folder, as with online-judge-tools. */
import { readFileSync, statSync } from "node:fs";
import path from "node:path";
import { decodeText, withPlainLineEnds } from "../../protocol/model/text.ts";
import { filesIn } from "./folder-programs.ts";
import { CommandError } from "./output.ts";
import { isAsDownloaded, markerIn, TEST_FOLDER } from "./problem-folder.ts";

export interface OwnTest {
  /** Such as `test/big`. */
  readonly id: string;
  readonly input: string;
  /** Without one, the output is only shown. */
  readonly answer?: string;
}

export interface OwnTests {
  readonly tests: readonly OwnTest[];
  /** A sentence for each file that is not used. */
  readonly notes: readonly string[];
}

export const NO_OWN_TESTS: OwnTests = { tests: [], notes: [] };

/** A test and a source must fit into one request to the node, in which a line break takes two bytes. */
const TEST_BYTES_MAX = 2 * 2 ** 20;
const TESTS_MAX = 200;

const refusal = (message: string): CommandError => new CommandError("DIKAST_BAD_TEST", message);

/** Downloaded samples are left out unless they were edited. @throws CommandError if a test cannot be run */
export function ownTestsIn(problemFolder: string): OwnTests {
  const marker = markerIn(problemFolder);
  const folder = path.join(problemFolder, TEST_FOLDER);
  const names = filesIn(folder);
  const isDownloaded = (name: string): boolean =>
    /^sample-\d+\.(?:in|out)$/.test(name) &&
    // Earlier releases did not record what they wrote.
    (marker?.downloaded === undefined ||
      isAsDownloaded(marker, `${TEST_FOLDER}/${name}`, readFileSync(path.join(folder, name))));
  const used = new Set<string>();
  const tests: OwnTest[] = [];
  for (const input of names.filter((name) => /\.in$/i.test(name))) {
    const stem = input.slice(0, -".in".length);
    const answers = names.filter((name) => name.startsWith(stem) && /^\.(?:out|ans)$/i.test(name.slice(stem.length)));
    const files = [input, ...answers];
    for (const name of files) used.add(name);
    if (files.every(isDownloaded)) continue;
    if (tests.length === TESTS_MAX) throw refusal(`${TEST_FOLDER}/ has more than ${TESTS_MAX} tests of your own`);
    tests.push(readTest(folder, `${TEST_FOLDER}/${stem}`, files));
  }
  const notes = names
    .filter((name) => !used.has(name))
    .map((name) => `${TEST_FOLDER}/${name} is not used; a test is NAME.in, with its answer in NAME.out or NAME.ans`);
  return { tests, notes };
}

function readTest(folder: string, id: string, names: readonly string[]): OwnTest {
  if (names.length > 2) throw refusal(`${id} has two answers, ${names[1]} and ${names[2]}; remove one`);
  if (names.reduce((sum, name) => sum + statSync(path.join(folder, name)).size, 0) > TEST_BYTES_MAX)
    throw refusal(`${id} is larger than 2 MiB; move it out of ${TEST_FOLDER}/, and use \`dikast run FILE < INPUT\``);
  const [input = "", answer] = names.map((name) => {
    const decoded = decodeText(readFileSync(path.join(folder, name)));
    if (decoded.type === "refused") throw refusal(`${TEST_FOLDER}/${name} is not a text file; save it as UTF-8`);
    const text = withPlainLineEnds(decoded.text);
    // Many editors save no final line break, but the judges' tests have one.
    return text === "" || text.endsWith("\n") ? text : `${text}\n`;
  });
  return { id, input, ...(answer !== undefined && { answer }) };
}
