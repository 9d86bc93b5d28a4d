/** A lesson in Chromium: explained results, work that outlives the host, and drafts that the teacher counts. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { hostname } from "node:os";
import { test } from "node:test";
import { until } from "../../src/host/machine.ts";
import { NO_BROWSER, savedPath } from "../browser.ts";
import { closeTab, HALF, look, openSchool, press, RIGHT, type } from "./school.ts";

test("a lesson: results explain themselves, and no work is lost in a browser", { skip: NO_BROWSER }, async (t) => {
  const { teacher, start, invite, pupilAt, teacherAt } = await openSchool(t, ["ada", "ben"]);
  const lesson = await invite("lesson", "Lesson");
  await teacher.open(lesson);
  const [ada, ben] = [await pupilAt(lesson, "ada"), await pupilAt(lesson, "ben", hostname())];
  await ada.getByText("your teacher can read your last draft").waitFor();

  await type(ada, "# @FAKE@ print 0\n");
  await press(ada, "Submit");
  await ada.getByText("Your program fails a sample.").waitFor();
  await ada.locator(".mine .run.failed").waitFor();
  await look(ada, "failed-sample");
  await type(ada, HALF);
  await press(ada, "Submit");
  await ada.getByText("Hidden tests passed: 1 of 2.").waitFor();
  await look(ada, "partial");
  await type(ben, "");

  // Ada reloads and keeps working. Ben's browser cannot, so he saves his work and leaves.
  await teacher.kill();
  await ada.getByText("Cannot reach the contest.").waitFor();
  assert.equal(await ada.getByText("Do not reload").count(), 0);
  await ada.reload();
  await ada.locator(".cm-content").getByText("print 3").waitFor();
  await type(ada, RIGHT);
  await ada.getByText("exists only in this browser").waitFor();
  await type(ben, RIGHT);
  await press(ben, "Submit");
  await ben.getByText("Do not reload this page.").waitFor();
  await ben.getByText("has not been delivered yet").waitFor();
  assert.doesNotMatch(await ben.locator("body").innerText(), /safe/);
  await look(ben, "undelivered");
  const [download] = await Promise.all([ben.waitForEvent("download"), press(ben, "Save it as a file")]);
  const file = await savedPath(download);
  // Another tab drops a submission when it sees the receipt first. A frame shares the storage in the same way.
  await ben.evaluate(() => {
    const { localStorage: shared } = document.body.appendChild(document.createElement("iframe")).contentWindow;
    for (const name of Object.keys(shared)) if (name.includes("/unlogged")) shared.removeItem(name);
  });
  await ben.getByText("has not been delivered yet").waitFor({ state: "detached" });
  assert.equal(await closeTab(ben), true);

  await start();
  await ada.getByText("exists only in this browser").waitFor({ state: "detached" });
  assert.equal((await teacher.call(lesson, "presence")).seen.length, 2, "attendance survives a restart");
  assert.deepEqual((await teacher.call(lesson, "collected-drafts")).drafts, [], "drafts are private until the end");
  const text = await readFile(file, "utf8");
  await assert.rejects(teacher.call(lesson, "import-work", { file: text.slice(0, -9) }), /not a file of saved work/);
  await assert.rejects(teacher.call(lesson, "import-work", { file: text.replace(lesson, "0") }), /another contest/);
  const page = await teacherAt(lesson, "/results");
  await page.locator("input[type=file]").first().setInputFiles(file);
  await page.getByRole("log").getByText("ben: imported 1 submission").waitFor();
  await teacher.call(lesson, "import-work", { file: `\uFEFF${text}\r\n` });
  const row = (name) => page.getByRole("row", { name });
  await row("ben").getByRole("button", { name: "100" }).waitFor();
  assert.equal((await teacher.call(lesson, "jury-submissions", { team: "ben" })).total, 1);

  await teacher.end(lesson);
  await ada.getByText("Contest over").first().waitFor();
  await type(ada, "# Typed after the bell\n");
  await ada.getByRole("button", { name: /Signed in as/ }).click();
  await ada.getByText("Your drafts are saved").waitFor();
  await ada.keyboard.press("Escape");
  await row("ada").getByText("draft").waitFor();
  await row("ada").getByRole("button", { name: "50" }).click();
  await page.getByText("This draft would get 100 points.").waitFor();
  await look(page, "draft");
  await press(page, "Count this draft");
  await page.keyboard.press("Escape");
  await row("ada").getByRole("button", { name: "100" }).waitFor();
  await look(page, "grades");

  await ada.locator('a[href$="/problems"]').first().click();
  await ada.getByText("Marked by your teacher").waitFor();
  await ada.getByText("Your teacher can still change these points.").waitFor();
  assert.doesNotMatch(await ada.locator("main").innerText(), /50/);
  await look(ada, "summary");
});

test("a lesson without collect_drafts: the organizer cannot read a draft", { skip: NO_BROWSER }, async (t) => {
  const { teacher, invite, pupilAt } = await openSchool(t, ["ada"]);
  const lesson = await invite("lesson", "Lesson", { collect_drafts: null });
  await teacher.open(lesson);
  const ada = await pupilAt(lesson, "ada");
  await type(ada, RIGHT);
  const records = async () =>
    await ada.evaluate(() => Object.keys(localStorage).filter((name) => name.startsWith("dikast/work/")));
  await until("the draft is stored", async () => (await records()).some((name) => name.includes("/draft/")));
  assert.deepEqual(
    (await records()).filter((name) => name.includes("collected")),
    [],
  );
  assert.equal(await ada.getByText("your teacher can read").count(), 0);
});
