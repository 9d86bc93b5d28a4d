/** A teacher's laptop: the real command and sandbox, and a browser. Loopback stands in for the school's network. */
import assert from "node:assert/strict";
import { mkdirSync } from "node:fs";
import path from "node:path";
import type { TestContext } from "node:test";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { lineOf, type Running, SHARED_EVALUATOR, start } from "../../../support/command.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { isWindow, violations } from "../../accessibility.ts";
import { startBrowser } from "../../browser.ts";
import { write } from "../../guests/actions.ts";
import { SETTLED } from "../../pictures.ts";
import { openWorkbook } from "../../../support/workbook.ts";

const LONG_MS = Number(process.env["WAIT_MS"] ?? 90_000);

/** How the laptop starts dikast. test/deployment/ puts a Windows laptop here. */
export const laptop = {
  start: (args, environment, msMax) => start(args, { ...SHARED_EVALUATOR, ...environment }, msMax),
};

/** With the `browser` of a world, the laptop is in that world, and has the fake sandbox. */
export async function openLaptop(t: TestContext, ofWorld?: Browser) {
  const directory = await temporaryDirectory(t);
  const at = (...parts: readonly string[]): string => path.join(directory, ...parts);
  const browser = ofWorld ?? (await startBrowser());
  const errors: string[] = [];
  const running = new Map<string, Running>();
  const stop = async (machine: string, signal: NodeJS.Signals = "SIGINT"): Promise<void> => {
    running.get(machine)?.process.kill(signal);
    await running.get(machine)?.ended;
  };
  t.after(async () => {
    if (process.env["SCREENSHOTS"] !== undefined && ofWorld === undefined)
      for (const [number, page] of browser
        .contexts()
        .flatMap((each) => each.pages())
        .entries())
        await page.screenshot({ path: path.join(process.env["SCREENSHOTS"], `last-${number}.png`) });
    await browser.close();
    for (const machine of running.keys()) await stop(machine);
    assert.deepEqual(errors, []);
  });
  const newPage = async (address: string, options: BrowserContextOptions = {}, script = ""): Promise<Page> => {
    const viewport = { width: 1280, height: 800 };
    const context = await browser.newContext({ viewport, reducedMotion: "reduce", ...options });
    if (script !== "") await context.addInitScript(script);
    context.setDefaultTimeout(LONG_MS);
    context.on("weberror", (error) => errors.push(String(error.error())));
    const page = await context.newPage();
    await page.goto(address);
    return page;
  };
  /** Stops the machine's previous command, runs this one, and returns the page that it opens. */
  const commandOn = async (machine: string, ...args: readonly string[]): Promise<Page> => {
    await stop(machine);
    const environment = {
      DIKAST_DATA_DIR: at(machine),
      DIKAST_LISTEN: "/ip4/127.0.0.1/tcp/0",
      DIKAST_GUESTS: "127.0.0.1:0",
      DIKAST_SANDBOX: ofWorld === undefined ? "wasm" : "fake",
    };
    const started = laptop.start([...args, "--no-open", "--json"], environment, 900_000);
    running.set(machine, started);
    return await newPage(String((await lineOf(started, "page", LONG_MS))["address"]));
  };
  const command = async (...args: readonly string[]): Promise<Page> => await commandOn("data", ...args);
  return { at, command, commandOn, stop, newPage };
}

/** Submits a Python program to the first problem. */
export async function submit(page: Page, source: string, button = "Submit"): Promise<void> {
  await page.locator('a[href$="/problems"]').first().click();
  await page.locator('.problem-list a[href*="/problems/"]').first().click();
  await page.getByLabel("Language", { exact: true }).selectOption("python3");
  await write(page, source);
  await page.getByRole("button", { name: button, exact: true }).click();
  await page.getByRole("tab", { name: /Submissions/ }).click();
}

/** The cells of the workbook that `press` downloads, without the empty ones. */
export async function downloadedRows(page: Page, press: () => Promise<void>) {
  const [download] = await Promise.all([page.waitForEvent("download"), press()]);
  assert.match(download.suggestedFilename(), /\.xlsx$/);
  const bytes = Buffer.concat(await Array.fromAsync(await download.createReadStream()));
  return (await openWorkbook(bytes)).rows;
}

/** Checks a view's accessibility and that it fits a phone. `SCREENSHOTS=FOLDER` also saves pictures of it. */
export async function inspect(page: Page, name: string): Promise<void> {
  assert.deepEqual(await violations(page), [], name);
  if (isWindow(page)) return;
  const folder = process.env["SCREENSHOTS"];
  for (const width of [390, 1280]) {
    await page.setViewportSize({ width, height: 800 });
    await page.evaluate(SETTLED);
    for (const colorScheme of folder === undefined ? [] : ["dark", "light"]) {
      mkdirSync(folder, { recursive: true });
      await page.evaluate(() => scrollTo(0, 0));
      await page.emulateMedia({ colorScheme });
      await page.evaluate(SETTLED);
      const fullPage = (await page.getByRole("dialog").count()) === 0;
      await page.screenshot({ path: path.join(folder, `${name}-${width}-${colorScheme}.png`), fullPage });
    }
    const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    assert.ok(overflow <= 0, `${name} is ${overflow} px wider than a window of ${width} px`);
  }
}

/** Inspects a view, and checks that it needs no scrolling on a laptop. */
export async function fitsLaptop(page: Page, name: string): Promise<void> {
  await inspect(page, name);
  if (isWindow(page)) return;
  await page.setViewportSize({ width: 1366, height: 768 });
  const folder = process.env["SCREENSHOTS"];
  if (folder !== undefined) await page.screenshot({ path: path.join(folder, `${name}-laptop.png`) });
  await page
    .waitForFunction(() => document.documentElement.scrollHeight <= 768)
    .catch(async () => {
      const [height, text] = await page.evaluate(() => [
        document.documentElement.scrollHeight,
        document.body.innerText,
      ]);
      assert.fail(`${name} is ${height} px high, and does not fit on the screen:\n${text}`);
    });
}
