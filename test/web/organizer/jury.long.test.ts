/** Follows docs/guides/running.md#reviewing-submissions in Chromium, with real processes and the real sandbox. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { connectApi } from "../../../src/api/client/index.ts";
import { lineOf, type Running, SHARED_EVALUATOR, start } from "../../support/command.ts";
import { run } from "../../support/in-process.ts";
import { eventually } from "../../support/eventually.ts";
import { writeFolder } from "../../support/folders.ts";
import { NO_BROWSER, startBrowser, savedPath } from "../browser.ts";
import { checkView } from "../pictures.ts";
import { save } from "./end/steps.ts";
import { go } from "./tabs.ts";
import { User } from "./user.ts";
import { publicYaml } from "../../support/public-settings.ts";

const LONG_MS = 60_000;
const CLICKS_MAX = 3;
const FIRST = "a, b = map(int, input().split())\nprint(a - b)\n";
const SECOND = "a, b = map(int, input().split())\nprint(min(a + b, 7))\n";
const COPY = "x, y = map(int, input().split())\nprint(min(x + y, 7))\n";
const CHECKER = `import sys
got, wanted = sys.stdin.read().split(), open(sys.argv[2]).read().split()
if got != wanted:
    open(sys.argv[3] + "/judgemessage.txt", "w").write("the sum is too small")
sys.exit(42 if got == wanted else 43)
`;
const INTERACTOR = `import sys
word = open(sys.argv[1]).read().strip()
print(word, flush=True)
sys.exit(42 if input() == word else 43)
`;

/** The names in bold in the guide's section on wrong solutions. */
async function namesInGuide(): Promise<readonly string[]> {
  const guide = await readFile(new URL("../../../docs/guides/running.md", import.meta.url), "utf8");
  const section = guide.split(/\n##+ /).find((each) => each.startsWith("Why is my solution wrong?")) ?? "";
  return Array.from(section.matchAll(/\*\*(.+?)\*\*/g), ([, name]) => name);
}

test("jury: the guide, from a failed test to an audited override", { skip: NO_BROWSER }, async (t) => {
  const folder = await writeFolder({
    "contest/contest.yaml": publicYaml(
      "name: Club Round\nduration: 1:00:00\nproblems: [sum, echo]\nlanguages: [python3]\nevaluators: organizers\n" +
        "scoreboard_freeze_duration: 1:00:00\nscoreboard_type: score\n",
    ),
    "contest/sum/problem.yaml": "name: Sum\nvalidation: custom\nlimits:\n  time_limit: 2\n",
    "contest/sum/problem_statement/problem.en.tex": "\\problemname{Sum}\nAdd $a$ and $b$.\n",
    "contest/sum/output_validators/check/check.py": CHECKER,
    "contest/echo/problem.yaml": "name: Echo\nvalidation: custom interactive\nlimits:\n  time_limit: 2\n",
    "contest/echo/problem_statement/problem.en.tex": "\\problemname{Echo}\nRepeat the word.\n",
    "contest/echo/output_validators/talk/talk.py": INTERACTOR,
    "contest/echo/data/secret/1.in": "ping\n",
    "contest/echo/data/secret/1.ans": "ping\n",
    "contest/sum/data/sample/1.in": "1 2\n",
    "contest/sum/data/sample/1.ans": "3\n",
    "contest/sum/data/secret/1.in": "20 22\n",
    "contest/sum/data/secret/1.ans": "42\n",
  });
  const at = (name: string): string => path.join(folder.directory, name);
  const running: Running[] = [];
  t.after(async () => {
    for (const { process: child } of running) child.kill("SIGINT");
    await Promise.all(running.map(({ ended }) => ended));
    await folder[Symbol.asyncDispose]();
  });
  const started = async (name: string, ...args: readonly string[]) => {
    running.push(
      start([...args, "--json", "--listen", "/ip4/127.0.0.1/tcp/0", "--data-dir", at(name)], SHARED_EVALUATOR, 900_000),
    );
    return await lineOf(running.at(-1), "ready", LONG_MS);
  };
  const dikast = async (...args: readonly string[]): Promise<string> => {
    const { code, stdout, stderr } = await run(...args, "--data-dir", at("sage"));
    assert.equal(code, 0, stderr);
    return stdout;
  };
  const { invite } = await started("sage", "sage", "--contest", at("contest"));
  await Promise.all(["Ada", "Grace"].map((name) => started(name, "join", invite, "--name", name, "--web", "off")));
  const [sage, ada, grace] = await Promise.all(["sage", "Ada", "Grace"].map((name) => connectApi(at(name))));
  t.after(() => [sage, ada, grace].forEach((api) => api.close()));
  await eventually("both are registered", async () => (await sage.call("machines", {})).machines.length === 2, LONG_MS);
  await sage.call("open-contest", { inMs: 0 });
  const submit = async (team, text: string, problem = "A") => {
    await eventually("it has started", async () => (await team.call("status", {})).status.phase === "running", LONG_MS);
    const source = Buffer.from(text).toString("base64");
    const { submission } = await team.call("submit", { problem, language: "python3", filename: "a.py", source });
    await team.request({ type: "watch", submission });
    return submission;
  };
  await submit(ada, FIRST);
  const second = await submit(ada, SECOND);
  const broken = await submit(grace, "print(\n");
  await submit(grace, COPY);

  const browser = await startBrowser();
  t.after(async () => await browser.close());
  const page = await browser.newPage({ viewport: { width: 1280, height: 900 }, reducedMotion: "reduce" });
  page.setDefaultTimeout(LONG_MS);
  const errors: string[] = [];
  page.on("pageerror", ({ message }) => errors.push(message));
  const opened = start(["web", "--no-open", "--json", "--data-dir", at("sage")]);
  running.push(opened);
  await page.goto((await lineOf(opened, "page", LONG_MS)).address);
  const user = new User(page);
  await page.getByRole("table", { name: "Latest submissions" }).waitFor();

  const [submissions, team, verdict, input, output, expected, compare] = await namesInGuide();
  await user.click(page.getByRole("navigation").getByRole("link", { name: submissions, exact: true }));
  await page.getByText("4 submissions").waitFor();
  await checkView(page, "list");
  await user.write(page.getByLabel(team, { exact: true }), "ada");
  await page.getByText("2 submissions").waitFor();
  await user.click(page.getByRole("link", { name: verdict }).first());
  assert.match(await page.getByRole("table", { name: `${output}, ${expected}` }).innerText(), /7[^]*42/);
  assert.ok(user.clicks <= CLICKS_MAX, `${user.clicks} clicks`);
  assert.match(await page.locator(".results").innerText(), new RegExp(`${input}[^]*20 22[^]*the sum is too small`));
  await checkView(page, "details");
  await page.getByRole("button", { name: "sample/1" }).click();
  await page.getByRole("heading", { name: "Test 1 (sample/1)" }).waitFor();
  await page.locator(".source .cm-line span[class]").first().waitFor();
  await page.getByLabel(compare).selectOption({ index: 1 });
  await page.locator(".cm-deletedChunk").getByText("print").waitFor();

  await user.press("Find similar solutions");
  await page.getByRole("row").filter({ hasText: "100%" }).getByRole("link", { name: "Grace" }).waitFor();
  await page.getByRole("button", { name: "Compare" }).scrollIntoViewIfNeeded();
  await checkView(page, "similar");
  await user.press("Compare");
  await page.getByRole("dialog").getByText("print").first().waitFor();
  await page.keyboard.press("Escape");

  await user.press("Override");
  await page.getByLabel("Points (0 to 100)").fill("40");
  await page.getByLabel("Reason").fill("half marks for the idea");
  await checkView(page, "override");
  await page.getByLabel("Reason").press("Enter");
  await page.getByText("The organizers changed this result").waitFor();
  const seen = async (api) => (await api.call("submission", { submission: second })).submission;
  await eventually("Ada sees it", async () => (await seen(ada)).override?.pointsMicros === 40_000_000, LONG_MS);
  assert.deepEqual([(await seen(grace)).verdict, (await seen(grace)).override], [null, undefined]);

  await page.getByRole("heading").getByRole("link", { name: "Ada" }).click();
  await page.getByRole("table", { name: "Results" }).getByRole("cell", { name: "40" }).waitFor();
  await page.getByText("Overridden").waitFor();
  await checkView(page, "team");
  await page.getByRole("link", { name: "A. Sum" }).click();
  await page.getByText("4 submissions").waitFor();
  await checkView(page, "problem");
  await go(user, "Audit log");
  await page.getByRole("row").filter({ hasText: "Result overridden" }).getByText("half marks").waitFor();

  assert.match(await dikast("jury", broken.slice(0, 8)), /SyntaxError/);
  assert.doesNotMatch(await dikast("export", "--format", "csv"), /,40\b/);
  assert.match(await dikast("export", "--format", "csv", "--full"), /Ada.*,40\b/);
  assert.match((await run("export", "--full", "--data-dir", at("Ada"))).stderr, /only organizers/);
  await page.getByRole("link", { name: "Results" }).click();
  await page.getByText("Choose a download").click();
  await page.getByLabel("Include hidden results").check();
  await checkView(page, "export");
  assert.match(await readFile(await savedPath(await save(user, "Scoreboard (CSV)")), "utf8"), /Ada.*,40\b/);
  await dikast("export", "--archive", at("archive"));
  await dikast("contest", "keys", "--out", at("keys.json"));
  const audited = await run("audit", at("archive"), "--keys", at("keys.json"), "--reexecute", "4");
  assert.equal(audited.code, 0, audited.stdout + audited.stderr);
  assert.match(audited.stdout, /\(WA 0 → WA 40\); the jury's decision: "half marks for the idea"/);

  const talk = await submit(ada, 'input()\nprint("pong")\n', "B");
  await page.goto(new URL(`/jury/${talk}`, page.url()).href);
  await page.locator(".results").getByText("pong", { exact: true }).waitFor();

  await page.goto(new URL(`/jury/${second}`, page.url()).href);
  await user.press("Rejudge");
  await page.getByText("One submission").waitFor();
  assert.deepEqual(errors, []);
});
