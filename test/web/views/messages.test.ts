/** Announcements, questions and other people's names, as a contestant gets them. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PageEvent } from "../../../src/api/operations/index.ts";
import { eventually } from "../../support/eventually.ts";
import { fakeContest, hashOf, nodeOf } from "../contest.ts";
import { openStage } from "../stage.ts";
import { contest } from "./problem-stage.ts";
import { inWorld, openProblem } from "./windows.ts";

/** Records desktop notifications instead of showing them. */
const DESKTOP = `
  globalThis.shown = [];
  globalThis.Notification = class extends EventTarget {
    static permission = "granted";
    constructor(title, { body }) { super(); shown.push(title + "|" + body); }
    close() {}
  };
  document.hasFocus = () => false;
`;

test("page: updated tests, the end and a stopped node are announced in the page and on the desktop", async (t) => {
  const made = fakeContest({ teams: 3, problems: 2 });
  const { status } = made.answers["status"] as { readonly status: Extract<PageEvent, { type: "status" }>["status"] };
  const { stage, page } = await inWorld(t, async () => await openStage(made.answers, made.hello));
  await page.addInitScript(DESKTOP);
  await page.goto(stage.address);
  await page.getByRole("link", { name: "Problem A" }).waitFor();
  const about = { by: nodeOf(9), at: Date.now() as never };
  const replaced = { type: "contest-changed", ...about, change: "replace", problem: "problem-b" } as const;
  stage.emit({ type: "notice", at: Date.now(), notice: replaced });
  await page.getByRole("link", { name: "Problem B was updated" }).waitFor();
  stage.emit({ type: "status", status: { ...status, phase: "ended" } });
  await page.getByRole("link", { name: "The contest is over" }).waitFor();
  const shown = async (): Promise<readonly string[]> => await page.evaluate("shown");
  await eventually("both are on the desktop", async () => (await shown()).length === 2);
  assert.match((await shown()).join("\n"), /^Problem B was updated\|.+\nThe contest is over\|/);
  stage.emit({ type: "ended", code: "DIKAST_DISK_FULL", message: "the disk is full" });
  await page.getByText("dikast has stopped: the disk is full").waitFor();
});

test("page: an announcement renders Markdown, but not products or scripts", async (t) => {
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

test("page: questions: notices and answers are text, a question is sent once", async (t) => {
  const made = fakeContest({ teams: 6, problems: 3 });
  const at = made.rules.startsAt + 60_000;
  const script = "<script>document.title = 1</script>";
  const notice = { id: hashOf(1), at: at + 5_000, by: nodeOf(9), problem: "problem-b", text: `Careful: ${script}` };
  const answers = [{ at: at + 9_000, by: nodeOf(9), toAll: true, asked: "Is n positive?", text: "Yes." }];
  const question = { id: hashOf(2), asker: nodeOf(5), displayName: "x", at, problem: null, text: null, answers };
  const secret = { ...question, id: hashOf(3), answers: [{ ...answers[0], toAll: false, asked: null, text: null }] };
  const { stage, page } = await inWorld(
    t,
    async () =>
      await openStage(
        {
          ...made.answers,
          clarifications: { type: "clarifications", notices: [notice], questions: [question, secret] },
          ask: { type: "asked", id: hashOf(4), at },
        },
        made.hello,
      ),
  );
  await page.goto(stage.address);
  await page.getByRole("link", { name: "Clarifications" }).click();
  await page.getByText(`Careful: ${script}`).waitFor();
  assert.deepEqual(await page.locator(".entry .said").allTextContents(), [
    "Is n positive?",
    "Yes.",
    `Careful: ${script}`,
  ]);
  await page.getByLabel("Topic").selectOption({ label: "C. Problem C" });
  await page.getByLabel("Question", { exact: true }).fill(" May m be 0? ");
  await page.getByRole("button", { name: "Send" }).click();
  await page.getByText("Your question was sent to the organizers.").first().waitFor();
  const asked = stage.asked.filter(({ operation }) => operation === "ask");
  assert.deepEqual(asked, [{ operation: "ask", request: { problem: "problem-c", text: "May m be 0?" } }]);
  assert.equal(await page.getByLabel("Question", { exact: true }).inputValue(), "");
});

test("page: first page: recent contests can be continued, names are text", async (t) => {
  const name = '<img src=x onerror="document.title=1">';
  const earlier = [{ contest: hashOf(3), name, displayName: "Ada", lastUsedAt: Date.now() - 90_000 }];
  const nearby = [{ contest: hashOf(4), name: "Near <b>", invite: null }];
  const { stage, page } = await inWorld(
    t,
    async () =>
      await openStage(
        {
          contests: ({ look }: { look: boolean }) => ({
            type: "contests",
            looks: true,
            earlier,
            nearby: look ? nearby : [],
          }),
          continue: { type: "joined" },
        },
        { type: "hello", state: "first-page", node: null, version: "0.1.0", at: Date.now() },
      ),
  );
  await page.goto(stage.address);
  await page.getByText(name).waitFor();
  // The local network is searched only on request.
  assert.ok(stage.asked.every(({ request }) => request.look !== true));
  await page.getByText("Find a contest").click();
  await page.getByRole("button", { name: "Search for contests" }).click();
  await page.getByText("Near <b>", { exact: true }).waitFor();
  await page.getByRole("button", { name: "Open", exact: true }).click();
  await page.getByRole("button", { name: "Opening…" }).waitFor();
  assert.deepEqual(stage.asked.find(({ operation }) => operation === "continue").request, { contest: hashOf(3) });
});
