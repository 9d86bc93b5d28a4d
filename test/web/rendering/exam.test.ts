/** Follows docs/guides/exams.md. */
import assert from "node:assert/strict";
import { cp } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { contestPath } from "../../../protocol/model/contest-path.ts";
import { command, contestFolder, SOURCES } from "../../src/host/machine.ts";
import { openWorld } from "../../support/world/index.ts";
import { confirm, submit } from "./actions.ts";
import { openWindow } from "./window.ts";

test("an exam: a forgotten problem, closed homework, a later sitting and weights", async (t) => {
  const world = await openWorld(t);
  const { directory } = world;
  const teacher = world.machine("teacher");
  const guests = "127.0.0.1:8080";
  await teacher.start(["web", "--guests", guests], "page");
  const home = async (name, request) => await teacher.ask(null, name, request);
  await home("create-class", { name: "9A", kind: "class" });
  for (const name of ["ada", "ben"])
    await home("add-person", { class: "9A", name, username: name, password: "pear-lamp-7" });
  const problem = path.join(await contestFolder(path.join(directory, "source"), "Source"), "sum");
  const inviteWith = async (id) => {
    const { folder, name } = (await home("making", {})).making;
    await cp(problem, path.join(folder, id), { recursive: true });
    await home("change-problem", { problem: id, change: { type: "take-in" } });
    await home("open-registration", { port: 0, announce: "" });
    return await world.until("it is open", async () => {
      const { contest } = (await home("contests", {})).earlier.find((each) => each.name === name);
      return (await teacher.ask(contest, "roster")).teams.length === 2 && contest;
    });
  };
  const create = async (preset) => {
    await home("make", { name: preset, preset });
    await home("set-setting", { key: "class", value: "9A" });
    return await inviteWith("sum");
  };
  const pupilAt = async (contest, name) =>
    await (await openWindow(`http://${guests}${contestPath(contest)}/#login=${name}:pear-lamp-7`)).follow();
  let exam = await create("exam");
  await using first = await openWindow(teacher.pageOf(exam));
  await using waiting = await pupilAt(exam, "ada");

  // A second problem is added while Ada waits.
  await waiting.find(".problem-list", "Problem A");
  const { manifest } = await (
    await fetch(`http://${guests}/guest/invitation?contest=${exam}`, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: "{}",
    })
  ).json();
  assert.doesNotMatch(atob(manifest) + waiting.document.body.textContent, /Sum/);
  await teacher.ask(exam, "set-login-addresses", { addresses: "127.0.0.0/8, 192.0.2.0/24" });
  first.go(`${contestPath(exam)}/dashboard/judging`);
  await confirm(first, "Change the problems");
  await world.until("the draft opens", () => first.document.location.pathname.startsWith("/home/make"));
  exam = await inviteWith("more");
  assert.match(JSON.stringify(await teacher.ask(exam, "devices", {})), /127\.0\.0\.0.*192\.0\.2\.0/);
  await using ada = await waiting.follow();
  await ada.find(".problem-list tbody tr:nth-child(2)");

  const homework = await create("homework");
  await Promise.all([teacher.open(homework), teacher.open(exam)]);
  await using phone = await pupilAt(homework, "ada");
  await phone.find("main", "closed while you take an exam");
  await ada.find(".problem-list", "Sum");
  await submit(ada, SOURCES.AC);
  (await ada.find('a[href$="/problems"]')).click();
  await ada.find(".problem-list", "Submitted");
  await using page = await openWindow(teacher.pageOf(exam));
  const visit = (view) => page.go(contestPath(exam) + view);
  await page.find("header nav a");
  visit("/dashboard/judging");
  const withdrawing = () =>
    [...page.document.querySelectorAll("main button")].filter((each) => /Withdraw/.test(each.textContent));
  (await world.until("B can be withdrawn", () => withdrawing()[1])).click();
  await page.press("Withdraw", "dialog");
  await ada.find("main", "Withdrawn, does not count");
  await ada.find("body", "Problem B was withdrawn");
  assert.doesNotMatch((await ada.find("main")).textContent, /\/[12]00/);

  await teacher.end(exam);
  await world.until(
    "the hidden tests start",
    async () => await teacher.call(exam, "run-final-tests", { problem: "A" }),
  );
  await phone.find(".problem-list");
  await using ben = await pupilAt(exam, "ben");
  await ben.find("main", "Ask your teacher for a later sitting");
  visit("/dashboard");
  (await page.find("main a", "ben")).click();
  await page.press("Later sitting");
  await page.fill("Minutes from now", "45");
  await page.press("Save", "dialog");
  await submit(ben, SOURCES.AC);

  visit("/results");
  await world.until("Ben has submitted", async () =>
    (await page.find("main tr", "ben")).textContent.includes("submitted"),
  );
  await page.find("main", "Extra time is still running for ben");
  for (const name of ["End now", "Change end time"]) await page.gone("button", name);
  await page.press("Weights");
  await page.fill("The whole assignment", "3");
  await page.press("Save", "dialog");
  await page.gone("dialog", "");
  await command(teacher, "contest", "withdraw", "B", "--undo", "--contest", exam);
  await command(teacher, "contest", "weight", "0.5", "--problem", "B", "--contest", exam);
  assert.ok((await teacher.call(exam, "grades", {})).rows[0].includes("A. Sum"));
  // Her grade is pending until the hidden tests have run, and her page has reported that nothing is on its way.
  const rows = await world.until("Ada's grade is known", async () => {
    const { book } = await home("grade-book", { classes: [] });
    return book.rows[0].possible > 0 && book.rows;
  });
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
