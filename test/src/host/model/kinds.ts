/** The kinds of the model's one problem: its package, what pupils submit, and what the scoreboard must show. */
import { BASE_COST } from "../../../../sandbox/fake/runner.ts";
import { programOf, SOURCES } from "../machine.ts";

const MODERN = "problem_format_version: 2025-09\nname: Sum\nuuid: sum\nlimits: { time_limit: 1 }\n";
const CHECKER = [
  "when 10: feedback score.txt 10",
  "when 10: exit 42",
  "when 40: feedback score.txt 40",
  "when 40: exit 42",
  "exit 43",
];

const verdictOf = ({ override, judged }) => override ?? judged;
const isAccepted = (each) => verdictOf(each) === "AC";
const byTests = ({ hasRightTests }, { program }) => (program === "AC" && !hasRightTests ? "WA" : program);
const withSource = (source, salt) => ({ ...programOf("AC"), source: btoa(`${source}# ${salt}\n`) });
const valueOf = ({ variant }) => (variant === 0 ? 10 : 40);
const lastOf = (made) => made.findLast((each) => verdictOf(each) !== "CE");
/** Variant 0 answers the first test, 1 the second, and 2 both. */
const rightAnswers = ({ hasRightTests }, { program, variant }) =>
  program === "AC" ? [variant !== 1 && hasRightTests, variant !== 0] : [false, false];

const valueIn = (last) => (last?.override === undefined && last?.judged === "AC" ? valueOf(last) : 0);

/**
 * `request` is what a pupil sends for a program that is meant to get a verdict, in one of three variants. `judge` is
 * its verdict with the present tests. `cell` is a pupil's result, from the pupil's submissions and everyone's.
 */
export const KINDS = {
  ordinary: {
    request: ({ program }, salt) => programOf(program, salt),
    judge: byTests,
    cell: (made) => ({ solved: made.some(isAccepted) }),
  },
  fastest: {
    settings: "rank_by: time\n",
    request: ({ program, variant }, salt) => withSource(`${SOURCES[program]}# @FAKE@ cost ${variant + 1}\n`, salt),
    judge: byTests,
    cell: (made) => {
      const costs = made
        .filter((each) => isAccepted(each) && each.judged === "AC")
        .map(({ variant }) => BASE_COST + variant + 1);
      return { solved: made.some(isAccepted), measured: costs.length === 0 ? undefined : Math.min(...costs) };
    },
  },
  "output-only": {
    files: {
      "sum/problem.yaml": `${MODERN}type: [scoring, submit-answer]\n`,
      "sum/data/secret/2.in": "3 4\n",
      "sum/data/secret/2.ans": "7\n",
    },
    request: ({ program, variant }, salt) => {
      const files = [
        ["1.out", 42],
        ["2.out", 7],
      ].filter((_, test) => variant === 2 || variant === test);
      const [main, ...companions] = files.map(([name, answer]) => ({
        filename: program === "CE" ? `stray-${name}` : name,
        source: btoa(`${program === "AC" ? answer : 0}${" ".repeat(salt)}\n`),
      }));
      return { problem: "sum", language: "text", ...main, companions };
    },
    judge: (contest, each) => {
      each.right = rightAnswers(contest, each);
      return each.program === "CE" ? "CE" : each.right.every(Boolean) ? "AC" : "WA";
    },
    cell: (made) => {
      const answered = [0, 1].filter((test) =>
        made.some(({ override, right }) => override === undefined && right[test]),
      );
      const points = made.some(({ override }) => override === "AC") ? 100 : 50 * answered.length;
      return { solved: points === 100, points };
    },
  },
  optimization: {
    files: {
      "sum/problem.yaml": `${MODERN}optimization: maximize\n`,
      "sum/output_validator/check.py": CHECKER.map((line) => `# @FAKE@ ${line}\n`).join(""),
    },
    request: (each, salt) =>
      withSource(each.program === "AC" ? `# @FAKE@ print ${valueOf(each)}\n` : SOURCES[each.program], salt),
    judge: (_contest, { program }) => program,
    cell: (made, all) => {
      const last = lastOf(made);
      const best = Math.max(1, ...all.map((each) => valueIn(lastOf(each))));
      return {
        solved: last !== undefined && isAccepted(last),
        points: last?.override === "AC" ? 100 : (100 * valueIn(last)) / best,
      };
    },
  },
};
