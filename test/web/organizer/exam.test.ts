/** Follows docs/guides/classroom.md#exams. */
import assert from "node:assert/strict";
import { cp } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { contestPath } from "../../../protocol/model/contest-path.ts";
import { command, contestFolder, until } from "../../src/host/machine.ts";
import { openWorldWithPages } from "../rendering/browser.ts";
import { press, RIGHT } from "./school.ts";
import { submit } from "./setup/laptop.ts";

async function confirm(page, name) {
  await press(page.getByRole("dialog"), name);
}

test("an exam: a forgotten problem, closed homework, a later sitting and weights", async (t) => {
  const { world, browser } = await openWorldWithPages(t);
  const teacher = world.machine("teacher");
  const guests = "127.0.0.1:8080";
  await teacher.start(["web", "--guests", guests], "page");
  const home = async (name, request) => await teacher.ask(null, name, request);
  await home("create-class", { name: "9A", kind: "class" });
  for (const name of ["ada", "ben"])
    await home("add-person", { class: "9A", name, username: name, password: "pear-lamp-7" });
  const problem = path.join(await contestFolder(world.at("source"), "Source"), "sum");
  const inviteWith = async (id) => {
    const { folder, name } = (await home("making", {})).making;
    await cp(problem, path.join(folder, id), { recursive: true });
    await home("change-problem", { problem: id, change: { type: "take-in" } });
    await home("open-registration", { port: 0, announce: "" });
    return await until("it is open", async () => {
      const { contest } = (await home("contests", {})).earlier.find((each) => each.name === name);
      return (await teacher.ask(contest, "roster")).teams.length === 2 && contest;
    });
  };
  const create = async (preset) => {
    await home("make", { name: preset, preset });
    await home("set-setting", { key: "class", value: "9A" });
    return await inviteWith("sum");
  };
  const open = async (address) => {
    const opened = await browser.newPage();
    await opened.goto(address);
    return opened;
  };
  const pupilAt = async (contest, name) =>
    await open(`http://${guests}${contestPath(contest)}/#login=${name}:pear-lamp-7`);
  let exam = await create("exam");
  const [page, ada] = [await open(teacher.pageOf(exam)), await pupilAt(exam, "ada")];
  const visit = async (view) => await page.goto(new URL(contestPath(exam) + view, teacher.page).href);

  // A second problem is added while Ada waits.
  await ada.locator(".problem-list").getByText("Problem A").waitFor();
  const { manifest } = await (
    await fetch(`http://${guests}/guest/invitation?contest=${exam}`, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: "{}",
    })
  ).json();
  assert.doesNotMatch(atob(manifest) + (await ada.locator("body").innerText()), /Sum/);
  await teacher.ask(exam, "set-login-addresses", { addresses: "127.0.0.0/8, 192.0.2.0/24" });
  await visit("/dashboard/judging");
  await press(page, "Change the problems");
  await confirm(page, "Change the problems");
  await page.waitForURL(/\/home\/make/);
  exam = await inviteWith("more");
  assert.match(JSON.stringify(await teacher.ask(exam, "devices", {})), /127\.0\.0\.0.*192\.0\.2\.0/);
  await ada.locator(".problem-list tbody tr").nth(1).waitFor();

  const homework = await create("homework");
  await Promise.all([teacher.open(homework), teacher.open(exam)]);
  const phone = await pupilAt(homework, "ada");
  await phone.getByText("closed while you take an exam").waitFor();
  await ada.locator(".problem-list").getByText("Sum").first().waitFor();
  await submit(ada, RIGHT);
  await ada.locator('a[href$="/problems"]').first().click();
  await ada.getByText("Submitted", { exact: true }).waitFor();
  await visit("/dashboard/judging");
  await page.getByRole("button", { name: "Withdraw" }).nth(1).click();
  await confirm(page, "Withdraw");
  await ada.getByText("Withdrawn, does not count").waitFor();
  await ada.getByText("Problem B was withdrawn").waitFor();
  assert.doesNotMatch(await ada.locator("main").innerText(), /\/[12]00/);

  await teacher.end(exam);
  await until("the hidden tests start", async () => await teacher.call(exam, "run-final-tests", { problem: "A" }));
  await phone.locator(".problem-list").waitFor();
  await phone.close();
  const ben = await pupilAt(exam, "ben");
  await ben.getByText("Ask your teacher for a later sitting").waitFor();
  await visit("/dashboard");
  await page.getByRole("link", { name: "ben" }).click();
  await press(page, "Later sitting");
  await page.getByLabel("Minutes from now").fill("45");
  await confirm(page, "Save");
  await submit(ben, RIGHT);

  await visit("/results");
  await page.getByRole("row", { name: "ben" }).getByText("submitted").waitFor();
  await page.getByText("Extra time is still running for ben").waitFor();
  assert.equal(await page.getByRole("button", { name: /End now|Change end time/ }).count(), 0);
  await press(page, "Weights");
  await page.getByLabel("The whole assignment").fill("3");
  await press(page.getByRole("dialog"), "Save");
  await page.getByRole("dialog").waitFor({ state: "hidden" });
  await command(teacher, "contest", "withdraw", "B", "--undo", "--contest", exam);
  await command(teacher, "contest", "weight", "0.5", "--problem", "B", "--contest", exam);
  assert.ok((await teacher.call(exam, "grades", {})).rows[0].includes("A. Sum"));
  const { rows } = (await home("grade-book", { classes: [] })).book;
  const shown = rows.map(({ name, total, possible, cells }) => [
    name,
    total,
    possible,
    ...cells.flatMap(({ flags }) => flags).sort(),
  ]);
  assert.deepEqual(shown, [
    ["ada", 300, 450, "not-due"],
    ["ben", 0, 0, "not-due", "pending"],
  ]);
});
