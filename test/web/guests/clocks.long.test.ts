/** A lone host has only its guests' browsers to compare its clock with. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { NO_BROWSER, startBrowser } from "../browser.ts";
import { enter, newPage } from "./actions.ts";
import { Room } from "./room.ts";

test("guests: their clocks disagree with a lone host's: it warns, keeps its time, and the organizer can confirm it", {
  skip: NO_BROWSER,
}, async (t) => {
  const room = await Room.open({ machines: 0 });
  t.after(async () => await room.close());
  const browser = await startBrowser();
  t.after(async () => await browser.close());
  const address = await room.serveGuests("sage");
  for (const name of ["Ada", "Bob"]) {
    const page = await newPage(browser);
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
  await teacher.getByRole("button", { name: /^It is / }).click();
  await teacher.getByRole("button", { name: "Use this time" }).click();
  await warning.waitFor({ state: "detached" });
});
