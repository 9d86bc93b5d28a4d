/**
 * `submissions/submissions.yaml` (format 2025-09, "Example submissions"): glob patterns over submissions with the
 * verdicts they permit and require, of all tests or of those that a further pattern names.
 */
import { posix } from "node:path";
import { lookUp } from "../../protocol/model/lookup.ts";
import { isLanguage, type Language } from "../../protocol/model/language.ts";
import type { Verdict } from "../../protocol/model/verdict.ts";
import type { Warning } from "./errors.ts";
import type { Expectation, TestRule, TimeBound } from "./model.ts";
import { scoreMicros } from "./scoring.ts";
import type { YamlMap, YamlValue } from "./yaml.ts";
import { TEST_VERDICTS, verdictsBehind } from "./verdicts.ts";

export interface SubmissionRule {
  readonly pattern: string;
  readonly permitted: readonly Verdict[] | undefined;
  readonly required: readonly Verdict[] | undefined;
  readonly scoreMicros: { readonly min: number; readonly max: number } | undefined;
  readonly language: Language | undefined;
  readonly entrypoint: string | undefined;
  /** `use_for_time_limit`; undefined where not said. */
  readonly boundsTimeLimit: TimeLimitUse | undefined;
  readonly message: string | undefined;
  /** Rules for single tests and groups. */
  readonly tests: readonly (TestRule & { readonly boundsTimeLimit: TimeLimitUse | undefined })[];
}

type TimeLimitUse = "lower" | "upper" | "by-verdicts" | "never";

/** The empty rule. */
export const NO_RULE: Omit<SubmissionRule, "pattern"> = {
  permitted: undefined,
  required: undefined,
  scoreMicros: undefined,
  language: undefined,
  entrypoint: undefined,
  boundsTimeLimit: undefined,
  message: undefined,
  tests: [],
};

const [AC, WA, TLE, RTE] = [verdictsBehind("AC"), verdictsBehind("WA"), verdictsBehind("TLE"), verdictsBehind("RTE")];
/** The format's four verdicts. Its RTE covers several of dikast's. */
const VERDICTS: Readonly<Record<string, readonly Verdict[]>> = { AC, WA, TLE, RTE };

const KEYS = [
  "language",
  "entrypoint",
  "authors",
  "model_solution",
  "permitted",
  "required",
  "score",
  "message",
  "use_for_time_limit",
];

const TEST_KEYS = ["permitted", "required", "score", "message", "use_for_time_limit"];
const TEST_PATTERN = /^(?:sample|secret|\*)/;
const ALTERNATIVES_MAX = 64;

export function readSubmissionRules(map: YamlMap, warn: (warning: Warning) => void): SubmissionRule[] {
  return map.entries().map(({ name, value }) => {
    const rule = value.map();
    for (const { name: key, position, message } of rule.unknown(KEYS)) {
      if (!TEST_PATTERN.test(key)) warn({ ...position, message });
    }
    const language = rule.get("language");
    const score = rule.get("score");
    return {
      pattern: patternOf(name, value),
      permitted: verdicts(rule.get("permitted")),
      required: verdicts(rule.get("required")),
      scoreMicros: score === undefined ? undefined : readScore(score),
      language: language === undefined || !isLanguage(language.string()) ? undefined : (language.string() as Language),
      entrypoint: rule.get("entrypoint")?.string(),
      boundsTimeLimit: readTimeLimitUse(rule.get("use_for_time_limit")),
      message: rule.get("message")?.string(),
      tests: rule.entries().flatMap((entry) => (TEST_PATTERN.test(entry.name) ? readTestRule(entry, warn) : [])),
    };
  });
}

function readTestRule(
  { name, value }: { readonly name: string; readonly value: YamlValue },
  warn: (warning: Warning) => void,
): SubmissionRule["tests"] {
  const map = value.map();
  for (const { position, message } of map.unknown(TEST_KEYS)) warn({ ...position, message });
  const permitted = verdicts(map.get("permitted"));
  const required = verdicts(map.get("required"));
  const message = map.get("message")?.string();
  const score = map.get("score");
  return [
    {
      pattern: patternOf(name, value),
      permitted,
      required,
      ...(message === undefined ? {} : { message }),
      ...(score === undefined ? {} : { scoreMicros: readScore(score) }),
      boundsTimeLimit: readTimeLimitUse(map.get("use_for_time_limit")),
    },
  ];
}

