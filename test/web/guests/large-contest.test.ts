/** A guest of a large contest reads neither the log nor the whole scoreboard. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { GuestService } from "../../../src/api/service/index.ts";
import { eventually } from "../../support/eventually.ts";
import { isWindow } from "../accessibility.ts";
import { enter, newPage, submit } from "./actions.ts";
import { crowdOf, fill } from "./crowd.ts";
import { RIGHT, Room, WRONG } from "./room.ts";
import { openWorldWithPages } from "../rendering/browser.ts";

test("guests: 500 teams: the page verifies, scrolls, filters and updates from small replies", async (t) => {
  const { browser } = await openWorldWithPages(t);
  const room = await Room.open();
  t.after(async () => await room.close());
  const { network } = room;
  const page = await newPage(browser);
  page.setDefaultTimeout(30_000);
  const calls = t.mock.method(GuestService.prototype, "call").mock;
  const large = () =>
    calls.calls.flatMap(({ arguments: [name, { of }] }) => (/^(log|standings)$/.test(name) && !of ? [name] : []));
  await page.goto(await room.serveGuests("p1"));
  await enter(page, "Ada");
  await page.getByText("The problems will appear here when the contest starts.").waitFor();
  await room.service("sage").ask("open-contest", { inMs: 0 });
  await network.elected();
  await network.submit("p2", "sum", "python3", RIGHT);
  const ledgers = [...new Set(["sage", ...network.names])].map((name) => network.node(name).state.live.ledger);
  await eventually("every node has the verdict", () => ledgers.every(({ judged }) => judged === 1));
  const teams = crowdOf(500);
  for (const ledger of ledgers) fill(ledger, teams, 1_001);

  await page.reload();
  await page.locator(".problem-list").getByText("501").waitFor();
  await page.getByRole("link", { name: /Sum/ }).first().click();
  await submit(page, WRONG);
  await page.locator(".mine > li > a").getByText("Wrong answer").first().click();
  await page.getByText(/Signed by [23] of 3 judging machines and verified/).waitFor();

  await page.getByRole("link", { name: "Scoreboard" }).click();
  const rows = page.locator(".board-rows");
  await rows.getByText("Team 00000").waitFor();
  await page.locator(".pinned").getByText("Ada").waitFor();
  await network.submit("p3", "sum", "python3", RIGHT);
  await page.locator(".board-head").getByText("502").waitFor();
  if (!isWindow(page)) {
    await page.locator(".legend").scrollIntoViewIfNeeded();
    await rows.getByText("Team 00499").waitFor();
  }

  await page.getByRole("searchbox").fill("team 0025");
  await page.locator("[aria-rowcount='11']").waitFor();
  await page.locator(".board-filters select").selectOption("Odd");
  await page.locator("[aria-rowcount='6']").waitFor();
  await rows.getByRole("button", { name: /^Team 00251/ }).click();
  await page.getByRole("dialog").locator("tbody tr").nth(1).waitFor();
  await page.keyboard.press("Escape");
  assert.deepEqual(large(), []);

  await page.getByRole("slider").fill("0");
  await page.locator(".board-head").getByText("0", { exact: true }).waitFor();
  assert.deepEqual(large(), ["standings"], "the past needs every submission");
});

test("guests: a full host, then no sage: the page moves to another host, and verifies against the log", async (t) => {
  const { browser } = await openWorldWithPages(t);
  const room = await Room.open();
  t.after(async () => await room.close());
  const page = await newPage(browser);
  page.setDefaultTimeout(30_000);
  const full = await room.serveGuests("p1", { streams: 0 });
  await room.serveGuests("p2");
  await eventually("the hosts know each other", () => room.network.node("p1").state.guests.hosts.size === 1);
  await page.goto(full);
  await enter(page, "Ada");
  await page.getByText("The problems will appear here when the contest starts.").waitFor();
  await room.service("sage").ask("open-contest", { inMs: 0 });
  await room.network.elected();
  await page.getByRole("link", { name: /Sum/ }).first().click();
  await page.locator(".editor-pane .cm-content").waitFor();
  await room.kill("sage");
  await submit(page, RIGHT);
  await page.locator(".mine").getByText("Accepted").click();
  await page.getByText(/Signed by [23] of 3 judging machines and verified/).waitFor();
});
