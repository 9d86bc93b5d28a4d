/** `problem.xml` of Polygon (https://polygon.codeforces.com), read into what we use of it. */
import { lookUp } from "../../../protocol/model/lookup.ts";
import { TESTS_MAX } from "../bounds.ts";
import { unknownSetting } from "../leftovers.ts";
import { PolygonError } from "./errors.ts";
import { child, children, parseXml, type XmlElement } from "./xml.ts";

export interface PolygonTest {
  /** The test's number from 1, which fills the path patterns. */
  readonly number: number;
  readonly sample: boolean;
  readonly points: number | undefined;
  readonly group: string | undefined;
  /** The command line that generates it. */
  readonly command: string | undefined;
  /** The file that has the test, if the generator writes several. */
  readonly fromFile: string | undefined;
}

export interface PolygonGroup {
  readonly name: string;
  readonly policy: "complete-group" | "each-test";
  readonly points: number | undefined;
  readonly dependencies: readonly string[];
}

export interface PolygonSource {
  readonly path: string;
  /** `cpp.g++17`, `python.3`. */
  readonly type: string;
}

export interface PolygonProblem {
  readonly shortName: string;
  readonly url: string | undefined;
  /** By Polygon's name of the language: `english`. */
  readonly names: ReadonlyMap<string, string>;
  readonly timeMs: number;
  readonly memoryBytes: number;
  readonly inputPattern: string;
  readonly answerPattern: string;
  readonly tests: readonly PolygonTest[];
  readonly groups: readonly PolygonGroup[];
  readonly statements: readonly { readonly language: string; readonly path: string; readonly type: string }[];
  readonly tutorials: PolygonProblem["statements"];
  readonly checker: (PolygonSource & { readonly name: string | undefined }) | undefined;
  readonly interactor: PolygonSource | undefined;
  /** A run-twice problem's second run gets what the first one leads to. It may talk to the interactor again. */
  readonly secondRun: "plain" | "interactive" | undefined;
  /** The paths of the sources of generators and other programs. */
  readonly executables: readonly string[];
  readonly validators: readonly PolygonSource[];
  readonly solutions: readonly (PolygonSource & { readonly tag: string })[];
  readonly resources: readonly string[];
  readonly tags: readonly string[];
  /** Resources that are compiled or run with solutions. `types` is a pattern such as `cpp.*`. */
  readonly graders: readonly { readonly path: string; readonly types: string }[];
  /** Empty for standard input and output. */
  readonly inputFile: string;
  readonly outputFile: string;
  /** The checker's points are a percentage of the test's. */
  readonly isPercent: boolean;
  /** What problem.xml has besides. */
  readonly warnings: readonly string[];
}

const FILE = "problem.xml";
const TIME_MS_MAX = 600_000;

/** @throws PolygonError with file and line. */
export function readProblemXml(text: string): PolygonProblem {
  const root = parseXml(text, FILE);
  if (root.name !== "problem") fail("does not describe a Polygon problem", root);
  const judging = child(root, "judging");
  const testset = chosenTestset(judging) ?? fail('has no "testset"', root);
  const named = (key: string): string | undefined => judging?.attributes[key];
  return {
    shortName: root.attributes["short-name"] ?? fail('has no "short-name"', root),
    url: root.attributes["url"],
    names: new Map(
      children(root, "names", "name").map((name) => [
        name.attributes["language"] ?? "english",
        name.attributes["value"] ?? "",
      ]),
    ),
    timeMs: number(child(testset, "time-limit"), testset, 1, TIME_MS_MAX),
    memoryBytes: number(child(testset, "memory-limit"), testset, 1, 2 ** 40),
    inputPattern: child(testset, "input-path-pattern")?.text ?? fail('has no "input-path-pattern"', testset),
    answerPattern: child(testset, "answer-path-pattern")?.text ?? fail('has no "answer-path-pattern"', testset),
    tests: readTests(testset),
    groups: children(testset, "groups", "group").map(readGroup),
    statements: children(root, "statements", "statement").map(readDocument),
    tutorials: children(root, "tutorials", "tutorial").map(readDocument),
    checker: readChecker(child(root, "assets", "checker")),
    interactor: sourceOf(child(root, "assets", "interactor")),
    secondRun: secondRunOf(root, judging),
    executables: children(root, "files", "executables", "executable").flatMap((each) => sourceOf(each)?.path ?? []),
    validators: children(root, "assets", "validators", "validator").flatMap((each) => sourceOf(each) ?? []),
    solutions: children(root, "assets", "solutions", "solution").flatMap((each) => {
      const source = sourceOf(each);
      return source === undefined ? [] : [{ ...source, tag: each.attributes["tag"] ?? "accepted" }];
    }),
    resources: children(root, "files", "resources", "file").flatMap(({ attributes }) => attributes["path"] ?? []),
    tags: children(root, "tags", "tag").flatMap(({ attributes }) => attributes["value"] ?? []),
    graders: children(root, "files", "resources", "file")
      .filter((file) => children(file, "assets", "asset").some(({ attributes }) => attributes["name"] === "solution"))
      .map(({ attributes }) => ({ path: attributes["path"] ?? "", types: attributes["for-types"] ?? "" })),
    inputFile: named("input-file") ?? "",
    outputFile: named("output-file") ?? "",
    isPercent: named("treat-points-from-checker-as-percent") === "true",
    warnings: [
      ...unknownParts(root),
      ...children(judging, "testset")
        .filter((each) => each !== testset)
        .map(({ attributes }) => `the testset "${attributes["name"]}" is left out`),
    ],
  };
}

