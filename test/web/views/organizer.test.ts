/** The dashboard on a fake contest. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { openDashboard } from "../../../scripts/screenshots/dashboard.ts";
import { eventually } from "../../support/eventually.ts";
import { fakeContest, hashOf } from "../contest.ts";
import { openStage } from "../stage.ts";
import { moveTo } from "./navigation.ts";
import { inWorld } from "./windows.ts";

test("page: dashboard: its old path, recent activity, Enter in a dialog, and the end", async (t) => {
  const { stage, page } = await inWorld(
    t,
    async () => await openDashboard({ order: { type: "ordered", id: hashOf(1) } }),
  );
  await page.goto(stage.address);
  // tidy-allow
  await page.goto(`${stage.server.address}evening`);
  await page.getByRole("table", { name: "Latest submissions" }).getByRole("row").nth(8).waitFor();
  await page.getByRole("heading", { name: "Top contestants" }).waitFor();

  await page.getByRole("button", { name: "Change end time" }).click();
  await page.getByRole("spinbutton").fill("-7");
  await page.getByRole("spinbutton").press("Enter");
  const sent = () => stage.asked.find(({ operation }) => operation === "order")?.request;
  await eventually("the command is sent", () => sent() !== undefined);
  assert.deepEqual(sent(), { wish: { type: "extend", byMs: -420_000 } });

  stage.emit({ type: "status", status: { ...stage.status, phase: "ended" } as never });
  assert.equal(await page.locator(".toast-text").innerText(), "The contest is over");
});

test("page: the organizer has seven tabs, and released addresses lead to them", async (t) => {
  const counts = { waiting: 1, hidden: 0, brought: 0, colours: {} };
  const { stage, page } = await inWorld(
    t,
    async () => await openDashboard({ balloons: () => ({ type: "balloons", balloons: [], counts }) }),
  );
  await page.goto(stage.address);
  await page.getByRole("link", { name: "1 print request" }).waitFor();
  assert.equal(await page.getByRole("navigation").getByRole("link").count(), 7);
  assert.equal(await page.getByRole("link", { name: "balloon" }).count(), 0, "no one has used balloons");
  counts.colours = { a: "gold" };
  stage.emit({ type: "changed", what: ["balloons"] });
  await page.getByRole("link", { name: "1 balloon to deliver" }).waitFor();

  for (const [released, heading, tab] of [
    ["dashboard/teams", "People", "People"],
    ["dashboard/roster", "People", "People"],
    ["dashboard/helpers", "Helpers", "People"],
    ["dashboard/devices", "Devices", "People"],
    ["dashboard/judging", "Problems", "Problems"],
    ["dashboard/questions", "Clarifications", "Dashboard"],
    ["dashboard/statistics", "Statistics", "Dashboard"],
    ["dashboard/more", "Dashboard", "Dashboard"],
    ["rejudging", "Rejudging", "Submissions"],
  ]) {
    await moveTo(page, released);
    await page.getByRole("heading", { name: heading, level: 1 }).waitFor();
    await page.locator("nav [aria-current]", { hasText: tab }).waitFor();
  }
});

test("page: dashboard: announcements render Markdown, and an error toast goes away", async (t) => {
  const notices = [{ id: hashOf(2), at: Date.now(), by: "", problem: null, text: "Read **all** of `n`; a*b*c stays." }];
  const { world, stage, page } = await inWorld(
    t,
    async () => await openDashboard({ clarifications: { type: "clarifications", notices, questions: [] } }),
  );
  await page.goto(stage.address);
  await page.getByRole("link", { name: "Clarifications" }).click();
  const text = page.locator(".said").filter({ hasText: "stays" });
  assert.equal(await text.innerHTML(), "Read <strong>all</strong> of <code>n</code>; a*b*c stays.");

  // This node has no answer to an admin command.
  await page.getByRole("link", { name: "Dashboard" }).click();
  await page.getByRole("button", { name: "Freeze scoreboard" }).click();
  await page.locator(".toast.tone-bad").waitFor();
  await world.pass(8_000);
  await page.locator(".toast").waitFor({ state: "detached", timeout: 2_000 });
});

test("page: judging errors: they are shown with their reason, retried and dismissed", async (t) => {
  const submission = hashOf(5);
  const letter = { submission, displayName: "Ada", problem: "problem-a", language: "cpp", attempts: 3 };
  const deadLetters = [{ ...letter, receivedAt: Date.now(), reason: "the checker crashed" }];
  const { life } = fakeContest({ teams: 3, problems: 1 }).answers.life;
  const { stage, page } = await inWorld(
    t,
    async () =>
      await openDashboard({
        life: { type: "life", life: { ...life, deadLetters } },
        order: { type: "ordered", id: hashOf(1) },
        "jury-submissions": { type: "jury-submissions", total: 0, submissions: [] },
      }),
  );
  await page.goto(stage.address);
  await page.getByRole("navigation").getByRole("link", { name: "Submissions" }).click();
  const entry = page.getByRole("listitem").filter({ hasText: "the checker crashed" });
  await entry.getByRole("button", { name: "Retry" }).click();
  await entry.getByRole("button", { name: "Dismiss" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Dismiss" }).click();
  const wishes = () => stage.asked.filter(({ operation }) => operation === "order").map(({ request }) => request.wish);
  await eventually("both commands are sent", () => wishes().length === 2);
  assert.partialDeepStrictEqual(wishes(), [
    { type: "replay", submission },
    { type: "dismiss", submission },
  ]);
});

test("page: network: in a class, a trusted judge's machine has this tab, and other observers do not", async (t) => {
  const made = fakeContest({ teams: 3, problems: 1 });
  const statusOf = (judge) => ({ ...made.answers.status.status, role: "observer", secrecy: { judge, pretests: [] } });
  const answers = {
    ...made.answers,
    status: { type: "status", status: statusOf("no") },
    classroom: { type: "classroom", isClass: true },
  };
  const { stage, page } = await inWorld(t, async () => await openStage(answers, made.hello));
  await page.goto(stage.address);
  const tabOf = (name) => page.getByRole("navigation").getByRole("link", { name });
  await tabOf("Problems").waitFor();
  await tabOf("Network").waitFor({ state: "detached" });
  answers.status = { type: "status", status: statusOf("trusted") };
  stage.emit(answers.status);
  await tabOf("Network").waitFor();
});
