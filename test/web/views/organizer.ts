/** The dashboard on a fake contest. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { openDashboard } from "../../../scripts/screenshots/dashboard.ts";
import { spreadsheetOf } from "../../../src/archive/spreadsheet.ts";
import { SETTLED_TYPES } from "../../../protocol/model/blocker-types.ts";
import { eventually } from "../../support/eventually.ts";
import { NO_BROWSER } from "../browser.ts";
import { hashOf } from "../contest.ts";
import { checkView } from "../pictures.ts";
import { leave, newContext } from "./browser.ts";

test("page: dashboard: its old path, recent activity, Enter in a dialog, and the end", {
  skip: NO_BROWSER,
}, async (t) => {
  const stage = await openDashboard({ order: { type: "ordered", id: hashOf(1) } });
  t.after(async () => await leave(stage));
  const page = await (await newContext()).newPage();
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

test("page: dashboard: announcements render Markdown, and an error toast goes away", {
  skip: NO_BROWSER,
}, async (t) => {
  const notices = [{ id: hashOf(2), at: Date.now(), by: "", problem: null, text: "Read **all** of `n`; a*b*c stays." }];
  const stage = await openDashboard({ clarifications: { type: "clarifications", notices, questions: [] } });
  t.after(async () => await leave(stage));
  const page = await (await newContext()).newPage();
  await page.clock.install();
  await page.goto(stage.address);
  await page.getByRole("link", { name: "Clarifications" }).click();
  const text = page.locator(".said").filter({ hasText: "stays" });
  assert.equal(await text.innerHTML(), "Read <strong>all</strong> of <code>n</code>; a*b*c stays.");

  // This node has no answer to an admin command.
  await page.getByRole("button", { name: "Freeze scoreboard" }).click();
  await page.locator(".toast.tone-bad").waitFor();
  await page.clock.fastForward(8_000);
  await page.locator(".toast").waitFor({ state: "detached", timeout: 2_000 });
});

test("page: grades: unjudged and disputed submissions have a button that settles them", {
  skip: NO_BROWSER,
}, async (t) => {
  let submissions = [];
  const caveats = [
    { type: "unjudged", count: 2 },
    { type: "disputes", count: 1 },
  ];
  const stage = await openDashboard({
    caveats: () => ({ type: "caveats", caveats }),
    "jury-submissions": () => ({ type: "jury-submissions", total: 0, submissions }),
    order: { type: "ordered", id: hashOf(1) },
    grades: async () => await spreadsheetOf("grades", [["Name"]], []),
  });
  t.after(async () => await leave(stage));
  const asked = (name: string) => stage.asked.filter(({ operation }) => operation === name);
  const page = await (await newContext()).newPage();
  await page.goto(stage.address);
  await page.getByRole("link", { name: "Results" }).click();
  await page.locator(".caveats li", { hasText: "dispute" }).getByRole("link", { name: "Review" }).click();
  await eventually("the list is filtered", () => asked("jury-submissions").at(-1)?.request.verdict === "disputed");

  await page.goBack();
  await checkView(page, "caveats");
  const isCut = await page.locator(".brand > span").evaluate((name) => name.scrollWidth > name.clientWidth);
  assert.ok(!isCut, "the contest's name fits beside the organizer's links");
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Judge here and download" }).click();
  assert.equal((await download).suggestedFilename(), "grades.xlsx");
  assert.deepEqual(asked("grades")[0].request, { judgeHere: true });

  submissions = [{ submission: hashOf(7), problem: "p0", verdict: "WA", scoreMicros: 0 }];
  await page.getByRole("button", { name: "Keep the verdict" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Keep the verdict" }).click();
  await eventually("it is overridden with itself", () => asked("order").length === 1);
  assert.partialDeepStrictEqual(asked("order")[0].request.wish, {
    type: "override",
    submission: hashOf(7),
    verdict: "WA",
  });
});

test("page: results: everything that blocks finalizing has a button that settles it", {
  skip: NO_BROWSER,
}, async (t) => {
  const ids = [hashOf(1), hashOf(2)];
  let blockers = SETTLED_TYPES.slice(2).map((type) => ({ type, ids, canSettle: true }));
  const stage = await openDashboard({ blockers: () => ({ type: "blockers", blockers }), settle: { type: "done" } });
  t.after(async () => await leave(stage));
  const page = await (await newContext()).newPage();
  await page.goto(stage.address);
  await page.getByRole("link", { name: "Results" }).click();
  await page
    .locator(".blockers")
    .getByRole("button")
    .nth(blockers.length - 1)
    .waitFor();
  await checkView(page, "blockers");
  const finalize = page.getByRole("button", { name: "Finalize results" });
  assert.equal(await finalize.isEnabled(), false);

  await page.getByRole("button", { name: "Close without a hearing" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Close without a hearing" }).click();
  const sent = () => stage.asked.find(({ operation }) => operation === "settle")?.request;
  await eventually("the command is sent", () => sent() !== undefined);
  assert.deepEqual(sent(), { blocker: "disputes" });
  blockers = [];
  stage.emit({ type: "changed", what: ["blockers"] });
  await eventually("it can be finalized", async () => await finalize.isEnabled());
});
