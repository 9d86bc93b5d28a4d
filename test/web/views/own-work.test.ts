/** What the page keeps of a contestant's work. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { storedEntries, storeEntry } from "../../../src/api/handlers/page-storage.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { eventually } from "../../support/eventually.ts";
import { hashOf } from "../contest.ts";
import { write } from "../guests/actions.ts";
import { contest, PROBLEM, problemStage, RUN, showProblem, submissionView } from "./problem-stage.ts";
import { openProblem } from "./windows.ts";

test("page: custom tests are saved and compared, starting with the input that 0.2.0 stored", async (t) => {
  const { page } = await openProblem(t, {
    try: ({ input }: { input: string }) => ({
      type: "tried",
      verdict: "AC",
      compileLog: "",
      runs: [
        input === "crash"
          ? { ...RUN, verdict: "RE", exitCode: 1, output: "" }
          : { ...RUN, output: `${2 * Number(input)}\n` },
      ],
    }),
  });
  await page.evaluate(`localStorage.removeItem("dikast/tests/${hashOf(7)}/problem-a");
    localStorage.setItem("dikast/input/${hashOf(7)}/problem-a", '"21"')`);
  await page.reload();
  await page.getByRole("tab", { name: "Custom tests" }).click();
  await page.getByLabel("Expected output").fill(" 42 ");
  for (const [input, expected] of [
    ["1", "3"],
    ["crash", ""],
  ] as const) {
    await page.getByRole("button", { name: "Add test" }).click();
    await page.getByLabel("Input for your program").fill(input);
    await page.getByLabel("Expected output").fill(expected);
  }
  await page.reload();
  await page.getByRole("tab", { name: "Custom tests" }).click();
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await page.getByText("2 of 3 tests failed.").waitFor();
  assert.deepEqual(await page.locator(".run .verdict").allTextContents(), ["Passed", "Wrong answer", "Runtime error"]);
});

test("page: drafts: what 0.3.0 stored follows to another port, and Open in editor keeps it", async (t) => {
  const directory = await temporaryDirectory(t);
  const judged = { phase: "settled", verdict: "WA", compileLog: "", tests: [] };
  const answers = {
    submissions: { type: "submissions", submissions: [submissionView(1, judged)] },
    source: { type: "source", files: [{ filename: "main.cpp", text: "7", bytes: 1 }] },
    "page-storage": async () => ({ type: "page-storage", entries: await storedEntries(directory) }),
    "store-for-page": async (entry) => await storeEntry(directory, entry).then(() => ({ type: "done" })),
  };
  const old = await openProblem(t, answers);
  const draft = { at: 1, files: [{ name: "main.cpp", text: "// from last week" }] };
  const stored = {
    [`dikast/draft/${contest.answers.status.status.contest}/${PROBLEM.id}/cpp`]: JSON.stringify(draft),
    "dikast/theme": '"dark"',
  };
  await old.page.evaluate((entries) => Object.assign(localStorage, entries) && undefined, stored);
  await old.page.reload();
  await eventually("the node has both", async () => (await storedEntries(directory)).length === 2);

  const stage = await problemStage(answers);
  t.after(async () => await stage.close());
  const { page } = await showProblem(await old.browser.newPage(), stage);
  await page.getByText("// from last week").waitFor();
  await page.locator('html[data-theme="dark"]').waitFor();
  await write(page, "// my new idea");
  await page.getByRole("tab", { name: /^Submissions/ }).click();
  await page.getByRole("link", { name: /^Wrong answer/ }).click();
  await page.getByRole("button", { name: "Open in editor" }).click();
  await page.getByRole("log").getByText("Your previous draft is under Earlier versions").waitFor();
  await eventually("the node has the version", async () =>
    (await storedEntries(directory)).some(({ key, text }) => key.includes("versions") && text.includes("my new idea")),
  );

  await old.page.reload();
  await old.page.getByRole("button", { name: "Earlier versions" }).click();
  await old.page.locator("dialog .output", { hasText: "my new idea" }).getByRole("button", { name: "Restore" }).click();
  await old.page.locator(".cm-content", { hasText: "// my new idea" }).waitFor();
});
