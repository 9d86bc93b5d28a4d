/** The description of a run, as the terminal prints it. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { FULL } from "../../bin/commands/judging/excerpts.ts";
import { passedText, runText } from "../../bin/commands/judging/tried.ts";
import { otherTerminal } from "../../bin/support/output.ts";
import { printForUpsolving } from "../../bin/support/upsolving.ts";
import { describeRun } from "../../protocol/model/run-description.ts";
import { compareOutput, parseComparisonRules } from "../../sandbox/judging/default-validator.ts";

const RUN = {
  sample: "1",
  verdict: "WA",
  output: "",
  expected: null,
  errors: "",
  turns: null,
  remark: null,
  cut: false,
};
const textOf = (run, room) => runText({ ...RUN, ...run }, { name: "t", sources: [], room });
const numbers = (count, separator = "\n") => Array.from({ length: count }, (_, index) => index + 1).join(separator);

test("result: the cause comes before the input, and after a crash standard error comes before the output", () => {
  const run = { ...RUN, input: "1", expected: "2", errors: "e", remark: "r", cut: true };
  const order = (verdict) =>
    describeRun({ ...run, verdict })
      .map(({ type }) => type)
      .join(" ");
  assert.equal(order("WA"), "remark cause input difference errors cut");
  assert.equal(order("RE"), "remark cause input errors difference cut");
});

test("result: a late difference is shown with the lines around it", () => {
  const run = { expected: numbers(45), output: numbers(45).replace("25", "x") };
  assert.match(textOf(run), /got\n {2}… 21 earlier lines\n {2}22\n {2}23\n {2}24\n> x\n[^…]*… 14 more lines$/);
  assert.doesNotMatch(textOf(run, FULL), /…/);
  const wide = textOf({ expected: numbers(900, " "), output: numbers(900, " ").replace("500", "x") });
  assert.match(wide, /499 500 501[^]*\(\d+ characters\) ….* 499 x 501 .*… \(\d+ more characters\)$/);
});

test("result: the checker decides where the first difference is", () => {
  const run = { expected: numbers(45), output: numbers(45, ".0\n") };
  const at = (line) => textOf({ ...run, mismatch: { code: "number-differs", line, answerLine: line, got: "" } });
  assert.match(at(30), /^> 30$[^]*^> 30\.0$/m);
  assert.doesNotMatch(at(90_000), />/);
});

test("result: a difference beyond what a report keeps is shown too", () => {
  const [tall, wide] = [numbers(30_000), numbers(30_000, " ")].map((answer) => {
    const output = answer.replace("25000", "x");
    const { mismatch } = compareOutput(Buffer.from(output), Buffer.from(answer), parseComparisonRules([]));
    return textOf({ output: "1", expected: "1", mismatch });
  });
  assert.match(tall, /24,?996 earlier lines[^]*> 25000\n[^]*24999\n> x\n[^…]*25003\n {2}… 4,?997 more lines$/);
  assert.match(wide, /got\n {2}….* 24999 x 25001 .*…$/);
});

test("result: a passed sample shows both ends of its standard error, and a shortened output says so", () => {
  const passed = (run) => passedText({ runs: [{ ...RUN, verdict: "AC", output: numbers(45), ...run }] });
  assert.equal(passed({}), "");
  assert.match(passed({ errors: numbers(45) }), /^sample\/1: standard error\n {2}1\n[^]*… 25 more lines[^]*45$/);
  assert.match(passed({ sample: null }), /20\n {2}… 25 more lines$/);
});

test("upsolving: where the verdict lists only samples, the node finds the failed test", async () => {
  const detail = { ...RUN, test: "secret/3", input: "7", expected: "8", checkerMessage: "", truncated: false };
  const replies = { practice: { testsReleased: true }, source: { files: [] }, "failed-test": { failed: { detail } } };
  let printed = "";
  await otherTerminal.run({ isTerminal: false, write: (_stream, text) => (printed += text) }, () =>
    printForUpsolving(
      { call: async (name) => replies[name] },
      { verdict: "WA", tests: [{ id: "sample/1", verdict: "AC" }] },
    ),
  );
  assert.match(printed, /secret\/3: WA\nsecret\/3: input\n {2}7/);
});
