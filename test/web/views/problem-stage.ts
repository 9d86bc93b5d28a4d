/** Opens one problem of a fake contest. A test overrides the node's replies that it is about. */
import type { Page } from "playwright-core";
import { fakeContest, hashOf } from "../contest.ts";
import { type Answers, openStage, type Stage } from "../stage.ts";

export const contest = fakeContest({ teams: 3, problems: 1 });

export const PROBLEM = {
  id: "problem-a",
  label: "A",
  name: "Problem A",
  scoring: false,
  interactive: false,
  passes: 1,
  limits: { timeMs: 1000, memoryMiB: 256, codeKiB: 128 },
  languages: ["cpp", "python3"],
  statements: [{ language: "en", title: "Problem A", format: "html", html: "<p>Read.</p>", warnings: [] }],
  samples: [{ type: "run", name: "1", input: "1\n", answer: "2\n", cut: false }],
  attachments: [],
};

export const RUN = {
  sample: null,
  verdict: "AC",
  virtualMs: 1,
  memoryBytes: 1,
  exitCode: 0,
  errors: "",
  cut: false,
  expected: null,
  turns: null,
  remark: null,
};

export function submissionView(number: number, fields: object = {}) {
  const unknown = [
    "receivedAt",
    "progress",
    "verdict",
    "scoreMicros",
    "costMax",
    "memoryBytesMax",
    "tests",
    "compileLog",
    "refusal",
  ];
  return {
    ...Object.fromEntries(unknown.map((field) => [field, null])),
    submission: hashOf(number),
    phase: "queued",
    submitter: contest.own,
    problem: PROBLEM.id,
    language: "cpp",
    sentAt: Date.now(),
    attempt: 1,
    practice: false,
    ...fields,
  };
}

export async function problemStage(answers: Answers): Promise<Stage> {
  return await openStage(
    { ...contest.answers, "problem-page": { type: "problem-page", page: PROBLEM }, ...answers },
    contest.hello,
  );
}

export async function showProblem(page: Page, stage: Stage) {
  await page.goto(stage.address);
  await page.getByRole("link", { name: "Problem A" }).click();
  await page.locator(".cm-content").waitFor();
  const count = (name: string): number => stage.asked.filter(({ operation }) => operation === name).length;
  return { stage, page, count };
}
