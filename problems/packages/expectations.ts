/**
 * What example submissions must get: by their folder (formats legacy and 2025-09, "Example submissions", and DOMjudge's
 * names), and by `@EXPECTED_RESULTS@:` tags in the source (DOMjudge, "problem format").
 */
import { lookUp } from "../../protocol/model/lookup.ts";
import type { Verdict } from "../../protocol/model/verdict.ts";
import type { Expectation } from "./model.ts";
import { TEST_FAILURES, TEST_VERDICTS } from "./verdicts.ts";

const REJECTED: readonly Verdict[] = [...TEST_FAILURES, "CE"];

/**
 * Final verdicts by folder. The formats have no MLE, so a program that exceeds the memory limit belongs in
 * `run_time_error`.
 */
const FOLDERS: Readonly<Record<string, readonly Verdict[]>> = {
  accepted: ["AC"],
  correct: ["AC"],
  partially_accepted: ["AC"],
  // Correct, but too slow for a strict limit. The limit is not derived from these.
  slow_accepted: ["AC", "TLE"],
  wrong_answer: ["WA"],
  no_output: ["WA"],
  presentation_error: ["WA"],
  time_limit_exceeded: ["TLE"],
  timelimit: ["TLE"],
  run_time_error: ["RE", "MLE"],
  runtime_error: ["RE", "MLE"],
  run_error: ["RE", "MLE"],
  memory_limit_exceeded: ["MLE"],
  memory_limit: ["MLE"],
  output_limit_exceeded: ["OLE"],
  output_limit: ["OLE"],
  compile_error: ["CE"],
  compiler_error: ["CE"],
  compile_time_error: ["CE"],
  rejected: REJECTED,
  brute_force: ["RE", "TLE", "MLE"],
};

const TAGS: Readonly<Record<string, readonly Verdict[]>> = {
  CORRECT: ["AC"],
  ACCEPTED: ["AC"],
  AC: ["AC"],
  "WRONG-ANSWER": ["WA"],
  WRONGANSWER: ["WA"],
  WA: ["WA"],
  "PRESENTATION-ERROR": ["WA"],
  "NO-OUTPUT": ["WA"],
  TIMELIMIT: ["TLE"],
  "TIME-LIMIT": ["TLE"],
  "TIME-LIMIT-EXCEEDED": ["TLE"],
  TLE: ["TLE"],
  "RUN-ERROR": ["RE", "MLE"],
  "RUN-TIME-ERROR": ["RE", "MLE"],
  "RUNTIME-ERROR": ["RE", "MLE"],
  RTE: ["RE", "MLE"],
  RE: ["RE"],
  MEMLIMIT: ["MLE"],
  "MEMORY-LIMIT": ["MLE"],
  "MEMORY-LIMIT-EXCEEDED": ["MLE"],
  MLE: ["MLE"],
  "OUTPUT-LIMIT": ["OLE"],
  "OUTPUT-LIMIT-EXCEEDED": ["OLE"],
  OLE: ["OLE"],
  "COMPILER-ERROR": ["CE"],
  "COMPILE-ERROR": ["CE"],
  CE: ["CE"],
};

/** Returns undefined for `mixed` and for unknown folders. */
export function expectationOfFolder(folder: string): Expectation | undefined {
  const verdicts = lookUp(FOLDERS, folder.toLowerCase().replaceAll("-", "_"));
  if (verdicts === undefined) return undefined;
  const partial = folder === "partially_accepted";
  return { verdicts, source: `folder ${folder}`, ...(partial ? { partial } : {}) };
}

/**
 * Parses the source's first tags, ignoring unknown names. Returns undefined if there is no tag or no known name. A
 * number after `@EXPECTED_SCORE@:` is the score, and other words there are read as verdicts.
 */
export function expectationOfTag(source: string): Expectation | undefined {
  const score = valueOfTag(source, "SCORE");
  const results = valueOfTag(source, "RESULTS");
  const points = score !== undefined && /^[0-9]+(?:\.[0-9]+)?$/.test(score) ? score : undefined;
  const names = (results ?? (points === undefined ? score : undefined) ?? "")
    .split(",")
    .map((name) => name.trim().toUpperCase().replaceAll("_", "-").replaceAll(" ", "-"));
  const verdicts = [...new Set(names.flatMap((name) => TAGS[name] ?? []))];
  if (points === undefined) return verdicts.length === 0 ? undefined : { verdicts, source: "tag @EXPECTED_RESULTS@" };
  // DOMjudge gives points to a submission that fails a test, and reports the failure. Here it may be accepted with
  // fewer points.
  const named = verdicts.length === 0 ? TEST_VERDICTS : verdicts;
  return {
    verdicts: Number(points) > 0 ? [...new Set<Verdict>([...named, "AC"])] : named,
    source: "tag @EXPECTED_SCORE@",
    scoreMicros: rangeOf(points),
    ...(Number(points) > 0 && verdicts.length > 0 && !verdicts.includes("AC") ? { failsWithPoints: true } : {}),
  };
}

function valueOfTag(source: string, tag: "RESULTS" | "SCORE"): string | undefined {
  return new RegExp(`@EXPECTED_${tag}@:([^\\r\\n]*)`)
    .exec(source)?.[1]
    ?.replace(/(?:\*\/|-->|"""|''').*$/, "")
    .trim();
}

/** `95.35` matches every score that rounds to it. */
function rangeOf(points: string): { readonly min: number; readonly max: number } {
  const decimals = points.includes(".") ? points.length - points.indexOf(".") - 1 : 0;
  const micros = Math.round(Number(points) * 1_000_000);
  const half = decimals === 0 ? 0 : Math.round(1_000_000 / 10 ** decimals / 2);
  return { min: micros - half, max: micros + half };
}

/** Combines both if they are compatible. Otherwise the tag wins, because it was written for this particular file. */
export function combinedExpectation(
  folder: Expectation | undefined,
  tag: Expectation | undefined,
): { readonly expectation: Expectation | undefined; readonly contradiction: boolean } {
  if (folder === undefined || tag === undefined) return { expectation: tag ?? folder, contradiction: false };
  const both = folder.verdicts.filter((verdict) => tag.verdicts.includes(verdict));
  if (both.length === 0) return { expectation: tag, contradiction: true };
  return {
    expectation: { ...folder, ...tag, verdicts: both, source: `${folder.source}, ${tag.source}` },
    contradiction: false,
  };
}
