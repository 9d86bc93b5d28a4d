/** A teacher and a pupil with two contests at one address. */
import assert from "node:assert/strict";
import { readFile, rm } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { settled } from "../../support/settled.ts";
import { savedPath } from "../../web/browser.ts";
import { newPage, submit } from "../../web/guests/actions.ts";
import { inspect } from "../../web/organizer/setup/laptop.ts";
import { openWorldWithPages } from "../../web/rendering/browser.ts";
import { contestFolder, SOURCES, until } from "./machine.ts";

const CLASS = "evaluators: organizers\nlanguages: [python3]\n";
const ROSTER = { "roster.csv": "Name,Username,Password\nAda,ada,pear-lamp-7\n" };

test("homework and a lesson at one address", async (t) => {
  const { world, browser } = await openWorldWithPages(t);
  const { directory } = world;
  let laptop = world.machine("data");
  const guests = "127.0.0.1:8080";
  // Problems with the same tests would be one entry of the library.
  const folder = async (name) =>
    await contestFolder(path.join(directory, name), name, CLASS, {
      ...ROSTER,
      "sum/data/secret/1.in": `20 22\n${name}\n`,
    });
  const homework = await laptop.start([
    "sage",
    "--contest",
    await folder("Homework"),
    "--guests",
    guests,
    "--lead",
    "0",
  ]);
  await laptop.open(homework.contest);
  const [teacher, pupil] = [await newPage(browser), await newPage(browser)];
  const errors = [];
  for (const page of [teacher, pupil]) page.on("pageerror", (error) => errors.push(error.message));
  const verdicts = async () =>
    (await laptop.call(homework.contest, "jury-submissions")).submissions.map(({ verdict }) => verdict);
  const listed = async (stage) => {
    await settled(laptop, teacher);
    return await teacher.getByRole("region", { name: stage }).innerText();
  };
  let lesson;
  // Each step needs the previous one, so the first failure ends the test.
  const step = async (what, work) => {
    t.diagnostic(what);
    await work().catch(async (error) => {
      for (const page of [teacher, pupil]) t.diagnostic(`${page.url()}: ${await page.locator("body").innerText()}`);
      throw error;
    });
  };

  await step("the teacher leaves the homework and opens a lesson, and the homework stays online", async () => {
    await teacher.goto(homework.page);
    await teacher.getByRole("link", { name: "All contests" }).click();
    assert.match(await listed("Running"), /Homework/);
    await laptop.ask(null, "make", { folder: await folder("Lesson") });
    assert.match(await listed("Drafts"), /Lesson/);
    await inspect(teacher, "home");
    await teacher.getByRole("button", { name: "Edit" }).click();
    await teacher.getByRole("button", { name: "Add Sum" }).click();
    await until("it is added", async () => (await laptop.ask(null, "making")).making.problems.length === 2);
    await teacher.getByRole("button", { name: "Invite participants" }).click();
    await teacher.waitForURL(/\/c\//);
    await teacher.getByText(guests).first().waitFor();
    lesson = (await laptop.ask(null, "contests")).earlier.find(({ name }) => name === "Lesson");
    assert.equal((await laptop.call(homework.contest, "status")).status.phase, "running");
  });

  await step("one card signs the pupil in to both", async () => {
    await pupil.goto(`http://${guests}/#login=ada:pear-lamp-7`);
    await pupil.getByRole("region", { name: "Upcoming" }).getByText("Lesson").waitFor();
    await inspect(pupil, "guest-home");
    await pupil.getByRole("link", { name: "Homework" }).click();
    await pupil.locator('.problem-list a[href*="/problems/"]').first().click();
    await submit(pupil, SOURCES.CE);
    await until("it is judged", async () => (await verdicts())[0] === "CE");
  });

  await step("waiting homework is delivered, although the pupil has opened another contest", async () => {
    await laptop.kill();
    await submit(pupil, SOURCES.AC);
    await pupil.getByText("Not delivered yet").first().waitFor();
    await laptop.start(["sage", "--contest", lesson.contest, "--guests", guests]);
    await pupil.goto(`http://${guests}/`);
    await pupil.getByRole("banner").getByText("Lesson").waitFor();
    await teacher.goto(laptop.pageOf(homework.contest));
    await until("it is judged", async () => (await verdicts()).includes("AC"));
  });

  await step("the compiler's message has survived the restart", async () => {
    const { submissions } = await laptop.call(homework.contest, "jury-submissions", { verdict: "CE" });
    await pupil.goto(`http://${guests}/c/${homework.contest.slice(0, 12)}/submissions/${submissions[0].submission}`);
    await pupil.getByText("Compiler output").first().waitFor();
  });

  await step("after the finalization and a restart, the pupil sees the failed test and upsolves", async () => {
    await pupil.goto(`http://${guests}/c/${homework.contest.slice(0, 12)}/problems/A`);
    await submit(pupil, "# @FAKE@ print 3\n");
    await until("it is judged", async () => (await verdicts())[0] === "WA");
    await laptop.end(homework.contest);
    await laptop.ok("contest", "finalize", "--force", "--contest", homework.contest);
    await pupil.goto("about:blank");
    await laptop.kill();
    await laptop.start(["web"], "page");
    await until("the lesson is back", async () => (await fetch(`http://${guests}/home/`)).ok);
    await pupil.goto(`http://${guests}/home/`);
    await pupil.getByRole("region", { name: "Finished" }).getByRole("link", { name: "Homework" }).click();
    await pupil.locator('.problem-list a[href*="/problems/"]').first().click();
    await submit(pupil, `${SOURCES.AC}# again\n`);
    await until("it is judged", async () => (await verdicts()).join() === "AC,WA,AC,CE");
    await pupil.getByRole("link", { name: /^Wrong answer/ }).click();
    await pupil.getByText("20 22").waitFor();
    await inspect(pupil, "failed-test");
  });

  await step("the pupil finds her submissions on another device", async () => {
    await pupil.evaluate(() => localStorage.clear());
    await pupil.goto(`http://${guests}/home/#login=ada:pear-lamp-7`);
    await pupil.waitForURL(/\/c\//);
    await pupil.getByRole("link", { name: "All contests" }).click();
    await pupil.getByRole("link", { name: "Your submissions" }).click();
    await pupil.getByText("Problems solved: 1. Submissions: 4.").waitFor();
    await inspect(pupil, "guest-history");
  });

  await step("the teacher moves to a new laptop in the page, and the lesson continues there", async () => {
    await teacher.goto(laptop.pageOf(null));
    await teacher.getByText("Backup and recovery").click();
    for (const label of ["Passphrase (optional)", "Passphrase again"]) await teacher.getByLabel(label).fill("sesame");
    await teacher.getByLabel("Move to another machine").check();
    teacher.once("dialog", (dialog) => void dialog.accept());
    const download = teacher.waitForEvent("download");
    await teacher.getByRole("button", { name: "Download a backup" }).click();
    const file = await savedPath(await download);
    await teacher.getByText("A read-only contest").waitFor();
    await inspect(teacher, "moved");
    await teacher.goto(laptop.pageOf(homework.contest));
    await teacher.getByText("This contest is open only for reading.").waitFor();
    await teacher.getByRole("navigation").getByRole("link", { name: "Results" }).click();
    await teacher.locator(".end-exports").waitFor({ state: "attached" });
    await teacher.locator(".end-exports").evaluateAll(([menu]) => (menu.open = true));
    const grades = teacher.waitForEvent("download");
    await teacher
      .getByRole("button", { name: /^Download grades/ })
      .first()
      .click();
    assert.match((await grades).suggestedFilename(), /Homework/i);
    await teacher.getByRole("button", { name: "Copy this contest" }).click();
    await teacher.getByRole("dialog").getByRole("button", { name: "Copy" }).click();
    await until("the copy has the logins", async () =>
      /Ada,ada,pbkdf2:/.test(await readFile(path.join(laptop.root, "made/homework-2/roster.csv"), "utf8")),
    );
    await laptop.kill();
    for (const name of ["Homework", "Lesson"]) await rm(path.join(directory, name), { recursive: true });
    laptop = world.machine("new");
    await teacher.goto((await laptop.start(["web"], "page")).address);
    await teacher.getByText("Backup and recovery").click();
    await teacher.getByLabel("Backup file").setInputFiles(file);
    for (const passphrase of ["wrong", "sesame"]) {
      await teacher.getByLabel("Backup key or passphrase").fill(passphrase);
      await teacher.getByRole("button", { name: "Restore a backup" }).click();
      if (passphrase === "sesame") break;
      await teacher.getByText("This key or passphrase does not open the backup.").waitFor();
      await inspect(teacher, "restore");
    }
    // The page reloads when the backup is restored.
    await teacher.getByLabel("Backup file").waitFor({ state: "detached" });
    assert.match(await listed("Finished"), /Homework/);
    await until("the lesson is online", async () => await laptop.call(lesson.contest, "open-contest", { inMs: 0 }));
    // The contest answers on its socket a moment before the guests' server listens.
    await until(
      "guests are served",
      async () => (await fetch(`http://${guests}/c/${lesson.contest.slice(0, 12)}/`)).ok,
    );
    await pupil.goto(`http://${guests}/c/${lesson.contest.slice(0, 12)}/problems/A`);
    await pupil.locator(".editor-pane").waitFor();
    assert.equal((await laptop.ask(null, "library")).problems.length, 2);
  });
  assert.deepEqual(errors, []);
});
