/** Follows docs/guides/running.md#reviewing-submissions. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { contestPath } from "../../../protocol/model/contest-path.ts";
import { gather, until } from "../../src/host/machine.ts";
import { run } from "../../support/in-process.ts";
import { writeTree } from "../../support/trees.ts";
import { savedPath } from "../browser.ts";
import { openWorldWithPages } from "../rendering/browser.ts";
import { checkView } from "../pictures.ts";
import { save } from "./end/steps.ts";
import { go } from "./tabs.ts";
import { User } from "./user.ts";
import { publicYaml } from "../../support/public-settings.ts";

const CLICKS_MAX = 3;
/** The comments are for the fake sandbox, and the code is for the comparisons. */
const CAPPED = "# @FAKE@ when 1 2: print 3\n# @FAKE@ when 20 22: print 7\n";
const FIRST = "a, b = map(int, input().split())\nprint(a - b)\n# @FAKE@ print -1\n";
const SECOND = `a, b = map(int, input().split())\nprint(min(a + b, 7))\n${CAPPED}`;
const COPY = `x, y = map(int, input().split())\nprint(min(x + y, 7))\n${CAPPED}`;
const CHECKER = "# @FAKE@ when 7: feedback judgemessage.txt the sum is too small\n# @FAKE@ compare\n";
const INTERACTOR = "# @FAKE@ compare\n";

/** The names in bold in the guide's section on wrong solutions. */
async function namesInGuide(): Promise<readonly string[]> {
  const guide = await readFile(new URL("../../../docs/guides/running.md", import.meta.url), "utf8");
  const section = guide.split(/\n##+ /).find((each) => each.startsWith("Why is my solution wrong?")) ?? "";
  return Array.from(section.matchAll(/\*\*(.+?)\*\*/g), ([, name]) => name);
}

test("jury: the guide, from a failed test to an audited override", async (t) => {
  const { world, browser } = await openWorldWithPages(t);
  await writeTree(world.directory, {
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
  const at = (name) => world.at(name);
  const dikast = async (...args: readonly string[]): Promise<string> => {
    const { code, stdout, stderr } = await run(...args, "--data-dir", at("sage"));
    assert.equal(code, 0, stderr);
    return stdout;
  };
  const machines = ["sage", "Ada", "Grace"].map((name) => world.machine(name));
  const [sage, ada, grace] = machines;
  const { contest } = await gather(t, at("contest"), machines, (each) => (each === sage ? [] : ["--web", "off"]));
  await sage.open(contest);
  await world.settled();
  const seen = async (team, submission) => (await team.call(contest, "submission", { submission })).submission;
  const submit = async (team, text, problem = "A") => {
    const program = { problem, language: "python3", filename: "a.py", source: btoa(text) };
    const { submission } = await team.call(contest, "submit", program);
    await until("it is judged", async () => (await seen(team, submission)).verdict);
    return submission;
  };
  await submit(ada, FIRST);
  const second = await submit(ada, SECOND);
  const broken = await submit(grace, "# @FAKE@ reject\n");
  await submit(grace, COPY);

  const page = await browser.newPage({ viewport: { width: 1280, height: 900 } });
  await page.goto(sage.pageOf(contest));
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
  await world.settled();
  assert.equal((await seen(ada, second)).override.pointsMicros, 40_000_000);
  const { verdict: shown, override } = await seen(grace, second);
  assert.deepEqual([shown, override], [null, undefined]);

  await page.getByRole("heading").getByRole("link", { name: "Ada" }).click();
  await page.getByRole("table", { name: "Results" }).getByRole("cell", { name: "40" }).waitFor();
  await page.getByText("Overridden").waitFor();
  await checkView(page, "team");
  await page.getByRole("link", { name: "A. Sum" }).click();
  await page.getByText("4 submissions").waitFor();
  await checkView(page, "problem");
  await go(user, "Audit log");
  await page.getByRole("row").filter({ hasText: "Result overridden" }).getByText("half marks").waitFor();

  assert.match(await dikast("jury", broken.slice(0, 8)), /fake: rejected/);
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
  const audited = await run("audit", at("archive"), "--keys", at("keys.json"), "--reexecute", "4", "--sandbox", "fake");
  assert.equal(audited.code, 0, audited.stdout + audited.stderr);
  assert.match(audited.stdout, /\(WA 0 → WA 40\); the jury's decision: "half marks for the idea"/);

  const juryPageOf = (submission) => new URL(`${contestPath(contest)}/jury/${submission}`, page.url()).href;
  const talk = await submit(ada, "# @FAKE@ print pong\n", "B");
  await page.goto(juryPageOf(talk));
  await page.locator(".results").getByText("pong", { exact: true }).waitFor();

  await page.goto(juryPageOf(second));
  await user.press("Rejudge");
  await page.getByText("One submission").waitFor();
});
