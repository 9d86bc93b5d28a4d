/**
 * Output-only problems: what the tests are called, which uploaded file answers which test, and how the answers' points
 * add up. The page, the commands and the judge share these rules.
 */
import {
  type AnswerSlot,
  type PointsScoring,
  type Problem,
  type TestCase,
  type TestGroup,
  testsOf,
} from "./problem.ts";
import { TEST_VALUES_MAX } from "./verdict.ts";
import { isZip, type ZipEntry, zipEntries } from "./zip.ts";

/** Where contestants find the inputs among a problem's files. */
export const INPUTS_FOLDER = "attachments/inputs/";
/** The one file that the page and the commands submit. */
export const ANSWERS_FILENAME = "answers.zip";
/** The most that one submission may unpack to. */
export const UNPACKED_BYTES_MAX = 128 * 1024 * 1024;

export function hiddenTestsOf(root: TestGroup): readonly TestCase[] {
  return testsOf(root).filter(({ id }) => !id.startsWith("sample/"));
}

/** A test is called by its file's name, or by its whole path if the groups repeat names. */
export function answerSlotsOf(root: TestGroup): readonly AnswerSlot[] {
  const tests = hiddenTestsOf(root);
  const short = tests.map(({ id }) => id.slice(id.lastIndexOf("/") + 1));
  const isUnique = new Set(short.map((name) => name.toLowerCase())).size === tests.length;
  return tests.map(({ id, inputFile }, index) => {
    const name = isUnique ? (short[index] as string) : id.replace(/^secret\//, "").replaceAll("/", "-");
    return { id, name, inputFile };
  });
}

export interface MatchedAnswers {
  /** By the test's name, in the order of the tests. */
  readonly answers: ReadonlyMap<string, ZipEntry>;
  /** Files that belong to no test. */
  readonly leftOut: readonly string[];
}

export type AnswersFault =
  | { readonly type: "unreadable"; readonly file: string; readonly reason: string }
  | { readonly type: "twice"; readonly test: string; readonly files: readonly [string, string] }
  | { readonly type: "too-large"; readonly file: string; readonly bytesMax: number }
  | { readonly type: "too-much" }
  | { readonly type: "none"; readonly example: string };

/** What archivers and file managers add on their own. */
const CLUTTER = /(?:^|\/)(?:__MACOSX\/|\.[^/]*$|Thumbs\.db$|desktop\.ini$)/i;
const ANSWER_EXTENSIONS = /(?:\.(?:out|ans|txt|output|a|ok|sol))+$/i;

/** Opens zip archives among the files, and gives each file to the test that its name stands for. */
export function matchAnswers(
  tests: readonly string[],
  files: readonly { readonly name: string; readonly bytes: Uint8Array }[],
  answerBytesMax: number,
  { pairsInputs = true } = {},
): MatchedAnswers | AnswersFault {
  const entries: ZipEntry[] = [];
  for (const { name, bytes } of files) {
    const listed = isZip(bytes) ? zipEntries(bytes) : [{ name, size: bytes.length, read: () => bytes }];
    if (typeof listed === "string") return { type: "unreadable", file: name, reason: listed };
    entries.push(...listed.filter((entry) => !CLUTTER.test(entry.name)));
  }
  const testOf = testFinder(tests);
  const inputOf = pairsInputs ? testFinder(tests, (name) => loose(name.replace(INPUT_WORD, ""))) : undefined;
  const found = new Map<string, ZipEntry>();
  const leftOut: string[] = [];
  for (const entry of entries) {
    const isOnly = tests.length === 1 && entries.length === 1 && ANSWER_EXTENSIONS.test(entry.name);
    const test = isOnly ? tests[0] : (testOf(entry.name) ?? inputOf?.(entry.name.replace(OUTPUT_WORD, "")));
    const other = test === undefined ? undefined : found.get(test);
    if (test === undefined) leftOut.push(entry.name);
    else if (other !== undefined) return { type: "twice", test, files: [other.name, entry.name] };
    else if (entry.size > answerBytesMax) return { type: "too-large", file: entry.name, bytesMax: answerBytesMax };
    else found.set(test, entry);
  }
  if (found.size === 0) return { type: "none", example: `${tests[0] ?? "1"}.out` };
  if ([...found.values()].reduce((sum, { size }) => sum + size, 0) > UNPACKED_BYTES_MAX) return { type: "too-much" };
  const answers = tests.flatMap((test) => (found.has(test) ? [[test, found.get(test) as ZipEntry] as const] : []));
  return { answers: new Map(answers), leftOut };
}

/** With `pairsInputs`, `output1.txt` answers the test `input1`, and `a_out.txt` the test `a_in`. */
const INPUT_WORD = /(?:^|[_.-])in(?:put)?(?![a-z])[_.-]?/;
const OUTPUT_WORD = /(?:(?<=^|\/)|[_-])(?:out(?:put)?|ans(?:wer)?)(?![a-z])[_-]?(?!.*\/)/i;

const loose = (name: string): string =>
  name.replace(/^(?:output|out|answer)[_.-]?(?=.)/, "").replaceAll(/(^|\D)0+(?=\d)/g, "$1");

/** `03.out`, `3.txt`, `03.in.out` and CMS's `output_003.txt` all answer the test `03`, unless that is ambiguous. */
function testFinder(tests: readonly string[], keyOf = loose): (path: string) => string | undefined {
  const exact = new Map(tests.map((test) => [test.toLowerCase(), test]));
  const similar = new Map<string, string | undefined>();
  for (const [name, test] of exact) similar.set(keyOf(name), similar.has(keyOf(name)) ? undefined : test);
  return (path) => {
    const file = path
      .slice(path.lastIndexOf("/") + 1)
      .normalize("NFC")
      .toLowerCase();
    if (file.endsWith(".in")) return undefined;
    const stem = file.replace(ANSWER_EXTENSIONS, "").replace(/\.in$/, "");
    return exact.get(stem) ?? similar.get(loose(stem));
  };
}

export function describeAnswersFault(fault: AnswersFault): string {
  switch (fault.type) {
    case "unreadable":
      return `"${fault.file}" ${fault.reason}`;
    case "twice":
      return `"${fault.files[0]}" and "${fault.files[1]}" both answer test ${fault.test}`;
    case "too-large":
      return `"${fault.file}" is larger than the output limit of ${fault.bytesMax / 2 ** 20} MiB`;
    case "too-much":
      return `the answers are larger than ${UNPACKED_BYTES_MAX / 2 ** 20} MiB together; submit them in several parts`;
    case "none":
      return `no file answers a test; name each answer after its input, such as ${fault.example}`;
  }
}

/** Tests that are scored together. */
export interface AnswerGroup {
  readonly scoring: PointsScoring;
  readonly tests: readonly TestCase[];
}

const ALL_OR_NOTHING: PointsScoring = {
  type: "points",
  aggregation: "pass-fail",
  maxScoreMicros: 1_000_000,
  requirePass: [],
  ignored: false,
};

/** The groups whose points are added. Empty if answers from different submissions cannot be put together. */
export function answerGroupsOf({ type, root }: Pick<Problem, "type" | "root">): readonly AnswerGroup[] {
  const tests = hiddenTestsOf(root);
  if (tests.length > TEST_VALUES_MAX) return [];
  if (type === "pass-fail") return [{ scoring: ALL_OR_NOTHING, tests }];
  const [secret] = subgroupsOf(root).filter(({ id }) => id === "secret");
  if (secret?.scoring.type !== "points") return [];
  const below = subgroupsOf(secret);
  if (below.length > 0 && secret.scoring.aggregation !== "sum") return [];
  const groups = (below.length > 0 ? below : [secret]).map((group) => {
    const { scoring } = group;
    const isPlain =
      scoring.type === "points" &&
      scoring.requirePass.every((id) => id === "sample") &&
      subgroupsOf(group).length === 0;
    return isPlain ? { scoring, tests: testsOf(group) } : undefined;
  });
  return groups.every((group) => group !== undefined) ? groups : [];
}

function subgroupsOf({ children }: TestGroup): readonly TestGroup[] {
  return children.flatMap((child) => (child.type === "group" ? [child.group] : []));
}

/** For the manifest: the sizes of the groups in which the worst test counts. Summed tests each form their own. */
export function answerGroupSizes(problem: Pick<Problem, "type" | "root">): readonly number[] {
  return answerGroupsOf(problem).flatMap(({ scoring, tests }) =>
    scoring.aggregation === "sum" ? tests.map(() => 1) : tests.length === 0 ? [] : [tests.length],
  );
}

const PREVIEW_BYTES = 16 * 1024;
/** Unpacking holds up everything else, so it ends after this much. */
const PREVIEWED_BYTES_MAX = 16 * 1024 * 1024;

/** The beginning of each answer in a submitted archive, for people. Undefined for any other file. */
export function previewOfAnswers(
  source: Uint8Array,
): readonly { readonly filename: string; readonly text: string | null; readonly bytes: number }[] | undefined {
  const entries = isZip(source) ? zipEntries(source) : undefined;
  if (entries === undefined || typeof entries === "string") return undefined;
  let total = 0;
  return entries.slice(0, TEST_VALUES_MAX).map(({ name, size, read }) => {
    const head = (total += size) > PREVIEWED_BYTES_MAX ? undefined : read()?.subarray(0, PREVIEW_BYTES);
    const text = head === undefined || head.includes(0) ? null : new TextDecoder().decode(head);
    return { filename: name, text: text !== null && size > PREVIEW_BYTES ? `${text}\n…` : text, bytes: size };
  });
}
