/** The ceremony shows organizations, categories and members, and gives an unofficial team no rank and no award. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { NO_BROWSER, startBrowser } from "../../browser.ts";
import { openEnded } from "./ended-contest.ts";

test("ceremony: teams appear with their details", { skip: NO_BROWSER }, async (t) => {
  const details = { organization: "Northfield University", category: "Year 9", members: ["Ann Lee", "Bo Wu"] };
  const stage = await openEnded({ teams: 4, problems: 4 }, (index) => (index === 0 ? { unofficial: true } : details));
  t.after(async () => await stage.close());
  const browser = await startBrowser();
  t.after(async () => await browser.close());
  const page = await browser.newPage({ reducedMotion: "reduce" });
  await page.goto(stage.address);
  await page.goto(new URL("/ceremony", stage.address).href);
  await page.getByRole("button", { name: "Start" }).click();
  await page.locator(".ceremony-place", { hasText: "Northfield University · Year 9" }).first().waitFor();
  const honours = page.locator(".honours");
  const honoured = new Set();
  while (!(await page.locator(".ceremony-head").getByText("Final standings").isVisible())) {
    await page.keyboard.press("Space");
    if (await honours.isVisible()) honoured.add(await honours.innerText());
  }
  assert.ok(honoured.size > 0);
  for (const text of honoured) assert.match(text, /Northfield University · Year 9\s+Ann Lee, Bo Wu/);
  assert.equal(await page.locator(".ceremony-place", { hasText: "Unofficial" }).locator(".rank").innerText(), "–");
});
