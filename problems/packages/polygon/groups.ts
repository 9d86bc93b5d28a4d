/** Polygon's groups and points, as folders of the 2025-09 format with their settings. */
import { stringify } from "yaml";
import { roundedPoints } from "../scoring.ts";
import { POINTS_ARGUMENT } from "./testlib-adapter.ts";
import type { PolygonGroup, PolygonProblem, PolygonTest } from "./problem-xml.ts";

export interface TestAssignment {
  readonly test: PolygonTest;
  /** Relative to `data/`, without an extension. */
  readonly stem: string;
}

export interface TestLayout {
  readonly scoring: boolean;
  readonly places: readonly TestAssignment[];
  /** `test_group.yaml` files, and those of single tests, by path below `data/`. */
  readonly settings: ReadonlyMap<string, string>;
  readonly warnings: readonly string[];
}

interface Folder {
  /** The group's name in Polygon. */
  readonly group: string;
  readonly tests: readonly PolygonTest[];
  readonly points: number;
  readonly aggregation: "pass-fail" | "sum";
}

/** What the programs do, as far as their sources show. */
export interface ProgramTraits {
  /** The checker may give a test a part of its points. */
  readonly pointsByChecker: boolean;
  /** True if the checker reads the test's group (`checker.group()`). */
  readonly checkerAsksGroup: boolean;
  /** True if a validator does. */
  readonly validatorAsksGroup: boolean;
}

export function testLayout(problem: PolygonProblem, traits: ProgramTraits): TestLayout {
  const { tests } = problem;
  const samples = tests.filter((test) => test.sample);
  const scoring =
    tests.some((test) => (test.points ?? 0) > 0) || problem.groups.some((group) => (group.points ?? 0) > 0);
  const sampleTests = samples.map((test) => ({ test, stem: `sample/${padded(test.number)}` }));
  if (!scoring) {
    const secret = tests.filter((test) => !test.sample);
    // If every test is a sample, the problem is judged on the samples.
    const places = (secret.length > 0 ? secret : samples).map((test) => ({
      test,
      stem: `secret/${padded(test.number)}`,
    }));
    const all = [...sampleTests, ...places];
    return { scoring, places: all, settings: settingsOfTests(all, traits), warnings: [] };
  }
  return scoringLayout(problem, sampleTests, traits);
}

/** A test that is outside its group's folder passes its group to the programs in its own settings. */
function settingsOfTests(places: readonly TestAssignment[], traits: ProgramTraits): Map<string, string> {
  return new Map(
    places.flatMap(({ test, stem }) => {
      const settings = groupArguments(test.group, [], traits);
      return Object.keys(settings).length === 0 ? [] : [[`${stem}.yaml`, stringify(settings)] as const];
    }),
  );
}

function groupArguments(
  group: string | undefined,
  checkerArgs: readonly string[],
  { checkerAsksGroup, validatorAsksGroup }: ProgramTraits,
): Readonly<Record<string, readonly string[]>> {
  const named = group === undefined || group === "" ? [] : ["--group", group];
  const output = [...checkerArgs, ...(checkerAsksGroup ? named : [])];
  return {
    ...(output.length > 0 ? { output_validator_args: output } : {}),
    ...(validatorAsksGroup && named.length > 0 ? { input_validator_args: named } : {}),
  };
}

function scoringLayout(
  problem: PolygonProblem,
  sampleTests: readonly TestAssignment[],
  traits: ProgramTraits,
): TestLayout {
  const warnings: string[] = [];
  const groups = new Map(problem.groups.map((group) => [group.name, group]));
  const folders = orderedGroups(problem, warnings).flatMap((name) =>
    foldersOf(problem, groups.get(name), name, warnings),
  );
  const places: TestAssignment[] = [...sampleTests];
  const settings = settingsOfTests(sampleTests, traits);
  const names = new Map<string, string[]>();
  const { each: rounded, total } = roundedPoints(folders.map(({ points }) => points));
  for (const [index, { group, tests, aggregation }] of folders.entries()) {
    const name = `${padded(index + 1)}-${plainName(group)}`;
    names.set(group, [...(names.get(group) ?? []), `secret/${name}`]);
    const required = (groups.get(group)?.dependencies ?? []).flatMap(
      (each) => names.get(each) ?? sampleIf(sampleTests, each),
    );
    const points = rounded[index] ?? 0;
    const requirePass = [...new Set(required)];
    const each =
      aggregation === "sum" ? ["share", problem.isPercent ? "100" : String(points / tests.length)] : ["all", "0"];
    if (traits.pointsByChecker && aggregation !== "sum" && points > 0)
      warnings.push(`group "${group}" gives all of its points if the checker gives each of its tests any`);
    const pointsArgs = traits.pointsByChecker ? [POINTS_ARGUMENT, ...each] : [];
    settings.set(
      `secret/${name}/test_group.yaml`,
      stringify({
        max_score: points,
        score_aggregation: aggregation,
        ...(requirePass.length === 0 ? {} : { require_pass: requirePass }),
        ...groupArguments(group, pointsArgs, traits),
      }),
    );
    places.push(...tests.map((test) => ({ test, stem: `secret/${name}/${padded(test.number)}` })));
  }
  settings.set("secret/test_group.yaml", stringify({ max_score: total, score_aggregation: "sum" }));
  return { scoring: true, places, settings, warnings };
}

/** A group whose every test is a sample without points is stored only in `sample`. */
function sampleIf(sampleTests: readonly TestAssignment[], group: string): string[] {
  return sampleTests.some(({ test }) => test.group === group) ? ["sample"] : [];
}

/** Names of the groups that have tests worth something, dependencies first. */
function orderedGroups(problem: PolygonProblem, warnings: string[]): readonly string[] {
  const present = [...new Set(problem.tests.map((test) => test.group ?? ""))];
  const dependencies = new Map(problem.groups.map((group) => [group.name, group.dependencies]));
  const ordered: string[] = [];
  const visiting = new Set<string>();
  const visit = (name: string): void => {
    if (ordered.includes(name) || !present.includes(name)) return;
    if (visiting.has(name)) {
      warnings.push(`group "${name}" depends on itself; the dependency is left out`);
      return;
    }
    visiting.add(name);
    for (const other of dependencies.get(name) ?? []) visit(other);
    ordered.push(name);
  };
  for (const name of present) visit(name);
  return ordered;
}

/** One folder for a group; one for each test where tests of a group are worth different points. */
function foldersOf(
  problem: PolygonProblem,
  group: PolygonGroup | undefined,
  name: string,
  warnings: string[],
): readonly Folder[] {
  const tests = problem.tests.filter((test) => (test.group ?? "") === name);
  const ofTests = tests.reduce((sum, test) => sum + (test.points ?? 0), 0);
  const points = group?.points ?? ofTests;
  if (points === 0 && tests.every((test) => test.sample)) return [];
  if (group?.policy === "complete-group") return [{ group: name, tests, points, aggregation: "pass-fail" }];
  const each = new Set(tests.map((test) => test.points ?? 0));
  if (each.size <= 1) return [{ group: name, tests, points, aggregation: "sum" }];
  if (group !== undefined)
    warnings.push(`tests of group "${name}" are worth different points: each becomes its own group`);
  return tests.map((test) => ({ group: name, tests: [test], points: test.points ?? 0, aggregation: "sum" }));
}

function padded(value: number): string {
  return String(value).padStart(3, "0");
}

function plainName(group: string): string {
  return group.replaceAll(/[^A-Za-z0-9_-]+/g, "-").slice(0, 40) || "tests";
}
