/** The scoreboard of a round that is held against a real contest. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { readStandings } from "../../../problems/standings/index.ts";
import { ghostsFileOf } from "../../../src/ghosts/index.ts";
import { REGIONAL } from "../../src/ghosts/regional.ts";
import { eventually } from "../../support/eventually.ts";
import { openWorld } from "../../support/world/index.ts";
import { host } from "./actions.ts";
import { openWindow } from "./window.ts";

test("ghosts: the scoreboard: a guest sees them as grey rows with her place, and can turn them off", async (t) => {
  const ghosts = ghostsFileOf(readStandings(new TextEncoder().encode(REGIONAL)), "");
  const sage = await host(await openWorld(t), "name: Round\nproblems: [sum]\n", {
    "ghosts.json": JSON.stringify(ghosts),
  });
  await using guest = await openWindow(sage.guests[0]);
  await guest.fill("Your name", "Grace");
  await guest.click("Join");
  await guest.click("Continue to the contest");
  await sage.ok("contest", "start");
  (await guest.find("header nav a", "Scoreboard")).click();

  await guest.find(".board-rows > .ghost", "Swift");
  await guest.find(".ghosts-bar", "you are 1st of 3");
  (await guest.find(".ghosts-bar input")).click();
  await eventually("they are gone", () => guest.document.querySelector(".ghost") === null);
  assert.match(guest.document.querySelector(".board-rows").textContent, /Grace/);
});
