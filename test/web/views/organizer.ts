/** The results page on a fake contest. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { openDashboard } from "../../../scripts/screenshots/dashboard.ts";
import { spreadsheetOf } from "../../../src/archive/spreadsheet.ts";
import { eventually } from "../../support/eventually.ts";
import { NO_BROWSER } from "../browser.ts";
import { checkView } from "../pictures.ts";
import { leave, newContext } from "./browser.ts";

test("page: results: open items can be reviewed and answered, and then the results can be finalized", {
  skip: NO_BROWSER,
}, async (t) => {
  const decline = { label: "Close without a hearing", text: "The verdicts stand." };
  let items = [
    { id: "1", kind: "unjudged", text: "2 submissions have no verdict yet: Ada", teams: [], isWaiting: true },
    { id: "2", kind: "disputes", text: "1 verdict is disputed: Ben", teams: [], isWaiting: true, decline },
  ];
  const stage = await openDashboard({
    classroom: { type: "classroom", isClass: false, publishesOnRequest: false },
    "open-items": () => ({ type: "open-items", items, canFinalize: items.length === 0 }),
    "preview-answer": { type: "preview", changes: [], more: 0, needsJudging: false },
    "answer-items": { type: "done" },
    "jury-submissions": () => ({ type: "jury-submissions", total: 0, submissions: [] }),
    grades: async () => await spreadsheetOf("grades", [["Name"]], []),
  });
  t.after(async () => await leave(stage));
  const asked = (name: string) => stage.asked.filter(({ operation }) => operation === name);
  const page = await (await newContext()).newPage();
  await page.goto(stage.address);
  await page.getByRole("link", { name: "Results" }).click();
  await page.getByText("2 open items").waitFor();
  await page.locator(".open-items li", { hasText: "dispute" }).getByRole("link", { name: "Review" }).click();
  await eventually("the list is filtered", () => asked("jury-submissions").at(-1)?.request.verdict === "disputed");

  await page.goBack();
  await checkView(page, "open-items");
  const isCut = await page.locator(".brand > span").evaluate((name) => name.scrollWidth > name.clientWidth);
  assert.ok(!isCut, "the contest's name fits beside the organizer's links");
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Judge here and download" }).click();
  assert.equal((await download).suggestedFilename(), "grades.xlsx");
  assert.deepEqual(asked("grades")[0].request, { judgeHere: true });

  const finalize = page.getByRole("button", { name: "Finalize results" });
  assert.equal(await finalize.isEnabled(), false);

  await page.getByRole("button", { name: "Close without a hearing" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Close without a hearing" }).click();
  const sent = () => stage.asked.find(({ operation }) => operation === "answer-items")?.request;
  await eventually("the command is sent", () => sent() !== undefined);
  assert.deepEqual(sent(), { ids: ["2"], answer: "decline" });
  items = [];
  stage.emit({ type: "changed", what: ["open-items"] });
  await eventually("it can be finalized", async () => await finalize.isEnabled());
});
