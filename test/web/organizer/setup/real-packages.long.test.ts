/**
 * Drops the demo's packages on the page and judges them in the real sandbox. Covers the preview, a rehearsal and the
 * poster. The small form drops one tiny package, and its sandbox is fake.
 */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { lineOf, SHARED_EVALUATOR, start } from "../../../support/command.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { packageFiles } from "../../../support/folders.ts";
import { IS_FULL, sized } from "../../../support/forms.ts";
import { writeTree } from "../../../support/trees.ts";
import { NO_BROWSER, startBrowser } from "../../browser.ts";
import { User } from "../user.ts";
import * as steps from "./steps.ts";

const DEMO = path.resolve(import.meta.dirname, "../../../../examples/demo");
/** `rope` has its time limit in `.timelimit`. */
const PROBLEMS = ["majority", "rope"];
const TINY = packageFiles("name: Sum\nlimits:\n  time_limit: 1\n", {
  "data/sample/1.in": "1\n",
  "data/sample/1.ans": "1\n",
  "submissions/accepted/right.py": "# @FAKE@ print 1\n",
});
const LONG_MS = 600_000;
const ANSWER_MS = 60_000;
/** A4 at 96 dots an inch. */
const SHEET = { width: 794, height: 1123 };
/** Set `PICTURES=DIR` to keep screenshots. */
const PICTURES = process.env["PICTURES"];

test("setup: dropped packages are judged and rehearsed, and the poster invites a participant", {
  skip: NO_BROWSER,
}, async (t) => {
  const directory = await temporaryDirectory(t);
  const folders = IS_FULL
    ? PROBLEMS.map((name) => path.join(DEMO, name))
    : [await writeTree(path.join(directory, "sum"), TINY)];
  const environment = {
    ...SHARED_EVALUATOR,
    DIKAST_LISTEN: "/ip4/127.0.0.1/tcp/0",
    DIKAST_SANDBOX: sized("fake", "wasm"),
  };
  const firstPage = async (name: string): Promise<string> => {
    const flags = ["web", "--no-open", "--json", "--data-dir", path.join(directory, name)];
    const dikast = start(flags, environment, LONG_MS);
    t.after(async () => {
      dikast.process.kill("SIGINT");
      await dikast.ended;
    });
    return String((await lineOf(dikast, "page"))["address"]);
  };
  const browser = await startBrowser();
  t.after(async () => await browser.close());
  const page = await browser.newPage({ viewport: { width: 1280, height: 900 }, reducedMotion: "reduce" });
  page.setDefaultTimeout(ANSWER_MS);
  const picture = async (name: string): Promise<void> => {
    if (PICTURES !== undefined) await page.screenshot({ path: path.join(PICTURES, `${name}.png`), fullPage: true });
  };
  await page.goto(await firstPage("organizer"));
  const user = new User(page);

  await steps.beginContest(user, "Spring Contest");
  await drop(page, folders);
  await page.getByText(/^Added: /).waitFor();
  await picture("making-1-dropped");
  await steps.previewExamples(page);
  await picture("making-2-preview");
  await page.keyboard.press("Escape");
  await steps.allJudged(user, folders.length);
  assert.equal(await page.getByText(/ s per test/).count(), folders.length);
  await picture("making-3-judged");
  assert.ok(await steps.rehearse(user));
  await picture("making-4-rehearsed");

  await steps.openRegistration(user);
  const invite = await steps.showInvite(user);
  await picture("making-5-invite");
  const saved = page.waitForEvent("download");
  await user.click(page.getByRole("link", { name: "Save as a file" }));
  await (await saved).saveAs(path.join(directory, "saved.invite"));
  await page.getByLabel("Extra line on the poster").fill("Room 204");
  const sheet = (await page.pdf({ format: "A4" })).toString("latin1");
  assert.equal(sheet.match(/\/Type\s*\/Page\b/g)?.length, 1, "the poster is one sheet");
  await page.setViewportSize(SHEET);
  await page.emulateMedia({ media: "print" });
  const poster = path.join(PICTURES ?? directory, "making-6-poster.png");
  await page.screenshot({ path: poster });

  // A participant opens a photo of the poster, or the saved file.
  const visitor = await browser.newPage();
  await visitor.goto(await firstPage("visitor"));
  for (const file of [poster, path.join(directory, "saved.invite")]) {
    await visitor.getByLabel("Open a file…").setInputFiles(file);
    await visitor.getByText(/^Valid invite/).waitFor();
    assert.equal((await visitor.getByLabel("Invite", { exact: true }).inputValue()).trim(), invite);
    await visitor.getByLabel("Invite", { exact: true }).fill("");
  }
});

/** Drops folders as a file manager does: the browser receives paths and reads the files itself. */
async function drop(page: Page, files: readonly string[]): Promise<void> {
  const client = await page.context().newCDPSession(page);
  const zone = page.locator(".setup-drop");
  await zone.evaluate((element) => element.scrollIntoView({ block: "center" }));
  const box = await zone.boundingBox();
  assert.ok(box !== null);
  const data = { items: [], files: [...files], dragOperationsMask: 1 };
  const place = { x: box.x + box.width / 2, y: box.y + 20, data };
  for (const type of ["dragEnter", "dragOver", "drop"] as const)
    await client.send("Input.dispatchDragEvent", { type, ...place });
  await client.detach();
}
