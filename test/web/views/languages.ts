/** The contestant's views in other languages. */
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { refused } from "../../../src/api/client/errors.ts";
import { NO_BROWSER } from "../browser.ts";
import { hashOf, nodeOf } from "../contest.ts";
import { checkView } from "../pictures.ts";
import { openStage } from "../stage.ts";
import { moveTo } from "./navigation.ts";
import { leave, newContext, openAt } from "./browser.ts";
import { contest, PROBLEM, submissionView } from "./problem-stage.ts";

const at = contest.rules.startsAt + 60_000;
const result = (id: string, verdict: string) => ({ id, verdict, cost: 1e6, memoryBytes: 2 ** 20 });
const failed = submissionView(1, {
  phase: "settled",
  receivedAt: at,
  verdict: "WA",
  costMax: 1e6,
  memoryBytesMax: 2 ** 20,
  testsDone: 2,
  compileLog: "",
  tests: [result("sample/1", "WA"), result("secret/05-same-spot", "AC")],
});
const delayed = submissionView(2, { sentAt: at, waits: "too few machines are online" });
const remark = 'line 1 of the output (line 1 of the answer): expected "2", got "7"';
const run = {
  sample: "1",
  verdict: "WA",
  virtualMs: 1,
  memoryBytes: 2 ** 20,
  exitCode: 0,
  output: "7\n",
  errors: "",
  cut: false,
  expected: "2\n",
  turns: null,
  remark,
  mismatch: { code: "token-differs", line: 1, answerLine: 1, expected: '"2"', got: '"7"', difference: "" },
};
const statements = ["en", "de", "zh-CN"].map((language) => ({
  ...PROBLEM.statements[0],
  language,
  html: `<p>42 ${language}</p>`,
}));
const ANSWERS = {
  ...contest.answers,
  "problem-page": { type: "problem-page", page: { ...PROBLEM, statements } },
  submissions: { type: "submissions", submissions: [failed, delayed] },
  source: { type: "source", files: [{ filename: "main.cpp", text: "7", bytes: 1 }] },
  try: { type: "tried", verdict: "WA", compileLog: "", runs: [run] },
  disputable: { type: "disputable", isPossible: true },
  rules: { type: "rules", rules: contest.rules, evaluators: "organizers", languages: [], problems: [] },
  clarifications: {
    type: "clarifications",
    notices: [{ id: hashOf(3), at, by: nodeOf(9), problem: null, text: "42" }],
    questions: [],
  },
  submit: () => {
    const details = { languages: ["python3", "java"] };
    throw refused({ type: "failed", code: "language-not-allowed", reason: "the contest does not allow cpp", details });
  },
};

/** Each view, with a selector that matches once it is complete. */
const VIEWS = {
  problems: ".problem-list",
  "problems/A": ".cm-content",
  submissions: ".delay",
  [`submissions/${failed.submission}`]: ".remark",
  board: ".board-row",
  questions: ".entry",
  network: ".picture svg",
  rules: ".sheet li",
};

async function openIn(t, locale: string) {
  const stage = await openStage(ANSWERS, contest.hello);
  t.after(async () => await leave(stage));
  const page = await (await newContext({ locale, reducedMotion: "reduce" })).newPage();
  const visit = async (view: string) => {
    await moveTo(page, view);
    await page.waitForSelector(VIEWS[view]);
  };
  return { stage, page, visit };
}

/** A module like a language's `index.ts`, in which every text is a mark without letters. */
async function pseudoLanguage(): Promise<string> {
  const folder = path.resolve(import.meta.dirname, "../../../web/texts/en");
  const source = (value): string =>
    typeof value === "object"
      ? `{${Object.entries(value)
          .map(([key, each]) => `${JSON.stringify(key)}:${source(each)}`)
          .join()}}`
      : `${typeof value === "function" ? "()=>" : ""}"⟦⟧"`;
  let module = "";
  for (const file of readdirSync(folder).filter((name) => name.endsWith(".ts"))) {
    const [texts] = Object.values(await import(path.join(folder, file)));
    module += `const _${module.length}=${source(typeof texts === "function" ? texts() : texts)};export{_${module.length} as "${file.slice(0, -3)}"};`;
  }
  return module;
}

