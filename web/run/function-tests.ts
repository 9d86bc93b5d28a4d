/** Compares a custom test of a function problem with its expected result, by the problem's own rules. */
import { isSameResult, parseResultRules } from "../../protocol/model/functions/comparison.ts";
import { NotationError, orMistake, parseSignature } from "../../protocol/model/functions/signature.ts";
import { formatBriefly } from "../../protocol/model/functions/formatting.ts";
import { parseArguments, parseValue } from "../../protocol/model/functions/values.ts";
import type { FunctionView, TestRun } from "../../src/api/views/index.ts";
import { t } from "../texts/index.ts";

/** Returns what judges the run of the custom test `number`. @throws Error if the test does not fit the signature. */
export function checkerOf(
  { signature: text, comparison }: FunctionView,
  test: { readonly input: string; readonly expected: string },
  number: number,
): (run: TestRun) => TestRun {
  const signature = parseSignature(text);
  const type = signature.result;
  const read = <T>(field: string, parse: () => T): T => {
    const value = orMistake(parse);
    if (value instanceof NotationError) throw new Error(`${t().run.test(number)} · ${field} · ${value.message}`);
    return value;
  };
  read(t().problems.arguments, () => parseArguments(test.input, signature));
  if (test.expected.trim() === "") return (run) => run;
  const expected = read(t().problems.result, () => parseValue(test.expected, type));
  return (run) => {
    const got = orMistake(() => parseValue(run.output, type));
    if (run.verdict !== "AC" || run.call === undefined || got instanceof NotationError) return run;
    const compared = { ...run, expected: test.expected };
    if (isSameResult(got, expected, parseResultRules(comparison))) return compared;
    return { ...compared, verdict: "WA", call: { ...run.call, expected: formatBriefly(expected) } };
  };
}
