/** Networks, tabs and proxies fail at an exam's end, and the teacher works through the list. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { command, until } from "../../src/host/machine.ts";
import { NO_BROWSER, savedPath } from "../browser.ts";
import { closeTab, HALF, look, openSchool, press, RIGHT, type } from "./school.ts";

const GRADES = { early: 100, wifi: 100, doubted: 0, saved: 100, gone: 0, proxy: 100, draft: 50, late: 0 };

async function submit(pupil) {
  await type(pupil, RIGHT);
  await press(pupil, "Submit");
}

test("an exam's end goes wrong in eight ways: once the list is empty, every view has the right grades", {
  skip: NO_BROWSER,
}, async (t) => {
  const names = Object.keys(GRADES);
  const { teacher, home, invite, pupilAt, teacherAt } = await openSchool(t, names);
  const exam = await invite("exam", "Exam");
  await teacher.open(exam);
  const pupils = {};
  for (const name of names) {
    pupils[name] = await pupilAt(exam, name);
    if (name !== "late") await type(pupils[name], name === "draft" ? HALF : "# a first try\n");
  }
  const { early, wifi, doubted, saved, gone, proxy, late } = pupils;
  const items = async () => (await teacher.call(exam, "open-items", {})).items;

  await submit(early);
  await until("it is judged", async () => (await teacher.call(exam, "status")).status.judged === 1);
  await proxy.context().route("**/*", async (route) => await route.fulfill({ status: 502, body: "Bad Gateway" }));
  for (const pupil of [wifi, doubted, saved, gone]) await pupil.context().setOffline(true);
  await Promise.all([wifi, doubted, saved, gone, proxy].map(submit));
  const [download] = await Promise.all([saved.waitForEvent("download"), press(saved, "Save it as a file")]);
  const file = await savedPath(download);
  for (const pupil of [saved, gone]) {
    // A request can slip past the emulated outage while its tab closes.
    await pupil.evaluate(() => {
      globalThis.fetch = async () => await Promise.reject(new TypeError("offline"));
    });
    await closeTab(pupil);
  }
  await early.goto("about:blank");
  await teacher.end(exam);
  assert.equal((await teacher.call(exam, "jury-submissions", {})).total, 1, "only the early submission has arrived");

  const page = await teacherAt(exam, "/results");
  const list = page.getByRole("region", { name: "Open items" });
  const row = (text) => list.locator("> ul > li").filter({ hasText: text });
  const answer = async (text, label, preview) => {
    await press(row(text), label);
    await page.getByRole("dialog").getByText(preview).waitFor();
    await look(page, label);
    await press(page.getByRole("dialog"), label);
    await row(text).waitFor({ state: "detached" });
  };
  const untilUnheard = async (expected) =>
    await until(`${expected} are unheard`, async () => {
      const { text } = (await items()).find(({ kind }) => kind === "unheard");
      assert.equal(text.split(": ")[1].split(", ").sort().join(), expected);
      return true;
    });
  await untilUnheard("doubted,gone,proxy,saved,wifi");
  await row("not heard").getByText("The hidden tests wait").waitFor();
  assert.match((await teacher.call(exam, "grades", {})).csv, /wifi.*Work may be missing/);
  await look(page, "unheard");

  await row("not heard").locator("input").setInputFiles(file);
  await untilUnheard("doubted,gone,proxy,wifi");
  await proxy.context().unrouteAll();
  for (const pupil of [wifi, doubted]) await pupil.context().setOffline(false);
  await submit(late);
  await untilUnheard("gone");
  await doubted.getByRole("link", { name: "Problems" }).first().click();
  const pending = doubted.getByText("have yet to decide whether it counts");
  await pending.waitFor();
  await look(doubted, "pending");
  await answer("before the end: gone.", "Stop waiting", "No points or ranks change now.");
  await row("work of late").getByText("late: points 0 → 100").waitFor({ timeout: 180_000 });
  await look(page, "list");
  const { stdout } = await teacher.ok("decide", "--contest", exam);
  assert.match(stdout, /claimed-times\n.* of wifi to problem A[^]*wifi: points 0 → 100/);
  const [archive, site] = [`${teacher.root}.dikast-archive`, `${teacher.root}-site`];
  assert.match((await teacher.ok("export", "--archive", archive, "--contest", exam)).stderr, /warning: .* of wifi/);
  assert.match((await teacher.ok("site", archive, "--out", site, "--dry-run")).stdout, /\d open items could still/);

  await press(list, "Show all 4");
  await answer("submission of doubted", "Decline", "No points or ranks change now.");
  await pending.waitFor({ state: "detached" });
  await answer("Claimed times (3)", "Accept all", "saved: points 0 → 100");
  await answer("draft of draft", "Count it", "draft: points 0 → 50");
  assert.deepEqual((await command(teacher, "decide", "--decline", "late-work", "--contest", exam))[0].items, []);
  await page.getByText("Nothing is open that could change these results.").waitFor();
  await look(page, "settled");

  const { book, warnings } = await home("grade-book", { classes: [] });
  assert.deepEqual([Object.fromEntries(book.rows.map(({ name, total }) => [name, total])), warnings], [GRADES, []]);
  const [headings, ...rows] = (await teacher.call(exam, "grades", {})).rows;
  assert.deepEqual(Object.fromEntries(rows.map((each) => [each[0], each[headings.indexOf("Total")]])), GRADES);
  await wifi.getByRole("link", { name: "Problems" }).first().click();
  for (const part of [".summary", ".problem-list"]) await wifi.locator(part).getByText("100/100").waitFor();
});
