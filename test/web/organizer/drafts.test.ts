/** A lesson: explained results, work that outlives the host, and drafts that the teacher counts. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { hostname } from "node:os";
import { test } from "node:test";
import { until } from "../../src/host/machine.ts";
import { savedPath } from "../browser.ts";
import { openWorldWithPages } from "../rendering/browser.ts";
import { closeTab, HALF, openSchool, press, RIGHT, type } from "./school.ts";

test("a lesson: results explain themselves, and no work is lost in a browser", async (t) => {
  const { browser } = await openWorldWithPages(t);
  const { teacher, start, invite, pupilAt, teacherAt } = await openSchool(t, ["ada", "ben"], browser);
  const lesson = await invite("lesson", "Lesson");
  await teacher.open(lesson);
  const [ada, ben] = [await pupilAt(lesson, "ada"), await pupilAt(lesson, "ben", hostname())];
  await ada.getByText("your teacher can read your last draft").waitFor();

  await type(ada, "# @FAKE@ print 0\n");
  await press(ada, "Submit");
  await ada.getByText("Your program fails a sample.").waitFor();
  await ada.locator(".mine .run.failed").waitFor();
  await type(ada, HALF);
  await press(ada, "Submit");
  await ada.getByText("Hidden tests passed: 1 of 2.").waitFor();
  await type(ben, "");

  // Ada keeps working. Ben saves his work and leaves.
  await teacher.kill();
  await ada.getByText("Cannot reach the contest.").waitFor();
  await type(ada, RIGHT);
  await ada.getByText("exists only in this browser").waitFor();
  await type(ben, RIGHT);
  await press(ben, "Submit");
  await ben.getByText("Do not reload this page.").waitFor();
  await ben.getByText("has not been delivered yet").waitFor();
  assert.doesNotMatch(await ben.locator("body").innerText(), /safe/);
  const [download] = await Promise.all([ben.waitForEvent("download"), press(ben, "Save it as a file")]);
  const file = await savedPath(download);
  // Another tab drops a submission when it sees the receipt first.
  await ben.evaluate(() => {
    for (const key of Object.keys(localStorage).filter((name) => name.includes("/unlogged"))) {
      localStorage.removeItem(key);
      dispatchEvent(new StorageEvent("storage", { key, storageArea: localStorage }));
    }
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
  await press(page, "Count this draft");
  await page.keyboard.press("Escape");
  await row("ada").getByRole("button", { name: "100" }).waitFor();

  await ada.locator('a[href$="/problems"]').first().click();
  await ada.getByText("Marked by your teacher").waitFor();
  await ada.getByText("Your teacher can still change these points.").waitFor();
  assert.doesNotMatch(await ada.locator("main").innerText(), /50/);

  await t.test("without collect_drafts, the organizer cannot read a draft", async () => {
    await Promise.all([page.close(), ada.close()]);
    const next = await invite("lesson", "Private lesson", { collect_drafts: null });
    await teacher.open(next);
    const pupil = await pupilAt(next, "ada");
    await type(pupil, RIGHT);
    const records = async () =>
      await pupil.evaluate(() => Object.keys(localStorage).filter((name) => name.startsWith("dikast/work/")));
    await until("the draft is stored", async () => (await records()).some((name) => name.includes("/draft/")));
    assert.deepEqual(
      (await records()).filter((name) => name.includes("collected")),
      [],
    );
    assert.equal(await pupil.getByText("your teacher can read").count(), 0);
  });
});
