/** A first lesson with shipped exercises: few clicks, small screens, the pupil's reminders, and marking. */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { settled } from "../../../support/settled.ts";
import { openWorldWithPages } from "../../rendering/browser.ts";
import { codeIn, write } from "../../guests/actions.ts";
import { User } from "../user.ts";
import { fitsLaptop, inspect, openLaptop } from "./laptop.ts";

/** One of them passes the password that a pupil sees after joining by name. */
const CLICKS_MAX = 11;
const TESTS = path.join(import.meta.dirname, "../../../../examples/exercises/01-greeting/data");
/** The fake sandbox solves "Greeting" with this. */
const GREETS = globSync("*/*.in", { cwd: TESTS })
  .map((file) => readFileSync(path.join(TESTS, file), "utf8").trim())
  .map((name) => `# @FAKE@ when ${name}: print Hello, ${name}!\n`)
  .join("");
const PASTED = `name\u00a0= input()\nprint(“Hello, ” + name + “!”)\n${GREETS}`;

test("a first lesson with shipped exercises", async (t) => {
  const { browser } = await openWorldWithPages(t);
  const { at, command, newPage } = await openLaptop(t, browser);
  const page = await command("web");
  const teacher = new User(page);
  const dialog = page.getByRole("dialog");
  const follow = async (name) => await page.getByRole("link", { name, exact: true }).click();

  t.diagnostic("from an empty data directory to the first verdict, in which the teacher types nothing");
  await page.getByRole("button", { name: "New lesson" }).waitFor();
  await fitsLaptop(page, "empty-home");
  await teacher.press("New lesson");
  await teacher.press("Add Greeting");
  await page.getByRole("heading", { name: "A. Greeting" }).waitFor();
  await page.getByText(/^30 pupils need about 1 core, and \d Mbit/).waitFor();
  await fitsLaptop(page, "new-lesson");
  await teacher.press("Invite the class");
  await page.locator(".guests-address").waitFor();
  const visitor = new User(
    await newPage(codeIn(await page.locator(".setup-invite > svg path").last().getAttribute("d"))),
  );
  await visitor.write(visitor.page.getByLabel("Your name on the scoreboard"), "Mei");
  await visitor.press("Join");
  await visitor.press("Continue to the contest");
  await teacher.press("Start");
  await teacher.press("Start", dialog);
  await visitor.click(visitor.page.getByRole("link", { name: "Greeting" }));
  await visitor.click(visitor.page.locator(".cm-content"));
  await visitor.page.keyboard.insertText(GREETS);
  await visitor.press("Submit");
  await visitor.page.locator(".mine").getByText("100/100").waitFor();
  assert.ok(teacher.clicks + visitor.clicks <= CLICKS_MAX, `${teacher.clicks} and ${visitor.clicks} clicks`);
  await visitor.page.close();

  t.diagnostic("an exam asks for a list, which makes the class the home page");
  await follow("All contests");
  await settled(page);
  assert.match(await page.getByRole("region", { name: "Running" }).innerText(), /Lesson 1/);
  await fitsLaptop(page, "home-without-class");
  await teacher.press("New exam");
  await page.getByText("An exam needs a class list").waitFor();
  await fitsLaptop(page, "new-exam");
  await writeFile(at("9b.csv"), "Name\nAda\nBen\n");
  await teacher.pick(page.getByRole("button", { name: "Import a list" }), at("9b.csv"));
  await teacher.press("Add 2 people", dialog);
  await page.getByText("9b · 2 pupils").waitFor();
  for (const _ of ["creates a draft", "reuses it"]) {
    await follow("dikast");
    await teacher.press("New homework");
    assert.equal(await page.getByRole("textbox", { name: "Name" }).inputValue(), "9b Homework 1");
  }
  await fitsLaptop(page, "new-homework");
  await page.locator('header a[href$="/manual/?role=homework"]').waitFor();

  t.diagnostic("the next lesson reuses a problem, and has login cards");
  await follow("dikast");
  await teacher.press("New lesson");
  await teacher.press("Add Greeting", page.getByRole("region", { name: "Your earlier problems" }));
  await page.getByRole("heading", { name: "A. Greeting" }).waitFor();
  await teacher.press("Add Countdown");
  await page.getByRole("heading", { name: "B. Countdown" }).waitFor();
  await page.getByRole("textbox", { name: "Name" }).fill("First steps");
  await page.getByLabel("Duration: minutes").fill("5");
  await teacher.press("Invite the class");
  await page.getByText("0 of 2 online").waitFor();
  assert.doesNotMatch(await page.locator("main").innerText(), /guest|team|dikast:/i);
  await fitsLaptop(page, "class-invitation");
  await page.evaluate(() => void (window.print = () => {}));
  await teacher.press("Print login cards");
  const card = codeIn(await page.locator(".login-cards article").first().locator("path").last().getAttribute("d"));
  await follow("Class");
  await page.getByRole("button", { name: "Print card" }).first().waitFor();
  await inspect(page, "before-start");
  const ada = await newPage(card);
  const pupil = new User(ada);
  await teacher.press("Start");
  await teacher.press("Start", dialog);

  t.diagnostic("pasted code is repaired, and running it is not mistaken for submitting it");
  await ada.getByRole("link", { name: "Greeting" }).click();
  await write(ada, PASTED);
  await ada.getByText("Line 1 has an invisible character").waitFor();
  await ada.getByText("Time is almost up.").waitFor();
  await inspect(ada, "pasted");
  await pupil.press("Fix all (5)");
  await pupil.press("Run");
  await ada.getByText("This program is not submitted yet.").waitFor();
  assert.doesNotMatch(await ada.locator("body").innerText(), /Accepted/);
  await inspect(ada, "not-submitted");
  await pupil.press("Signed in as Ada");
  await ada.getByRole("dialog").getByRole("link", { name: "A. Greeting" }).click();
  await pupil.press("Submit it now");
  await ada.locator(".mine").getByText("100/100").waitFor();
  await ada.getByText("Time is almost up.").waitFor({ state: "detached" });
  await write(ada, "# one more idea");
  await ada.getByText("Time is almost up.").waitFor();
  await ada.getByRole("link", { name: "All contests" }).click();
  const [question] = await Promise.all([
    ada.waitForEvent("dialog").then(async (asked) => await asked.dismiss().then(() => asked.message())),
    pupil.press("Sign out"),
  ]);
  assert.match(question, /not submitted:\nFirst steps/);

  t.diagnostic("marking saves on the way to the next pupil, and only what was changed");
  await follow("Grades");
  await teacher.press("End now");
  await teacher.press("End now", dialog);
  await teacher.press("100");
  await dialog.getByText("name = input()").waitFor();
  await dialog.getByLabel("Points").fill("90");
  await dialog.getByLabel("Comment").fill("Try an f-string next time.");
  await teacher.press("Next pupil");
  await dialog.getByText("Nothing was submitted").waitFor();
  await teacher.press("Previous pupil");
  await dialog.getByText("Try an f-string").waitFor();
  await inspect(page, "marking");
  await teacher.press("Save");
  await page.getByRole("button", { name: "90", exact: true }).waitFor();
  assert.equal(await page.getByText("your mark").count(), 1);
  await follow("People");
  await page.getByRole("row", { name: "Ada" }).getByRole("button", { name: "Extra time" }).waitFor();
  await inspect(page, "lesson-people");
  await follow("Edit the class list");
  await page.getByText("Show the passwords").waitFor();
  await inspect(page, "class-people");
  await follow("Assignments");
  await fitsLaptop(page, "class-home");

  t.diagnostic("the pupil's home page has the total, and the comment until it is read");
  await ada.reload();
  await ada.getByText("Total: 90/200 points").waitFor();
  await inspect(ada, "pupil-total");
  await ada.getByRole("link", { name: "Unread comments: 1" }).click();
  await ada.getByText("Try an f-string").waitFor();
  await ada.waitForFunction(() => Object.keys(localStorage).some((key) => key.includes("questions-seen")));
  await ada.getByRole("link", { name: "All contests" }).click();
  await ada.getByText("Total: 90/200 points").waitFor();
  assert.equal(await ada.getByText("Unread comments").count(), 0);
});
