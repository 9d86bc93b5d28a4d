/** docs/guides/website.md in a browser: a real contest is published from Results, and visitors use the site. */
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { unpackZip } from "../../../problems/packages/archive/index.ts";
import { run } from "../../support/in-process.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { eventually } from "../../support/eventually.ts";
import { openCup, RIGHT, WRONG } from "../../web/page-cup.ts";
import { until } from "../host/machine.ts";
import { writeTree } from "../../support/trees.ts";
import { violations } from "../../web/accessibility.ts";
import { NO_BROWSER, startBrowser, savedPath } from "../../web/browser.ts";
import { newPage, write } from "../../web/guests/actions.ts";
import { serveFolder } from "./static-server.ts";

const PIXEL = Buffer.from(
  "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNkYPhfDwAChwGA60e6kgAAAABJRU5ErkJggg==",
  "base64",
);

test("site: from Results to a visitor's browser", { skip: NO_BROWSER }, async (t) => {
  const { contest, folder, machines, sage, ada, grace } = await openCup(t);
  const directory = await temporaryDirectory(t);
  const [archive, site] = [path.join(directory, "cup.dikast-archive"), path.join(directory, "public")];
  const browser = await startBrowser();
  t.after(() => browser.close());
  const errors: string[] = [];
  const visitor = async () => {
    const each = await newPage(browser);
    each.on("pageerror", (error) => errors.push(error.message));
    each.on("console", (message) => void (/Content Security/.test(message.text()) && errors.push(message.text())));
    return each;
  };
  await sage.ok("contest", "start");
  await eventually(
    "the contest has started",
    async () => (await run("status", "--json", "--data-dir", ada.root)).stdout.includes('"running"'),
    60_000,
  );
  for (const [machine, source] of [
    [ada, WRONG],
    [ada, `// by Ada\n${RIGHT}`],
    [grace, RIGHT],
  ]) {
    await writeFile(path.join(directory, "a.js"), source);
    const { code, stdout, stderr } = await run(
      "submit",
      path.join(directory, "a.js"),
      "--problem",
      "A",
      "--watch",
      "--data-dir",
      machine.root,
    );
    assert.equal(code, source === WRONG ? 3 : 0, stdout + stderr);
  }
  await sage.ok("notice", "Well done, Grace");
  await sage.end(contest);
  await until("it is final", async () => await sage.ok("contest", "finalize", "--force"), 300_000);
  await writeTree(path.join(folder, "double"), {
    "solution/solution.en.md": "Multiply $n$ by **two**. ![dot](dot.png)\n",
    "solution/dot.png": PIXEL,
  });
  await sage.ok("export", "--archive", archive);

  await t.test("Results lists what becomes public, and downloads the site", async () => {
    const page = await visitor();
    page.setDefaultTimeout(180_000);
    await page.goto(sage.page);
    await page.getByRole("link", { name: "Results" }).first().click();
    await page.getByRole("button", { name: "Publish as a website" }).click();
    await page.getByText("The source code of 2 submissions").waitFor();
    await page.getByLabel("Include editorials").check();
    await page.getByLabel("Contestants' source code").selectOption("all");
    await page.getByText("The source code of 3 submissions").waitFor();
    await page.getByText("editorial, 1 reference solution").waitFor();
    await picture(page, "results");
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: "Download the website" }).click();
    await (await download).saveAs(path.join(directory, "site.zip"));
    await unpackZip(path.join(directory, "site.zip"), site);
    await page.close();
  });
  for (const machine of machines) await machine.kill();
  const server = await serveFolder(site);
  t.after(() => server.stop());
  const page = await visitor();
  const navigate = async (name, at = page) =>
    await at.getByRole("navigation").getByRole("link", { name }).first().click();
  const submit = async (source, verdict) => {
    await page.getByLabel("Language", { exact: true }).selectOption("javascript");
    await write(page, source);
    await page.keyboard.press("Control+Shift+Enter");
    await page.locator(".mine > li > a").getByText(verdict).first().waitFor();
  };

  await t.test("reading loads neither tests nor compilers, and a deep link survives a reload", async () => {
    await page.goto(server.url());
    await page.getByText("1 problem · 3 teams").waitFor();
    await picture(page, "list");
    await page.getByRole("link", { name: "Page Cup" }).click();
    await page.getByRole("button", { name: "Save for offline use" }).waitFor();
    assert.deepEqual(await violations(page), []);
    await picture(page, "practice");
    await page.getByRole("link", { name: "Solutions" }).click();
    await page.reload();
    await page.locator(".prose strong").getByText("two").waitFor();
    await eventually(
      "the image is shown",
      async () => await page.getByAltText("dot").evaluate((image) => image.naturalWidth === 1),
    );
    await navigate("Scoreboard");
    await page.getByRole("slider").waitFor();
    await picture(page, "scoreboard");
    assert.deepEqual(
      server.requested.filter((name) => name.startsWith("toolchains/")),
      [],
    );
    assert.equal(new Set(server.requested.filter((name) => name.endsWith(".bin"))).size, 2);
  });

  await t.test("the first page leads to the software's licences", async () => {
    const reader = await visitor();
    await reader.goto(server.url());
    await reader.getByRole("link", { name: "Software licences" }).click();
    const address = await reader.getByRole("link", { name: "quickjs.txt" }).evaluate((link) => link.href);
    assert.match(await (await fetch(address)).text(), /Fabrice Bellard/);
    await reader.close();
  });

  await t.test("a published verdict is checked bit for bit", async () => {
    await page.locator("main").getByText("Lovelace").first().click();
    await page.getByRole("link", { name: "Source" }).first().click();
    await page.getByRole("button", { name: "Check this verdict" }).click();
    await page.getByText("The contestant signed exactly this source code.").waitFor();
    await page.getByText("2 judges signed this result.").waitFor();
    await page.getByText("the same result, bit for bit").waitFor();
    assert.deepEqual(await violations(page), []);
    await picture(page, "check");
  });

  await t.test("upsolving shows the failed hidden test, and another tab sees the submission", async () => {
    const other = await page.context().newPage();
    await other.goto(`${server.url()}page-cup/?/submissions`);
    await page.goto(`${server.url()}page-cup/?/problems/A`);
    const attachment = page.waitForEvent("download");
    await page.getByRole("link", { name: "hint.txt" }).click();
    assert.equal(await readFile(await savedPath(await attachment), "utf8"), "2n\n");
    await submit(RIGHT.replace("2 *", "(n => n === 21 ? 0 : 2 * n)(").replace(");\n", "));\n"), "Wrong answer");
    await picture(page, "problem");
    await other.locator(".row-link").click();
    await other.locator(".test-detail .differs").getByText("42").waitFor();
    await other.close();
  });

  await t.test("progress moves to another browser, which judges over plain HTTP", async () => {
    await navigate("Practice");
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: "Export progress" }).click();
    const file = await savedPath(await download);
    const other = await visitor();
    await other.goto(`${server.url("school.test")}page-cup/`);
    await other.locator("input[type=file]").setInputFiles(archive);
    await other.getByText("This is not a progress file").first().waitFor();
    await Promise.all([other.waitForEvent("load"), other.locator("input[type=file]").setInputFiles(file)]);
    await other.getByRole("link", { name: "Solve", exact: true }).click();
    await other.getByLabel("Language", { exact: true }).selectOption("javascript");
    await other.locator(".editor-pane").getByText("21").waitFor();
    await navigate("Submissions", other);
    await other.locator(".row-link").click();
    await other.locator(".test-detail .differs").getByText("42").waitFor();
    await other.close();
  });

  await t.test("publishing again without names removes the named site", async () => {
    const args = ["site", archive, "--anonymous", "--sources", "accepted", "--out", site];
    const before = await readFile(path.join(site, "page-cup", "index.html"), "utf8");
    const { stdout, stderr } = await run(...args);
    assert.match(stdout, /1 source is left out for containing a contestant's name/, stderr);
    await assert.rejects(readFile(path.join(site, "data", /data-file="(.*?)"/.exec(before)[1])));
    await page.goto(`${server.url()}page-cup/?/questions`);
    await page.locator("main").getByText("Well done, …").waitFor();
  });

  await t.test("without the server: a virtual participation", async () => {
    await navigate("Practice");
    await page.getByRole("combobox").selectOption("javascript");
    await page.getByRole("button", { name: "Save for offline use" }).click();
    await page.getByText("You can now solve every problem in JavaScript").waitFor();
    server.stop();
    await page.reload();
    await page.getByLabel("Your name on the scoreboard").fill("Trainee");
    await page.getByRole("button", { name: "Start virtual participation" }).click();
    await page.getByRole("link", { name: "Double" }).click();
    await submit(RIGHT, "Accepted");
    await navigate("Scoreboard");
    await page.reload();
    for (const name of ["Trainee", "Contestant 1"]) await page.locator("main").getByText(name).first().waitFor();
    await picture(page, "virtual");
  });
  assert.deepEqual(errors, []);
});

/** `SCREENSHOTS=DIR` saves each view, wide and light, and narrow and dark. */
async function picture(page, name) {
  const directory = process.env["SCREENSHOTS"];
  if (directory === undefined) return;
  for (const [colorScheme, width] of [
    ["dark", 390],
    ["light", 1280],
  ] as const) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: 800 });
    await page.screenshot({ path: path.join(directory, `site-${name}-${colorScheme}.png`), animations: "disabled" });
  }
}
