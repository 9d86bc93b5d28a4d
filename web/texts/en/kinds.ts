/** Output-only and optimization problems, and rankings by time or memory. */
import { translated } from "../translated.ts";

export const kindsTexts = translated("kinds", {
  answers: "Answers",
  editor: "Editor",
  intro: (example: string) =>
    `Download the inputs, and upload one or more answers or a zip of them. Name each answer after its input, such as ${example}.`,
  downloadAll: "Download all inputs",
  choose: "Choose files or a zip",
  drop: "Drop the answers here",
  input: "Input",
  answer: "Answer",
  best: "Your best",
  chooseFor: (test: string) => `Choose the answer to test ${test}`,
  chooseOne: "Choose a file",
  remove: (test: string) => `Remove the answer to test ${test}`,
  leftOut: (files: string) => `These files answer no test and are left out: ${files}`,
  unreadable: (file: string) =>
    `${file} cannot be read. It may be damaged, protected by a password or compressed in an unusual way.`,
  twice: (first: string, second: string, test: string) => `${first} and ${second} both answer test ${test}.`,
  tooLarge: (file: string, limit: string) => `${file} is larger than the limit of ${limit}.`,
  tooMuch: (limit: string) =>
    `The answers are too large for one submission. Submit them in several parts; each may take ${limit} when compressed.`,
  none: (example: string) => `No file answers a test. Name each answer after its input, such as ${example}.`,
  byTest: "Result of each test",
  average: "Value shows the average over all tests.",
  ruleOutput: (labels: string) => `Output-only problems: ${labels}. You submit answer files instead of a program.`,
  ruleCombined: "In an output-only problem, your best answer to each test counts, over all submissions.",
  ruleAllAtOnce: "In an output-only problem, one submission must answer all tests correctly.",
  ruleMax: (labels: string) =>
    `${labels}: each test is worth an equal share of the points, multiplied by your value ÷ the highest value that anyone has reached.`,
  ruleMin: (labels: string) =>
    `${labels}: each test is worth an equal share of the points, multiplied by the lowest value that anyone has reached ÷ your value.`,
  ruleLast:
    "In an optimization problem, a failed test earns nothing. If you submit programs, your last one that compiles counts, even if it is worse. Your points change as others improve, but not through submissions that the freeze hides.",
  ruleAverage: "Until the final tests, only the average of your values is compared, so that the tests stay secret.",
  rankTime: "The ranking is by problems solved, then by total running time, then by penalty time.",
  rankMemory: "The ranking is by problems solved, then by total memory, then by penalty time.",
  tieTime: "Ties are broken by the number of fully solved problems, then by total running time.",
  tieMemory: "Ties are broken by the number of fully solved problems, then by total memory.",
  formulaTime:
    "A solution’s running time is that of its slowest test. For each problem, your fastest full solution counts, and these times are added. They are computed from executed instructions, so they are the same on every machine, and no language gets a discount.",
  formulaMemory:
    "A solution’s memory is its peak over all tests. For each problem, your smallest full solution counts, and these figures are added. They are the same on every machine.",
  improve: "You can submit a solved problem again to improve, without a penalty.",
  exact: "The exact figure of a full solution is public, and is not rounded.",
});