/** The words that a reader or a screen reader gets, apart from code and from text that says which language it is in. */
const WORDS = `(() => {
  const found = [document.title];
  const isOurs = (element) => element.closest('noscript, .cm-editor, pre, code, kbd, [lang]:not(html, [lang="de"]), .prose') === null;
  for (const element of [...document.body.querySelectorAll("*")].filter(isOurs)) {
    found.push(...["aria-label", "title", "placeholder", "alt"].map((name) => element.getAttribute(name) ?? ""));
    found.push(...[...element.childNodes].filter((node) => node.nodeType === 3).map((node) => node.data));
  }
  return found.join("\\n");
})()`;

test("page: languages: in a pseudo-language, a contestant's views show no text of their own", {
  skip: NO_BROWSER,
}, async (t) => {
  const { stage, page, visit } = await openIn(t, "de");
  const body = await pseudoLanguage();
  await page.route("**/assets/de-*.js", async (route) => await route.fulfill({ contentType: "text/javascript", body }));
  await page.goto(stage.address);
  await page.waitForSelector(VIEWS.problems);
  const names = [
    contest.answers.status.status.name,
    ...contest.teams.map((team) => team.displayName),
    ...contest.answers.problems.problems.map(({ name }) => name),
    PROBLEM.name,
  ];
  const given = new Set([
    ...names.join(" ").match(/\p{L}+/gu),
    ..."ms KiB MiB main cpp dikast Deutsch English 中文 中国 Ctrl Shift Enter".split(" "),
  ]);
  const assertTranslated = async (view: string) => {
    // The network view shortens long team names.
    const text = (await page.evaluate(WORDS)).replaceAll(/(\p{L}+)…/gu, (all, start) =>
      names.some((name) => name.includes(start)) ? "" : all,
    );
    assert.ok(text.includes("⟦⟧"), view);
    assert.deepEqual(
      [...new Set(text.match(/\p{L}{2,}/gu))].filter((word) => !given.has(word)),
      [],
      view,
    );
  };
  for (const view of Object.keys(VIEWS)) {
    await visit(view);
    await assertTranslated(view);
  }
  await visit("problems/A");
  await page.locator(".editor-bar .button.primary").click();
  await page.locator(".toast").waitFor();
  await page.locator(".bar > button.icon:not(.quit)").last().click();
  await page.locator("dialog .keys").waitFor();
  await assertTranslated("a refusal and the settings");
});

for (const [locale, statement, explanation, refusal] of [
  ["de-AT", "42 de", 'Zeile 1: Erwartet wurde "2", ausgegeben "7".', "nicht erlaubt. Erlaubt: Python, Java."],
  ["zh-CN", "42 zh-CN", '第 1 行：期望 "2"，实际为 "7"。', "可用语言：Python, Java。"],
])
  test(`page: languages: ${locale} gets its statement and the checker's explanation, and fits a phone`, {
    skip: NO_BROWSER,
  }, async (t) => {
    const { stage, page, visit } = await openIn(t, locale);
    await openAt(page, stage, "problems/A");
    await page.waitForSelector(VIEWS["problems/A"]);
    await page.getByText(statement).waitFor();
    await checkView(page, `problem-${locale}`);
    await page.locator(".cm-content").pressSequentially("x");
    await page.locator(".editor-bar .button.primary").click();
    await page.locator(".toasts").getByText(refusal).waitFor();
    await visit(`submissions/${failed.submission}`);
    await page.getByText(explanation).waitFor();
    await page.locator(".square").last().click();
    assert.ok(!(await page.content()).includes("same-spot"), "a hidden test's name is not shown");
    await checkView(page, `submission-${locale}`);
    await visit("submissions");
    await checkView(page, `submissions-${locale}`);
    await page.setViewportSize({ width: 390, height: 800 });
    const { x, width } = await page.locator(".submissions table").boundingBox();
    assert.ok(x + width <= 390, "no verdict is cut off on a phone");
  });