function secondRunOf(root: XmlElement, judging: XmlElement | undefined): PolygonProblem["secondRun"] {
  const count = judging?.attributes["run-count"] ?? "1";
  if (count === "1") return undefined;
  if (count !== "2") fail(`"run-count" must be 1 or 2, not "${count.slice(0, 40)}"`, judging ?? root);
  const runs = children(root, "assets", "interactor", "runs", "run").map(({ text }) => text.trim());
  if (runs.length > 0 && !runs.includes("1"))
    fail("has an interactor for the second run only, which is not supported", root);
  return runs.includes("2") ? "interactive" : "plain";
}

/** The known attributes (with @) and children of the elements that decide verdicts. */
const JUDGING_PARTS: Readonly<Record<string, string>> = {
  judging: "@cpu-name @cpu-speed @input-file @output-file @run-count @treat-points-from-checker-as-percent testset",
  testset:
    "@name time-limit memory-limit test-count input-path-pattern output-path-pattern answer-path-pattern tests groups",
  tests: "test",
  test: "@method @cmd @description @sample @points @group @from-file",
  groups: "group",
  group: "@name @points @points-policy @feedback-policy dependencies",
  assets: "checker interactor validator validators solutions programs",
};
const OTHER_PARTS = "names statements tutorials files properties stresses tags documents materials".split(" ");

/** Returns warnings about unknown parts that only describe the problem. @throws PolygonError for any other. */
function unknownParts(root: XmlElement): string[] {
  const check = (element: XmlElement): void => {
    const known = lookUp(JUDGING_PARTS, element.name)?.split(" ");
    if (known === undefined) return;
    const parts = [
      ...Object.keys(element.attributes).map((name) => `@${name}`),
      ...element.children.map(({ name }) => name),
    ];
    const unknown = parts.find((part) => !known.includes(part));
    if (unknown !== undefined)
      throw unknownSetting(`<${element.name}> has the unknown part "${unknown.replace("@", "")}"`, {
        file: FILE,
        line: element.line,
      });
    element.children.forEach(check);
  };
  root.children.forEach(check);
  return root.children
    .filter(({ name }) => !OTHER_PARTS.includes(name) && !Object.hasOwn(JUDGING_PARTS, name))
    .map(({ name }) => `<${name}> in problem.xml is not carried over`);
}

/** `tests`, as in most packages; else the last one, which is the final one. */
function chosenTestset(judging: XmlElement | undefined): XmlElement | undefined {
  const testsets = children(judging, "testset");
  return testsets.find((each) => each.attributes["name"] === "tests") ?? testsets.at(-1);
}

function readTests(testset: XmlElement): PolygonTest[] {
  const listed = children(testset, "tests", "test");
  const counted = child(testset, "test-count");
  const count = counted === undefined ? listed.length : number(counted, testset, 0, TESTS_MAX);
  if (listed.length > TESTS_MAX) fail(`has more than ${TESTS_MAX} tests`, testset);
  return Array.from({ length: Math.max(count, listed.length) }, (_, index) => {
    const attributes = listed[index]?.attributes ?? {};
    const points = attributes["points"];
    return {
      number: index + 1,
      sample: attributes["sample"] === "true",
      points: points === undefined ? undefined : finite(points, listed[index] ?? testset),
      group: attributes["group"],
      command: attributes["cmd"],
      fromFile: attributes["from-file"],
    };
  });
}

function readGroup(element: XmlElement): PolygonGroup {
  const { name, points, "points-policy": policy } = element.attributes;
  if (policy !== undefined && policy !== "each-test" && policy !== "complete-group")
    fail(`the points policy "${policy}" is not known`, element);
  return {
    name: name ?? fail("a group needs a name", element),
    policy: policy === "each-test" ? "each-test" : "complete-group",
    points: points === undefined ? undefined : finite(points, element),
    dependencies: children(element, "dependencies", "dependency").flatMap(
      ({ attributes }) => attributes["group"] ?? [],
    ),
  };
}

function readChecker(element: XmlElement | undefined): PolygonProblem["checker"] {
  const source = sourceOf(element);
  return source === undefined ? undefined : { ...source, name: element?.attributes["name"] };
}

function sourceOf(element: XmlElement | undefined): PolygonSource | undefined {
  const source = child(element, "source");
  const path = source?.attributes["path"];
  return path === undefined ? undefined : { path, type: source?.attributes["type"] ?? "" };
}

function number(element: XmlElement | undefined, parent: XmlElement, min: number, max: number): number {
  if (element === undefined) return fail("lacks a required number (time-limit, memory-limit)", parent);
  const value = finite(element.text, element);
  return Number.isSafeInteger(value) && value >= min && value <= max
    ? value
    : fail(`"${element.name}" must be a whole number between ${min} and ${max}`, element);
}

function finite(text: string, at: XmlElement): number {
  const value = text.trim() === "" ? Number.NaN : Number(text);
  return Number.isFinite(value) ? value : fail(`"${text.slice(0, 40)}" is not a number`, at);
}

function fail(message: string, { line }: XmlElement): never {
  throw new PolygonError("DIKAST_POLYGON_BAD_VALUE", message, { file: FILE, line });
}

/** Fills a pattern like `tests/%02d.a` with a number. Returns undefined if the pattern is invalid. */
export function filledPattern(pattern: string, value: number): string | undefined {
  const match = /^([^%]*)%(0?)(\d?)d([^%]*)$/.exec(pattern);
  if (match === null) return undefined;
  const [, before = "", zero = "", width = "", after = ""] = match;
  return `${before}${String(value).padStart(Number(width || "0"), zero === "0" ? "0" : " ")}${after}`.replaceAll(
    "\\",
    "/",
  );
}

function readDocument({ attributes }: XmlElement): PolygonProblem["statements"][number] {
  return {
    language: attributes["language"] ?? "english",
    path: attributes["path"] ?? "",
    type: attributes["type"] ?? "",
  };
}