/** Matching expands the braces, and the format has no ranges such as `{1..1000000}`. */
function patternOf(name: string, value: YamlValue): string {
  const alternatives = name.split("{").reduce((count, part) => count * part.split(",").length, 1);
  if (alternatives <= ALTERNATIVES_MAX && !/\{.*\.\./s.test(name)) return name;
  return value.fail(`a pattern can have at most ${ALTERNATIVES_MAX} alternatives, and no range in braces`);
}

function verdicts(value: YamlValue | undefined): readonly Verdict[] | undefined {
  if (value === undefined) return undefined;
  return value.strings().flatMap((name) => lookUp(VERDICTS, name) ?? value.expected("a list of AC, WA, TLE, RTE"));
}

function readScore(value: YamlValue): { min: number; max: number } {
  if (!value.isList) return { min: scoreMicros(value.number()), max: scoreMicros(value.number()) };
  const [min, max, extra] = value.list();
  if (min === undefined || max === undefined || extra !== undefined) return value.expected("a number or two numbers");
  return { min: scoreMicros(min.number()), max: scoreMicros(max.number()) };
}

function readTimeLimitUse(value: YamlValue | undefined): TimeLimitUse | undefined {
  if (value === undefined) return undefined;
  const word = value.isString ? value.string() : "";
  if (word === "lower" || word === "upper") return word;
  return value.boolean() ? "by-verdicts" : "never";
}

/** format 2025-09, "Default directories". */
const FOLDERS: Readonly<Record<string, Pick<SubmissionRule, "permitted" | "required">>> = {
  accepted: { permitted: AC, required: undefined },
  rejected: { permitted: undefined, required: [...RTE, ...TLE, ...WA] },
  wrong_answer: { permitted: [...AC, ...WA], required: WA },
  time_limit_exceeded: { permitted: [...AC, ...TLE], required: TLE },
  run_time_error: { permitted: [...AC, ...RTE], required: RTE },
  brute_force: { permitted: [...AC, ...RTE, ...TLE], required: [...RTE, ...TLE] },
};

/** A rule named after a default folder overrides that folder's defaults, key by key. */
export function withDefaults(rule: SubmissionRule): SubmissionRule {
  const byDefault = lookUp(FOLDERS, rule.pattern);
  if (byDefault === undefined) return rule;
  return {
    ...rule,
    permitted: rule.permitted ?? byDefault.permitted,
    required: rule.required ?? byDefault.required,
  };
}

/** The time limit bounds that the rules imply for a submission in `folder`. */
export function timeBoundsOf(folder: string, rules: readonly SubmissionRule[]): readonly TimeBound[] {
  const own = rules.some(({ pattern }) => pattern === folder);
  const byFolder = lookUp(FOLDERS, folder);
  const all = own || byFolder === undefined ? rules : [{ ...NO_RULE, ...byFolder, pattern: folder }, ...rules];
  return all.flatMap((rule) =>
    [{ ...rule, pattern: undefined }, ...rule.tests].flatMap((each): readonly TimeBound[] => {
      const { permitted, required, pattern, boundsTimeLimit = "by-verdicts" } = each;
      if (boundsTimeLimit === "never") return [];
      if (boundsTimeLimit !== "by-verdicts") return [{ type: boundsTimeLimit, pattern }];
      const isLower = permitted?.includes("TLE") === false;
      return [
        ...(isLower ? [{ type: "lower", pattern } as const] : []),
        ...(required?.join() === "TLE" ? [{ type: "upper", pattern } as const] : []),
      ];
    }),
  );
}

/**
 * Rules of the default folders, which `submissions.yaml` may replace by the same name (format 2025-09, "Default
 * directories").
 */
export function rulesFor(path: string, rules: readonly SubmissionRule[]): readonly SubmissionRule[] {
  return rules.filter((rule) => globMatches(rule.pattern, path.normalize("NFC")));
}

/**
 * What the final verdict must be, given the rules. Judging stops at the first failed test, so the final verdict of a
 * rejected submission is one that is permitted, and one that is required where it can decide.
 */
export function expectationOfRules(
  folder: Expectation | undefined,
  rules: readonly SubmissionRule[],
): Expectation | undefined {
  let allowed: readonly Verdict[] | undefined = folder?.verdicts;
  for (const rule of rules) {
    const permitted = rule.permitted;
    const required = rule.required;
    if (permitted === undefined && required === undefined) continue;
    let wanted = required ?? permitted ?? [];
    if (permitted !== undefined) wanted = wanted.filter((verdict) => permitted.includes(verdict));
    // The folder's own name replaces its default; every other pattern adds to it.
    const replaces = !rule.pattern.includes("/");
    allowed = allowed === undefined || replaces ? wanted : allowed.filter((verdict) => wanted.includes(verdict));
  }
  const score = rules.findLast((rule) => rule.scoreMicros !== undefined)?.scoreMicros;
  const tests = testRules(rules);
  // If the rules cover only single tests, any final verdict is possible.
  if (allowed === undefined && tests.length > 0) allowed = TEST_VERDICTS;
  if (allowed === undefined || allowed.length === 0) return folder;
  const source = rules.length === 0 ? (folder?.source ?? "submissions.yaml") : "submissions.yaml";
  return {
    ...folder,
    verdicts: allowed,
    source,
    ...(score === undefined ? {} : { scoreMicros: score }),
    ...(tests.length === 0 ? {} : { tests }),
  };
}

/**
 * The rules that must be checked test by test. There are none if the final verdict implies them, which is when no test
 * is named and every permitted failure is also required.
 */
function testRules(rules: readonly SubmissionRule[]): readonly TestRule[] {
  const found = rules.flatMap(({ permitted, required, message, tests: named }): readonly TestRule[] => {
    const tests = named.flatMap(({ boundsTimeLimit: _use, ...rule }) => (isSilent(rule) ? [] : [rule]));
    const whole = { pattern: undefined, permitted, required, ...(message === undefined ? {} : { message }) };
    return permitted === undefined && required === undefined && message === undefined ? tests : [whole, ...tests];
  });
  const plain = found.every(({ pattern, permitted, required, message }) => {
    if (message !== undefined) return false;
    const failures = permitted?.filter((verdict) => verdict !== "AC") ?? [];
    return pattern === undefined && (required === undefined || failures.every((verdict) => required.includes(verdict)));
  });
  return plain ? [] : found;
}

/** Whether a rule concerns only the time limit. */
function isSilent({ permitted, required, message, scoreMicros }: TestRule): boolean {
  return [permitted, required, message, scoreMicros].every((each) => each === undefined);
}

export interface TestFinding {
  readonly id: string;
  readonly verdict: Verdict;
  /** The validator's message for judges, or empty if it is not known. */
  readonly message?: string;
}

/**
 * Describes the first rule that the test results break, or returns undefined. `groupMicros` has the groups' points by
 * id, if known. Tests that did not run, because their group depends on a failed one, are ignored.
 */
export function brokenTestRule(
  rules: readonly TestRule[],
  tests: readonly TestFinding[],
  groupMicros: ReadonlyMap<string, number> = new Map(),
): string | undefined {
  for (const { pattern, permitted, required, message, scoreMicros } of rules) {
    const named = tests.filter(({ id }) => pattern === undefined || globMatches(pattern, id));
    const odd = permitted === undefined ? undefined : named.find(({ verdict }) => !permitted.includes(verdict));
    if (odd !== undefined) return `${odd.verdict} on ${odd.id} is not permitted`;
    const where = pattern === undefined ? "" : ` of "${pattern}"`;
    if (required !== undefined && named.length > 0 && !named.some(({ verdict }) => required.includes(verdict)))
      return `no test${where} got ${required.join(" or ")}`;
    if (message !== undefined && named.length > 0 && !named.some((test) => test.message?.includes(message) === true))
      return `no judge's message${where} says "${message}"`;
    if (scoreMicros === undefined || pattern === undefined) continue;
    const { min, max } = scoreMicros;
    for (const [id, points] of groupMicros) {
      const above = id.slice(0, Math.max(0, id.lastIndexOf("/")));
      // The rule applies to the named group, not to its subgroups.
      if (!globMatches(pattern, id) || globMatches(pattern, above) || (points >= min && points <= max)) continue;
      return `"${id}" got ${points / 1e6} points, not ${min === max ? "" : `${min / 1e6} to `}${max / 1e6}`;
    }
  }
  return undefined;
}

/** A pattern that matches a folder matches its contents. */
export function globMatches(pattern: string, path: string): boolean {
  return posix.matchesGlob(path, pattern) || posix.matchesGlob(path, `${pattern}/**`);
}
