import assert from "node:assert/strict";
import { test } from "node:test";
import { checkView } from "../../pictures.ts";
import { User } from "../user.ts";
import { openLaptop } from "./laptop.ts";
import { beginContest } from "./steps.ts";
import { openWorldWithPages } from "../../rendering/browser.ts";

test("setup: clicks during a slow save all count, and the rules are summed up", async (t) => {
  const { browser } = await openWorldWithPages(t);
  const { at, command } = await openLaptop(t, browser);
  const page = await command("web");
  const home = page.url();
  const user = new User(page);
  // Someone who only looks at the form gets the same draft again.
  await user.press("Create a contest");
  await page.getByRole("heading", { name: "Contest 1" }).waitFor();
  await page.goto(home);
  await beginContest(user, "Cup");
  await user.press("Change the rules");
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
  const rules = page.getByRole("region", { name: "Rules" });
  await rules.getByText(/^Ranked by points · C\+\+, Python · Tests secret until solved · Join with the link/).waitFor();
  await user.press("Options: A. Double");
  await page.getByText(/^2 tests, .*compares words/).waitFor();
  await page.keyboard.press("Escape");

  await user.press("Change the rules");
  const admission = page.getByRole("combobox", { name: "Who can register" });
  await admission.selectOption("allow-list");
  await user.press("Invite participants");
  await page.getByRole("log").getByText("list of who may join is empty").waitFor();
  await admission.selectOption("open");
  await rules.getByText(/· Anyone can join ·/).waitFor();

  const saving = Promise.withResolvers();
  await page.route(/set-setting/, async (route) => await saving.promise.then(() => route.continue()));
  await page.getByLabel("Duration: hours").fill("2");
  await user.press("Invite participants");
  saving.resolve();
  await user.press("More options");
  await user.press("Turn off guest access");
  await user.press("Turn off guest access", page.getByRole("dialog"));
  await page.getByRole("button", { name: "Turn on guest access" }).waitFor();
  await user.press("More options");
  // Without a link for browsers, the invite is not hidden.
  assert.match(await page.getByRole("textbox", { name: "Invite" }).inputValue(), /^dikast:/);
  await checkView(page, "invite-without-browsers");
  await user.press("Change start or length");
  assert.equal(await page.getByRole("dialog").getByRole("spinbutton").inputValue(), "120");

  const first = page.url();
  const openAgain = async (choice) => {
    await page.goto(home);
    await page.getByText("Open a folder or combine standings").click();
    await page.getByLabel("Full path of the folder").fill(at("data", "made", "contest-1"));
    await page.keyboard.press("Enter");
    await user.press("Change the rules");
    await page.getByLabel("Turn on guest access").uncheck();
    await user.press("Invite participants");
    const dialog = page.getByRole("dialog");
    await dialog.getByRole("group", { name: 'Registration for "Cup" was already opened' }).getByLabel(choice).check();
    await user.press("Invite participants", dialog);
    await page.getByRole("textbox", { name: "Invite" }).waitFor();
    return page.url();
  };
  await t.test("a folder that was opened before can continue its contest", async () => {
    assert.equal(await openAgain("Continue that contest"), first);
  });
  await t.test("or it starts a new one, here without guest access", async () => {
    assert.notEqual(await openAgain("Start a new contest"), first);
    await page.getByRole("button", { name: "Turn on guest access" }).waitFor();
  });
});
