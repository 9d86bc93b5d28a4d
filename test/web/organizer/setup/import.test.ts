import assert from "node:assert/strict";
import { test } from "node:test";
import { CMS, HYDRO } from "../../../problems/packages/import/sources.ts";
import { writeTree } from "../../../support/trees.ts";
import { User } from "../user.ts";
import { openLaptop } from "./laptop.ts";
import { beginContest } from "./steps.ts";
import { openWorldWithPages } from "../../rendering/browser.ts";

test("setup shows the summary of an import, and saves only after it is confirmed", async (t) => {
  const { browser } = await openWorldWithPages(t);
  const { at, command } = await openLaptop(t, browser);
  await writeTree(at("round", "sum"), HYDRO);
  await writeTree(at("round", "talk"), { ...CMS, "check/manager.pas": "" });
  const page = await command("web");
  const user = new User(page);
  await beginContest(user, "Imports");
  const dialog = page.getByRole("dialog", { name: "Check before adding" });
  const folder = page.getByLabel("Choose a folder");

  await folder.setInputFiles(at("round"));
  assert.match(await dialog.innerText(), /round\/talk: check\/manager\.pas.*3 hidden, 1 sample.*100 in 2 groups/s);
  await user.press("Cancel", dialog);
  await page.reload();

  await folder.setInputFiles(at("round"));
  assert.doesNotMatch(await dialog.innerText(), /already contains/);
  await user.press("Add the problem", dialog);
  await page.getByText("Added: P7").waitFor();
  await page.getByRole("button", { name: /^Preview: A\./ }).waitFor();
});
