/** Two weeks of a club: a problem written in the page, a wrong test, a copy of the contest, and the combined table. */
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { test } from "node:test";
import { rosterIn } from "../../../../src/host/hosted-roster.ts";
import { contestsIn } from "../../../../src/node/config/index.ts";
import { run } from "../../../support/in-process.ts";
import { writeTree } from "../../../support/trees.ts";
import { openWorldWithPages } from "../../rendering/browser.ts";
import { openContest } from "../dashboard/steps.ts";
import { User } from "../user.ts";
import { downloadedRows, inspect, openLaptop, submit } from "./laptop.ts";

const thirds = (round) => [3, 10, 20].map((n) => `# @FAKE@ when ${n}: print ${round(n / 3)}\n`).join("");
const MODEL = thirds((third) => third.toFixed(12));
/** It is accepted only with a tolerance. */
const ROUNDED = thirds((third) => third.toFixed(4));

test("a club writes a problem, fixes a test, and adds up two contests", async (t) => {
  const { browser } = await openWorldWithPages(t);
  const { at, command, newPage } = await openLaptop(t, browser);
  const data = ["--data-dir", at("data")];
  let page = await command("web");
  let user = new User(page);
  const dialog = () => page.getByRole("dialog");
  const open = async (name: string) =>
    await page.getByRole("navigation", { name: "Contest", exact: true }).getByRole("link", { name }).click();
  const finish = async (archive: string) => {
    await open("Class");
    await user.press("End now");
    await user.press("End now", dialog());
    await page.getByRole("banner").getByText("Contest over").waitFor();
    await open("Grades");
    await page.getByText("Scoreboard, exports and finalizing").click();
    await page.getByText("Choose a download").click();
    await page.getByText("only this machine can read its grades").waitFor();
    const [download] = await Promise.all([page.waitForEvent("download"), user.press("Download: Archive")]);
    await download.saveAs(at(archive));
  };

  await user.press("New lesson");
  await page.getByRole("textbox", { name: "Name" }).fill("Неделя 1");
  await user.write(page.getByLabel("Duration: hours"), "1");
  await user.write(page.getByLabel("Duration: minutes"), "0");
  await user.press("Write a problem");
  await page.getByLabel("Problem name").fill("A third");
  await page
    .getByLabel("Statement", { exact: true })
    .fill("Read an integer $n$, and print **a third** of it.\n\n## Input\n\nOne integer with $1 \\le n \\le 10^5$.");
  const preview = page.getByRole("region", { name: "What contestants will see" });
  await preview.locator("strong", { hasText: "a third" }).waitFor();
  await page.getByLabel("Test 1: Input").fill("3");
  await page.getByText("To generate answers, add a model solution above.").waitFor();
  await writeTree(at("files"), {
    "model.py": MODEL,
    "1.in": "10\r\n",
    "2.in": "20\n",
    "2.out": "7\n",
    "02.ans": "6.6667\n",
  });
  await user.pick(page.getByRole("button", { name: "Load a file" }), at("files", "model.py"));
  await user.pick(
    page.getByRole("button", { name: "Choose files" }),
    ["1.in", "2.in", "2.out"].map((name) => at("files", name)),
  );
  await page.getByLabel("Test 3: Input").waitFor();
  await user.press("Generate answers");
  await preview.getByText("1.000000000000", { exact: true }).waitFor();
  assert.match(await page.getByLabel("Test 2: Answer").inputValue(), /^3\.333/);
  await page.getByLabel("Tolerance for numbers").selectOption("0.001");
  await inspect(page, "editor");
  await user.press("Save the problem");
  await page.getByText("3 tests, including 1 sample").waitFor();
  await user.press("Edit: A. A third");
  assert.equal(await page.getByLabel("Test 3: Answer").inputValue(), "7\n");
  await user.press("Cancel");
  assert.match(await readFile(at("data", "made", "lesson-1", "contest.yaml"), "utf8"), /^duration: 1:00:00$/m);
  await writeFile(at("data", "made", "lesson-1", "roster.csv"), "Name\nBob\n");

  await user.press("Invite the class");
  const address = await page.locator(".guests-address").innerText();
  const ada = await newPage(address);
  await ada.getByText("Join without a login").click();
  await ada.getByLabel("Your name on the scoreboard").fill("Ada");
  await ada.getByLabel("Entry code").fill("BBBB-BBBB");
  await ada.getByRole("button", { name: "Join", exact: true }).click();
  await ada.getByText(/entry code is wrong/).waitFor();
  await user.press("Show full screen");
  await inspect(page, "wall");
  await ada.getByLabel("Entry code").fill((await dialog().locator(".guests-code").innerText()).toLowerCase());
  await user.press("Close", dialog());
  await ada.getByRole("button", { name: "Join", exact: true }).click();
  await ada.getByRole("button", { name: "Continue to the contest" }).click();
  await page.getByText("1 of 2 online").waitFor();
  await openContest(user);
  await submit(ada, ROUNDED);
  await ada.locator(".mine").getByText("50/100").waitFor();

  await open("Problems");
  await user.press("Replace tests: A. A third");
  await user.pick(dialog().getByRole("button", { name: "Choose files" }), at("files", "02.ans"));
  await dialog().getByText("1 test will be replaced: 02").waitFor();
  await inspect(page, "replace-tests");
  await user.press("Replace tests", dialog());
  await page.getByText("The tests were replaced.").first().waitFor();
  await page.getByText("1 of 1 verdicts changed.").waitFor();
  assert.equal(await ada.locator(".mine").getByText("100/100").count(), 0, "nothing counts before it is applied");
  await user.press("Apply");
  await user.press("Apply", dialog());
  await submit(ada, `${ROUNDED}# again\n`);
  // The first submission has been rejudged.
  await ada.locator(".mine").getByText("100/100").nth(1).waitFor();
  await finish("week1.dikast-archive");
  const grades = await run("grades", "--json", ...data);
  assert.deepEqual(grades.lines[0].rows, [
    ["Bob", "Bob", 0, 0, 0, 0, "Absent; No submissions"],
    ["", "Ada", 100, 100, 100, 2, ""],
  ]);
  const roster = await rosterIn(contestsIn(at("data"))[0].directory);
  await ada.close();
  await page.close();

  page = await command("web");
  user = new User(page);
  await user.press("Copy Неделя 1");
  await dialog().getByLabel("Keep the problems").check();
  await inspect(page, "copy");
  await user.press("Copy", dialog());
  await page.getByRole("heading", { name: "New lesson" }).waitFor();
  await user.press("Invite the class");
  const [, username, password] = /^Bob,([^,]+),([^,\r]+)/m.exec(roster);
  const bob = await newPage(`${await page.locator(".guests-address").innerText()}/#login=${username}:${password}`);
  await bob.getByText("The problems will appear here").waitFor();
  await openContest(user);
  await submit(bob, "# @FAKE@ print 3.3333\n");
  await bob.locator(".mine").getByText("50/100").waitFor();
  await finish("week2.dikast-archive");

  const archives = [at("week2.dikast-archive"), at("week1.dikast-archive")];
  await page.getByText("Combine the standings of several contests").click();
  await user.pick(page.getByRole("button", { name: "Choose archives" }), archives);
  const table = await downloadedRows(page, async () => await user.press("Download as a spreadsheet"));
  assert.deepEqual(table, [
    ["Rank", "Name", "Неделя 1", "Неделя 2", "Total"],
    [1, "Ada", 100, 100],
    [2, "Bob", 0, 50, 50],
  ]);
  await user.press("Copy this contest");
  await user.press("Copy", dialog());
  await page.getByText("The copy is saved.").waitFor();
  assert.match(await readFile(at("data", "made", "3", "roster.csv"), "utf8"), new RegExp(password));
  await inspect(page, "results");
  assert.equal((await run("combine", ...archives, ...data, "--out", at("term.csv"))).code, 0);
  assert.match(await readFile(at("term.csv"), "utf8"), /\r\n2,Bob,0,50,50\r\n/);
  assert.match((await run("combine", archives[0], archives[0], ...data)).stderr, /archives of the same contest/);
  assert.match((await run("grades", at("term.csv"), ...data)).stderr, /is not a valid contest archive/);
  assert.match((await run("grades", archives[0], "--data-dir", at("files"))).stderr, /its verdicts were hidden/);
});
