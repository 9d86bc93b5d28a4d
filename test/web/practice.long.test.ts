/** docs/guides/practice.md from top to bottom: a real contest is finalized, upsolved alone, published and replayed. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import path from "node:path";
import { json } from "node:stream/consumers";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { lineOf, run, SHARED_EVALUATOR, start } from "../support/command.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { eventually } from "../support/eventually.ts";
import { openCup, RIGHT, WRONG } from "./page-cup.ts";
import { until } from "../src/host/machine.ts";
import { writeTree } from "../support/trees.ts";
import { violations } from "./accessibility.ts";
import { NO_BROWSER, startBrowser } from "./browser.ts";
import { write } from "./guests/actions.ts";

const LONG_MS = 90_000;

test("practice: after the contest", { skip: NO_BROWSER }, async (t) => {
  const { contest, folder, machines, sage, ada, grace } = await openCup(t);
  const directory = await temporaryDirectory(t);
  const archive = path.join(directory, "cup.dikast-archive");
  const browser = await startBrowser();
  t.after(() => browser.close());
  const page = await (await browser.newContext({ viewport: { width: 1280, height: 800 } })).newPage();
  page.setDefaultTimeout(LONG_MS);
  const submit = async (machine, source) => {
    await writeFile(path.join(directory, "a.js"), source);
    const args = ["--problem", "A", "--watch", "--json", "--data-dir", machine.root];
    return await run("submit", path.join(directory, "a.js"), ...args);
  };

  await t.test("during the contest: a failed test stays hidden", async () => {
    await sage.ok("contest", "start");
    await page.goto(ada.page);
    await page.getByRole("link", { name: "Double" }).waitFor();
    assert.match((await submit(ada, WRONG)).stdout, /"verdict":"WA"/);
    assert.match((await submit(grace, RIGHT)).stdout, /"verdict":"AC"/);
    await sage.ok("notice", "Mind the zero");
    await page.getByRole("link", { name: "Submissions" }).click();
    await page.locator(".row-link").click();
    await page.locator(".test-facts").waitFor();
    assert.equal(await page.locator(".test-detail").count(), 0);
  });

  await t.test("after finalizing, with every other machine off: the node judges alone and shows the test", async () => {
    await sage.end(contest);
    await until("it is final", async () => await sage.ok("contest", "finalize", "--force"), 300_000);
    await writeTree(path.join(folder, "double"), { "solution/solution.en.md": "Multiply $n$ by **two**.\n" });
    await sage.ok("export", "--archive", archive, "--solutions", folder);
    await page.locator(".test-detail .differs").getByText("13").waitFor();
    for (const machine of machines) if (machine !== ada) await machine.kill();
    const judged = await submit(ada, RIGHT.replace("2 *", "(n => n === 21 ? 0 : 2 * n)(").replace(");\n", "));\n"));
    assert.equal(judged.code, 3, judged.stdout + judged.stderr);
    await page.getByRole("link", { name: "Submissions" }).first().click();
    await eventually("the practice submission is listed", async () => (await page.locator(".row-link").count()) === 2);
    await page.locator(".row-link").first().click();
    await page.locator(".test-detail .output pre").getByText("21").waitFor();
    assert.match(await page.locator(".test-detail .differs").innerText(), /0[\s\S]*42/);
    await picture(page, "test");
    await ada.kill();
  });

  const received = Promise.withResolvers<unknown>();
  const editor = createServer(
    (request, response) =>
      void json(request)
        .then(received.resolve)
        .then(() => response.end()),
  );
  await once(editor.listen(0, "127.0.0.1"), "listening");
  t.after(() => editor.close());
  const environment = { ...SHARED_EVALUATOR, DIKAST_EDITOR_PORTS: String((editor.address() as AddressInfo).port) };
  const served = start(["web", archive, "--json", "--data-dir", path.join(directory, "club")], environment, 600_000);
  t.after(() => served.process.kill());

  await t.test("the archive: the editorial, the reference solution and a team's solution", async () => {
    await page.goto(String((await lineOf(served, "page"))["address"]));
    await page.getByRole("link", { name: "Solutions" }).waitFor();
    assert.deepEqual(await violations(page), []);
    await picture(page, "start");
    await page.getByRole("link", { name: "Solutions" }).click();
    await page.locator(".prose strong").getByText("two").waitFor();
    assert.deepEqual(await page.locator(".row-link").allInnerTexts(), [
      "Reference solution: double.js",
      "Grace Hopper",
    ]);
    await picture(page, "solutions");
    await page.getByRole("link", { name: "Grace Hopper" }).click();
    await page.locator(".source").getByText("console.log(2").waitFor();
  });

  await t.test("a virtual participation: the real teams move beside the user's row", async () => {
    await page.getByRole("link", { name: "Practice" }).click();
    await page.getByLabel("Your name on the scoreboard").fill("Trainee");
    await page.getByRole("button", { name: "Start virtual participation" }).click();
    await page.getByRole("link", { name: "Double" }).click();
    await page.getByRole("button", { name: "Open in my editor" }).click();
    assert.partialDeepStrictEqual(await received.promise, {
      name: "A. Double",
      tests: [{ input: "3\n", output: "6\n" }],
    });
    await picture(page, "problem");
    await page.getByLabel("Language", { exact: true }).selectOption("javascript");
    await write(page, RIGHT);
    await page.keyboard.press("Control+Shift+Enter");
    await page.locator(".mine").getByText("Accepted").waitFor();
    await page.getByRole("link", { name: "Clarifications" }).click();
    await page.locator("main").getByText("Mind the zero").first().waitFor();
    await page.getByRole("link", { name: "Scoreboard" }).click();
    await page.locator("main").getByText("Trainee").first().waitFor();
    await page.locator("main").getByText("Grace Hopper").first().waitFor();
    await picture(page, "scoreboard");
    served.process.kill("SIGINT");
    assert.equal((await served.ended).stderr, "");
  });
});

/** `SCREENSHOTS=DIR` saves each view, wide and light, and narrow and dark. */
async function picture(page: Page, name: string) {
  const directory = process.env["SCREENSHOTS"];
  if (directory === undefined) return;
  for (const [colorScheme, width] of [
    ["dark", 390],
    ["light", 1280],
  ] as const) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: 800 });
    await page.screenshot({ path: path.join(directory, `practice-${name}-${colorScheme}.png`) });
  }
}
