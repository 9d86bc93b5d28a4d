/** The jury's list with 20,000 submissions. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { hashOfText } from "../../../protocol/model/index.ts";
import { NO_BROWSER, startBrowser } from "../browser.ts";
import { crowdedHall } from "./crowded-jury.ts";
import { RIGHT } from "../guests/room.ts";

const COUNT = 20_000;

test("jury: 20,000 submissions: the list scrolls, filters and updates with few rows", {
  skip: NO_BROWSER,
}, async (t) => {
  const hall = await crowdedHall(COUNT);
  t.after(async () => await hall.close());
  const browser = await startBrowser();
  t.after(async () => await browser.close());
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  await page.goto(await hall.page("sage"));
  await page.getByRole("navigation").getByRole("link", { name: "Submissions", exact: true }).click();
  await page.getByText("20,000 submissions").waitFor();
  const rowOf = (index: number) => page.locator(`.jury-list a[href$="${hashOfText(`${index}`)}"]`);

  await page.evaluate("scrollTo(0, document.documentElement.scrollHeight)");
  await rowOf(2).waitFor();
  await page.evaluate("scrollTo(0, 10_000 * 44)");
  const before = await rowOf(9_995).boundingBox();
  assert.ok(before.y > 0 && before.y < 800, `the row is on the screen, at ${before.y}`);
  assert.ok((await page.locator(".jury-list tr").count()) < 50);

  await hall.network.submit("p3", "sum", "python3", RIGHT);
  await page.getByText("20,001 submissions").waitFor();
  assert.equal((await rowOf(9_995).boundingBox()).y, before.y, "a new submission does not move the rows being read");

  await page.getByLabel("Verdict").selectOption("WA");
  await page.getByText("10,000 submissions").waitFor();
  await page.getByLabel("Team", { exact: true }).fill("p2");
  await page.getByText("No submissions match.").waitFor();
  await page.getByLabel("Team", { exact: true }).fill("p1");
  await rowOf(COUNT - 2).waitFor();
});
