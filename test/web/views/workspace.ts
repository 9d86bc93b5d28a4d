/** The editor's settings, custom tests, and the layout of results and formulas. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually } from "../../support/eventually.ts";
import { NO_BROWSER } from "../browser.ts";
import { hashOf, nodeOf } from "../contest.ts";
import { contest, openProblem, PROBLEM } from "./problem-stage.ts";

const options = { skip: NO_BROWSER };
const RUN = {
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

test("page: editor: font size, Vim keys and a personal template", options, async (t) => {
  const { page } = await openProblem(t);
  await page.getByRole("button", { name: "Settings" }).click();
  await page.getByRole("radiogroup", { name: "Editor font size" }).getByText("20").click();
  await page.getByRole("radiogroup", { name: "Editor keys" }).getByText("Vim").click();
  await page.getByText("Code templates").click();
  await page.getByLabel("Template for C++").fill("// first\n// second");
  await page.reload();
  await page.locator(".cm-vim-panel").waitFor();
  assert.equal(await page.evaluate("getComputedStyle(document.querySelector('.cm-content')).fontSize"), "20px");
  await page.locator(".cm-content").pressSequentially("ggdd");
  assert.deepEqual(await page.locator(".cm-line").allTextContents(), ["// second"]);
});

test("page: custom tests are saved and compared, starting with the input that 0.2.0 stored", options, async (t) => {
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

for (const viewport of [
  { width: 1280, height: 800 },
  { width: 390, height: 844 },
]) {
  test(
    `page: at ${viewport.width}×${viewport.height}, a failed sample's difference is fully visible`,
    options,
    async (t) => {
      const passed = { ...RUN, sample: "1", output: "1\n" };
      const failed = {
        ...RUN,
        sample: "3",
        verdict: "WA",
        output: "1\n2\n3\n4\n5\n6\n",
        expected: "1\n2\n3\n4\n5\n7\n",
      };
      const runs = [passed, { ...passed, sample: "2" }, failed];
      const { page } = await openProblem(
        t,
        { try: { type: "tried", verdict: "WA", compileLog: "", runs } },
        { viewport },
      );
      await page.getByRole("button", { name: "Run", exact: true }).click();
      await page.locator(".difference .differs").waitFor();
      await eventually(
        "nothing covers or clips its first and last row",
        async () =>
          await page.evaluate<boolean>(`[".difference-head", ".differs"].every((selector) => {
        const row = document.querySelector(selector), { left, right, top, bottom } = row.getBoundingClientRect();
        return row.contains(document.elementFromPoint(left + 2, top + 2)) && row.contains(document.elementFromPoint(right - 12, bottom - 2));
      })`),
        20_000,
      );
    },
  );
}

test("page: a formula stays on one line with its punctuation at any width", options, async (t) => {
  const html = "<p>Given some numbers (<math><mi>n</mi><mo>≤</mo><mn>100</mn></math>), print them.</p>";
  const problem = { ...PROBLEM, statements: [{ ...PROBLEM.statements[0], html }] };
  const { page } = await openProblem(t, { "problem-page": { type: "problem-page", page: problem } });
  assert.equal(await page.locator(".prose p").textContent(), "Given some numbers (n≤100), print them.");
  const broken = await page.evaluate(`(() => {
    const paragraph = document.querySelector(".prose p"), formula = paragraph.querySelector("math");
    const middle = (node, at) => {
      const range = new Range();
      range.setStart(node, at), range.setEnd(node, at + 1);
      const { top, bottom } = range.getBoundingClientRect();
      return (top + bottom) / 2;
    };
    return Array.from({ length: 300 }, (_, index) => 100 + index).filter((width) => {
      paragraph.style.width = width + "px";
      const { previousSibling: before, nextSibling: after } = formula;
      return Math.abs(middle(before, before.length - 1) - middle(after, 1)) > 5;
    });
  })()`);
  assert.deepEqual(broken, []);
});

test("page: an announcement renders Markdown, but not products or scripts", options, async (t) => {
  const text =
    "**Note:** `n` is a*b*c, or 2**3 * 4**5. See [this](https://example.org/a), not [that](javascript:x) <b>.";
  const notices = [{ id: hashOf(1), at: contest.rules.startsAt, by: nodeOf(9), problem: null, text }];
  const { page } = await openProblem(t, { clarifications: { type: "clarifications", notices, questions: [] } });
  await page.getByRole("link", { name: "Clarifications" }).click();
  assert.equal(
    await page.locator(".said").innerText(),
    "Note: n is a*b*c, or 2**3 * 4**5. See this, not [that](javascript:x) <b>.",
  );
  assert.deepEqual(await page.locator(".said > *").allTextContents(), ["Note:", "n", "this"]);
});

test("page: the chosen theme overrides the system's", options, async (t) => {
  const { page } = await openProblem(t, {}, { colorScheme: "dark" });
  const background = "getComputedStyle(document.querySelector('.bar')).backgroundColor";
  assert.equal(await page.evaluate(background), "rgb(24, 27, 33)");
  await page.getByRole("button", { name: "Settings" }).click();
  await page.getByText("Light", { exact: true }).click();
  await eventually("it is light", async () => (await page.evaluate(background)) === "rgb(255, 255, 255)");
});
