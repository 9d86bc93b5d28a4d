import assert from "node:assert/strict";
import { test } from "node:test";
import { newPage } from "../../web/guests/actions.ts";
import { inspect } from "../../web/organizer/setup/laptop.ts";
import { contestFolder } from "./machine.ts";
import { openWorldWithPages } from "../../web/rendering/browser.ts";

test("home page: a contest is left, joined again and deleted", async (t) => {
  const { world, browser } = await openWorldWithPages(t);
  const laptop = world.machine("laptop");
  const host = async (name) => await laptop.start(["sage", "--contest", await contestFolder(world.at(name), name)]);
  const { contest } = await host("Week 1");
  const other = await host("Spring championship");
  const page = await newPage(browser);
  await page.goto(laptop.pageOf(null));
  const [row, dialog] = [page.getByRole("listitem").filter({ hasText: "Week 1" }), page.getByRole("dialog")];

  await row.getByRole("button", { name: "Leave" }).click();
  await dialog.getByText("You organize this contest").waitFor();
  await dialog.getByRole("button", { name: "Leave" }).click();
  await row.getByText("you have left").waitFor();
  assert.equal(laptop.known(contest).isRunning, false);
  await inspect(page, "home-left");
  await row.getByRole("button", { name: "Rejoin" }).click();
  await row.getByRole("button", { name: "Stop" }).waitFor();

  await row.getByRole("button", { name: "Delete" }).click();
  await dialog.getByText("Everyone's submissions").waitFor();
  await inspect(page, "home-delete");
  await dialog.getByRole("button", { name: "Cancel" }).click();
  assert.equal(laptop.known(contest).isRunning, true);
  await row.getByRole("button", { name: "Delete" }).click();
  await dialog.getByRole("button", { name: "Delete" }).click();
  await row.waitFor({ state: "detached" });
  assert.deepEqual([laptop.known(contest), laptop.known(other.contest).isRunning], [undefined, true]);
});
