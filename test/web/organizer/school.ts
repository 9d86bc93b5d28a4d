/** A teacher's machine with one class, and pupils in Chromium. `SCREENSHOTS=FOLDER` keeps pictures. */
import assert from "node:assert/strict";
import { cp } from "node:fs/promises";
import path from "node:path";
import { contestPath } from "../../../protocol/model/contest-path.ts";
import { contestFolder, freePort, Machine, until } from "../../src/host/machine.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { startBrowser } from "../browser.ts";
import { write } from "../guests/actions.ts";

export const RIGHT = "# @FAKE@ sum\n";
/** Passes the sample, and one of the two hidden tests. */
export const HALF = "# @FAKE@ print 3\n";
const PASSWORD = "pear-lamp-7";
const TESTS = { "sum/data/secret/2.in": "2 1\n", "sum/data/secret/2.ans": "3\n" };

export const press = async (within, name) => await within.getByRole("button", { name, exact: true }).first().click();

export async function look(page, name) {
  if (!process.env.SCREENSHOTS) return;
  for (const [width, height] of [
    [360, 740],
    [1366, 768],
  ]) {
    await page.setViewportSize({ width, height });
    await page.screenshot({ path: path.join(process.env.SCREENSHOTS, `${name}-${width}.png`) });
  }
}

export async function type(page, source) {
  await page.getByLabel("Language", { exact: true }).selectOption("python3");
  await write(page, source);
}

/** Closes the tab as a person would, and returns whether the page asked first. */
export async function closeTab(page) {
  let hasAsked = false;
  page.once("dialog", (dialog) => {
    hasAsked = true;
    void dialog.accept();
  });
  await Promise.all([page.waitForEvent("close"), page.close({ runBeforeUnload: true })]);
  return hasAsked;
}

/** `ofWorld` is the browser of a world, if the test has one. */
export async function openSchool(t, pupils, ofWorld) {
  const browser = ofWorld ?? (await startBrowser());
  const faults = [];
  t.after(async () => {
    await Promise.all([browser.close(), teacher.kill()]);
    assert.deepEqual(faults, []);
  });
  const directory = await temporaryDirectory(t);
  const teacher = new Machine(path.join(directory, "teacher"));
  const [guestsPort, pagePort] = [await freePort(), await freePort()];
  const start = async () =>
    await teacher.start(["web", "--guests", `127.0.0.1:${guestsPort}`], "page", { DIKAST_WEB: `${pagePort}` });
  await start();
  const home = async (name, request) => await teacher.ask(null, name, request);
  await home("create-class", { name: "9A", kind: "class" });
  for (const name of pupils) await home("add-person", { class: "9A", name, username: name, password: PASSWORD });
  const problem = path.join(await contestFolder(path.join(directory, "source"), "Source", "", TESTS), "sum");

  const invite = async (preset, name, settings = {}) => {
    await home("make", { name, preset });
    for (const [key, value] of Object.entries({ class: "9A", ...settings })) await home("set-setting", { key, value });
    await cp(problem, path.join((await home("making", {})).making.folder, "sum"), { recursive: true });
    await home("change-problem", { problem: "sum", change: { type: "take-in" } });
    await home("open-registration", { port: 0, announce: "" });
    return await until("it is open", async () => {
      const { contest } = (await home("contests", {})).earlier.find((each) => each.name === name);
      return (await teacher.ask(contest, "roster")).teams.length === pupils.length && contest;
    });
  };
  const open = async (address) => {
    const context = await browser.newContext({ viewport: { width: 1366, height: 768 }, reducedMotion: "reduce" });
    context.setDefaultTimeout(Number(process.env.WAIT_MS ?? 60_000));
    context.on("weberror", (error) => faults.push(String(error.error())));
    const page = await context.newPage();
    await page.goto(address);
    return page;
  };
  /** `127.0.0.1` is a secure context. The machine's name is not, like an address on a school's network. */
  const pupilAt = async (contest, name, host = "127.0.0.1") =>
    await open(`http://${host}:${guestsPort}${contestPath(contest)}/problems/A#login=${name}:${PASSWORD}`);
  const teacherAt = async (contest, view) => {
    const page = await open(teacher.pageOf(contest));
    await page.goto(new URL(contestPath(contest) + view, teacher.page).href);
    return page;
  };
  return { teacher, home, start, invite, pupilAt, teacherAt };
}
