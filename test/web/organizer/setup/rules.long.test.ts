import assert from "node:assert/strict";
import { test } from "node:test";
import { NO_BROWSER } from "../../browser.ts";
import { checkView } from "../../pictures.ts";
import { User } from "../user.ts";
import { openLaptop } from "./laptop.ts";
import { beginContest } from "./steps.ts";

test("setup: clicks during a slow save all count, and the rules are summed up", { skip: NO_BROWSER }, async (t) => {
  const page = await (await openLaptop(t)).command("web");
  const user = new User(page);
  await beginContest(user, "Cup");
  const gate = Promise.withResolvers();
  await page.route(/set-setting/, async (route) => await gate.promise.then(() => route.continue()));
  for (const name of ["C", "JavaScript", "TypeScript"]) await page.getByRole("checkbox", { name, exact: true }).click();
  await page.getByRole("combobox", { name: "Ranking" }).selectOption("score");
  gate.resolve();
  await checkView(page, "setup-rules");
  await user.press("Write a problem");
  await page.getByLabel("Problem name").fill("Double");
  await page.getByLabel("Statement", { exact: true }).fill("Double the number.");
  for (const number of [1, 2]) {
    await page.getByLabel(`Test ${number}: Input`).fill(`${number}`);
    await page.getByLabel(`Test ${number}: Answer`).fill(`${2 * number}`);
  }
  await user.press("Save the problem");
  await user.press("Open registration");
  const rules = page.getByRole("dialog").getByRole("definition");
  await rules.getByText("points (IOI)").waitFor();
  assert.match(await rules.nth(1).innerText(), /^C\+\+[^,]*, Python[^,]*$/);
  await rules.getByText(/^2 tests, .*compares words/).waitFor();
  await checkView(page, "setup-summary");

  await page.keyboard.press("Escape");
  const saving = Promise.withResolvers();
  await page.route(/set-setting/, async (route) => await saving.promise.then(() => route.continue()));
  await page.getByLabel("Duration: hours").fill("2");
  await user.press("Open registration");
  assert.equal(await rules.count(), 0, "the old duration is not offered for confirmation");
  saving.resolve();
  await rules.getByText("2 h", { exact: true }).waitFor();

  await page.keyboard.press("Escape");
  await page.locator("select:has([value=allow-list])").selectOption("allow-list");
  await user.press("Open registration");
  await page.getByRole("dialog").getByRole("button", { name: "Open registration" }).click();
  await page.getByRole("alert").getByText("list of who may join is empty").waitFor();
});
