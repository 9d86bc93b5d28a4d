/** The editor's settings, a suspended tab, and the layout of results and formulas. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually } from "../../support/eventually.ts";
import { NO_BROWSER } from "../browser.ts";
import { openProblem } from "./browser.ts";
import { contest, PROBLEM, RUN, submissionView } from "./problem-stage.ts";

const options = { skip: NO_BROWSER };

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

test("page: the chosen theme overrides the system's", options, async (t) => {
  const { page } = await openProblem(t, {}, { colorScheme: "dark" });
  const background = "getComputedStyle(document.querySelector('.bar')).backgroundColor";
  assert.equal(await page.evaluate(background), "rgb(24, 27, 33)");
  await page.getByRole("button", { name: "Settings" }).click();
  await page.getByText("Light", { exact: true }).click();
  await eventually("it is light", async () => (await page.evaluate(background)) === "rgb(255, 255, 255)");
});

test("page: a problem shows its time factors and file names, and the list its balloon", options, async (t) => {
  const [listed] = (contest.answers["problems"] as { problems: object[] }).problems;
  const problem = { ...PROBLEM, timeFactors: { python3: 3, java: 2 }, fileIo: { input: "in.txt", output: "out.txt" } };
  const { page } = await openProblem(t, {
    problems: { type: "problems", problems: [{ ...listed, balloon: "gold" }] },
    "problem-page": { type: "problem-page", page: problem },
  });
  const limits = await page.locator(".limits").innerText();
  assert.match(limits, /1\ss \(Python: 3\ss\).*Input:\s+in\.txt\s+Output:\s+out\.txt/s);
  await page.goBack();
  const colour = await page
    .getByTitle("Balloon colour")
    .evaluate("getComputedStyle(document.querySelector('.problem-balloon')).backgroundColor");
  assert.equal(colour, "rgb(255, 215, 0)");
});

test("page: a second tab gets events while the first one is suspended", options, async (t) => {
  const { page, stage } = await openProblem(t);
  const second = await page.context().newPage();
  await second.goto(page.url());
  await second.locator(".cm-content").waitFor();
  // A phone suspends a background tab without closing it. The debugger does the same here.
  const client = await page.context().newCDPSession(page);
  await client.send("Debugger.enable");
  const paused = new Promise((resolve) => client.once("Debugger.paused", resolve));
  await client.send("Debugger.pause");
  await paused;
  await eventually(
    "the second tab hears a submission",
    async () => {
      stage.emit({ type: "submission", submission: submissionView(1) as never });
      return await second.getByRole("tab", { name: "Submissions (1)" }).isVisible();
    },
    60_000,
  );
  await client.send("Debugger.resume");
});
