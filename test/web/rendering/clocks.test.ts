/** A lone host has only its guests' browsers to compare its clock with. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { openWorld } from "../../support/world/index.ts";
import { Room } from "../guests/room.ts";
import { openWindow } from "./window.ts";
import { enter } from "./actions.ts";

const WARNING = "The time here is 2 h ahead of most contestants' browsers.";

test("guests: their clocks disagree with a lone host's: it warns, keeps its time, and the organizer can confirm it", async (t) => {
  const world = await openWorld(t);
  const room = await Room.open({ machines: 0 });
  t.after(async () => await room.close());
  const address = `http://127.0.0.1:${new URL(await room.serveGuests("sage")).port}`;
  const status = () => room.network.node("sage").status();
  const late = new Proxy(Date, { get: (real, name) => (name === "now" ? () => real.now() - 7_200_000 : real[name]) });
  const prepare = (window) => Object.assign(window, { Date: late });
  await using ada = await openWindow(address, { prepare });
  await using bob = await openWindow(address, { prepare });
  for (const [name, page] of Object.entries({ Ada: ada, Bob: bob })) {
    await enter(page, name);
    await page.find("main", "The problems will appear here when the contest starts.");
  }
  await room.service("sage").ask("open-contest", {});
  await using teacher = await openWindow(await room.organizersPage());
  await teacher.find(".banner", WARNING);
  assert.equal(status().clock.offsetMs, 0);

  await t.test("a guest's countdown follows the contest's clock, not the device's", async () => {
    await ada.find("a", "Sum");
    await world.pass(2000);
    const parts = (await ada.find("[role=timer] strong")).textContent.split(":");
    const errorMs = 1000 * parts.reduce((sum, part) => 60 * sum + Number(part), 0) - (status().endsAt - Date.now());
    assert.ok(Math.abs(errorMs) <= 1000, `${errorMs} ms`);
  });
  await teacher.click("It is ");
  await teacher.press("Use this time");
  await teacher.gone(".banner", WARNING);
});
