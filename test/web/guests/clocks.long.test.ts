/** A lone host has only its guests' browsers to compare its clock with. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { NO_BROWSER, startBrowser } from "../browser.ts";
import { enter, newPage } from "./actions.ts";
import { Room } from "./room.ts";

/** By how many ms the countdown shows too much, at the best of five ticks. A busy machine only ever draws them late. */
async function countdownError(page: Page, endsAt: number): Promise<number> {
  const ticks = await page
    .getByRole("timer")
    .locator("strong")
    .evaluate(async (element) => {
      const seen: [string, number][] = [];
      while (seen.length < 5) {
        await new Promise((resolve) =>
          new MutationObserver(resolve).observe(element, { characterData: true, childList: true, subtree: true }),
        );
        seen.push([element.textContent, new Date().getTime()]);
      }
      return seen;
    });
  const errors = ticks.map(
    ([text, at]) => 1000 * text.split(":").reduce((sum, part) => 60 * sum + Number(part), 0) - (endsAt - at),
  );
  return Math.min(...errors);
}

test("guests: their clocks disagree with a lone host's: it warns, keeps its time, and the organizer can confirm it", {
  skip: NO_BROWSER,
}, async (t) => {
  const room = await Room.open({ machines: 0 });
  t.after(async () => await room.close());
  const browser = await startBrowser();
  t.after(async () => await browser.close());
  const address = await room.serveGuests("sage");
  const guests = { Ada: await newPage(browser), Bob: await newPage(browser) };
  for (const [name, page] of Object.entries(guests)) {
    await page.addInitScript("{ const now = Date.now; Date.now = () => now() - 7_200_000; }");
    await page.goto(address);
    await enter(page, name);
    await page.getByText("The problems will appear here when the contest starts.").waitFor();
  }
  await room.service("sage").ask("open-contest", {});
  const teacher = await newPage(browser);
  await teacher.goto(await room.organizersPage());
  const warning = teacher.locator(".banner").getByText("The time here is 2 h ahead of most contestants' browsers.");
  await warning.waitFor();
  assert.equal(room.network.node("sage").status().clock.offsetMs, 0);
  await t.test("a guest's countdown follows the contest's clock, not the device's", async () => {
    await guests.Ada.getByRole("link", { name: "Sum" }).waitFor();
    const errorMs = await countdownError(guests.Ada, room.network.node("sage").status().endsAt);
    t.diagnostic(`the guest's countdown differs by ${errorMs} ms`);
    // The seconds are rounded down, which alone hides up to one.
    assert.ok(errorMs < 1000 && errorMs > -2000, `${errorMs} ms`);
  });
  await teacher.getByRole("button", { name: /^It is / }).click();
  await teacher.getByRole("button", { name: "Use this time" }).click();
  await warning.waitFor({ state: "detached" });
});
