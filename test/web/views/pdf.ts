/** PDF statements. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { ProblemPage } from "../../../src/api/operations/index.ts";
import { NO_BROWSER } from "../browser.ts";
import { fakeContest } from "../contest.ts";
import { openStage } from "../stage.ts";
import { leave, newContext, openAt } from "./browser.ts";

test("page: a PDF statement: every page is drawn, with its words", { skip: NO_BROWSER }, async () => {
  const printer = await (await newContext()).newPage();
  await printer.setContent('<p>Given n ferries</p><p style="break-before: page">Print their number</p>');
  const pdf = await printer.pdf();
  await printer.context().close();
  const made = fakeContest({ teams: 3, problems: 1 });
  const limits = { timeMs: 1000, memoryMiB: 256, codeKiB: 128 } as ProblemPage["limits"];
  const statement = { language: "en", title: "Ferries", format: "pdf", file: "problem.en.pdf" } as const;
  const problem: ProblemPage = {
    id: "problem-a",
    label: "A",
    name: "Ferries",
    scoring: false,
    interactive: false,
    passes: 1,
    limits,
    languages: ["cpp"],
    statements: [statement],
    samples: [],
    attachments: [],
  };
  const answers = { ...made.answers, "problem-page": { type: "problem-page", page: problem } };
  const stage = await openStage(answers, made.hello, () => pdf);
  try {
    const page = await (await newContext()).newPage();
    await openAt(page, stage, "problems/A");
    await page.locator(".pdf-text").nth(1).getByText("Print their number").waitFor();
    assert.match((await page.locator(".pdf-text").first().textContent()) ?? "", /Given n ferries/);
    // Each page must have some dark pixels.
    const dark = `[...document.querySelectorAll(".pdf-page canvas")].map((canvas) =>
      canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height).data.some((value, at) => at % 4 === 0 && value < 99))`;
    assert.deepEqual(await page.evaluate(dark), [true, true]);
  } finally {
    await leave(stage);
  }
});
