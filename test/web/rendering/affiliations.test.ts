/** The ceremony shows organizations, categories and members, and gives an unofficial team no rank and no award. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { openWorld } from "../../support/world/index.ts";
import { openEnded } from "../organizer/end/ended-contest.ts";
import { openWindow } from "./window.ts";

test("ceremony: teams appear with their details", async (t) => {
  const world = await openWorld(t);
  const details = { organization: "Northfield University", category: "Year 9", members: ["Ann Lee", "Bo Wu"] };
  const stage = await openEnded({ teams: 4, problems: 4 }, (index) => (index === 0 ? { unofficial: true } : details));
  t.after(async () => await stage.close());
  await using page = await openWindow(stage.address);
  const { document } = page;
  await page.find("header nav a");
  page.go("/ceremony");
  await page.press("Start");
  await page.find(".ceremony-place", "Northfield University · Year 9");
  const honoured = new Set();
  await world.until("the ceremony is over", () => {
    const honours = document.querySelector(".honours");
    if (honours !== null) honoured.add(honours.textContent);
    if (document.querySelector(".ceremony-head").textContent.includes("Final standings")) return true;
    document.body.dispatchEvent(new document.defaultView.KeyboardEvent("keydown", { key: " ", bubbles: true }));
  });
  assert.ok(honoured.size > 0);
  for (const text of honoured) assert.match(text, /Northfield University · Year 9\s*Ann Lee, Bo Wu/);
  assert.equal((await page.find(".ceremony-place", "Unofficial")).querySelector(".rank").textContent, "–");
});
