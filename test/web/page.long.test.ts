/** The page in a real browser, served by a real node that takes part in a real contest. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { BrowserContext, Page, Request } from "playwright-core";
import { NO_BROWSER, startBrowser } from "./browser.ts";
import { violations } from "./accessibility.ts";
import { openCup, RIGHT, WRONG } from "./page-cup.ts";
import { eventually } from "../support/eventually.ts";

const LONG_MS = 60_000;

test("page: a contest from the countdown to the verdict", { skip: NO_BROWSER }, async (t) => {
  const { sage, ada } = await openCup(t);
  const browser = await startBrowser();
  t.after(() => browser.close());
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 }, reducedMotion: "no-preference" });
  context.setDefaultTimeout(LONG_MS);
  const watch = watched(context);
  const page = await context.newPage();
  await page.goto(ada.page);

  await t.test("is open while the contest begins: the problems appear automatically", async () => {
    await page.getByRole("heading", { name: "Page Cup" }).waitFor();
    assert.equal(await page.getByRole("link", { name: "Double" }).count(), 0);
    await sage.ok("contest", "start");
    await page.getByRole("link", { name: "Double" }).click();
    await page.getByRole("heading", { name: "A. Double" }).waitFor();
  });

  await t.test("statement: formatted, with its languages, examples and files; markup in it stays text", async () => {
    const statement = page.locator(".statement");
    assert.equal(await statement.locator(".prose strong").innerText(), "twice");
    assert.ok((await statement.locator("math").count()) > 0);
    assert.match(await statement.innerText(), /<script>/);
    assert.doesNotMatch(await page.title(), /broken/);
    assert.match(await statement.innerText(), /Input 1[\s\S]*Output 2/);
    await statement.getByLabel("Statement language").selectOption("sv");
    await statement.getByText("Skriv ut det dubbla.").waitFor();
    const file = await page.request.get(await hrefOf(page, "hint.txt"));
    assert.equal(await file.text(), "2n\n");
  });

  await t.test("run: each sample with the difference to the expected output", async () => {
    await page.getByLabel("Language", { exact: true }).selectOption("javascript");
    await write(page, WRONG);
    await page.keyboard.press("Control+Enter");
    await page.getByText("1 of 2 samples failed.").waitFor();
    assert.match(await page.locator(".difference .differs").innerText(), /13[\s\S]*20/);
    await page.getByRole("tab", { name: "Custom tests" }).click();
    await page.getByLabel("Input for your program").fill("39");
    await page.getByRole("button", { name: "Run", exact: true }).click();
    await page.locator(".run .output pre").filter({ hasText: "42" }).waitFor();
  });

  await t.test("run: an endless program is stopped by a button", async () => {
    await write(page, "for (;;);\n");
    await page.getByRole("button", { name: "Run", exact: true }).click();
    await page.getByRole("button", { name: "Stop" }).click();
    await page.getByText("Stopped.").waitFor();
  });

  await t.test("submit: a wrong answer, then the right one, with tests and source", async () => {
    await write(page, WRONG);
    await page.keyboard.press("Control+Shift+Enter");
    await page.locator(".mine > li > a").getByText("Wrong answer").click();
    await page.getByText(/\d+ passed, 1 failed/).waitFor();
    await page.locator(".source").getByText("console.log(3").waitFor();
    await page.getByRole("button", { name: "Open in editor" }).click();
    await write(page, RIGHT);
    await page.keyboard.press("Control+Shift+Enter");
    await page.locator(".mine").getByText("Accepted").click();
    await page.getByText("14 tests passed").waitFor();
    await page.getByLabel("Compare with").selectOption({ index: 1 });
    await page.locator(".cm-deletedChunk, .cm-changedLine").first().waitFor();
  });

  await t.test("two tabs: one connection, the same events and the same draft", async () => {
    const other = await context.newPage();
    await other.goto(new URL("/problems/A", page.url()).href);
    await page.getByRole("heading", { name: "A. Double" }).getByRole("link").click();
    await Promise.all([page, other].map((each) => each.locator(".cm-content").waitFor()));
    await write(other, `// from the other tab\n${RIGHT}`);
    await page.locator(".cm-content").getByText("from the other tab").waitFor();
    await other.keyboard.press("Control+Shift+Enter");
    for (const each of [page, other]) await each.getByText("Submissions (3)").waitFor();
    await page.getByRole("tab", { name: /Submissions/ }).click();
    await page.locator(".mine li").first().getByText("Accepted").waitFor();
    await eventually("one tab holds the connection", () => watch.open.size === 1);
    await other.close();
  });

  await t.test(
    "the node is killed: the page says so, queues a submission, and delivers it when it is back",
    async () => {
      await ada.kill();
      await page.locator(".banner").waitFor();
      await write(page, `// written alone\n${RIGHT}`);
      await page.keyboard.press("Control+Shift+Enter");
      await page.locator(".mine").getByText("Not delivered yet").waitFor();
      await ada.start(["join"]);
      await page.locator(".banner").waitFor({ state: "detached" });
      await page.getByText("Submissions (4)").waitFor();
      // A leader may have to be elected first.
      await page
        .locator(".mine")
        .getByText("Accepted")
        .nth(2)
        .waitFor({ timeout: 2 * LONG_MS });
      await page.reload();
      await page.locator(".cm-content").getByText("written alone").waitFor();
    },
  );

  await t.test("every view: nothing serious for axe, dark and light", async () => await accessible(page));

  assert.deepEqual(watch.faults, []);
  assert.deepEqual(watch.elsewhere, []);
});

async function write(page: Page, text: string): Promise<void> {
  const editor = page.locator(".editor-pane .cm-content");
  await editor.click();
  await page.keyboard.press("Control+a");
  // Chromium adds inline styles if typed text replaces highlighted text, which the security policy reports.
  await page.keyboard.press("Delete");
  await page.keyboard.insertText(text);
}

async function hrefOf(page: Page, name: string): Promise<string> {
  const href = await page.getByRole("link", { name }).getAttribute("href");
  return new URL(href ?? "", page.url()).href;
}

interface Watch {
  /** Connections to the node's events. */
  readonly open: Set<Request>;
  readonly faults: string[];
  readonly elsewhere: string[];
}

/** Records console errors, security policy violations and requests to other hosts. */
function watched(context: BrowserContext): Watch {
  const watch: Watch = { open: new Set(), faults: [], elsewhere: [] };
  context.on("request", (request) => {
    const url = new URL(request.url());
    if (url.pathname.endsWith("/node/events")) watch.open.add(request);
    if (url.hostname !== "127.0.0.1") watch.elsewhere.push(request.url());
  });
  // A page reconnects if a loaded node misses a keepalive.
  for (const end of ["requestfinished", "requestfailed"] as const)
    context.on(end as "requestfinished", (request) => void watch.open.delete(request));
  context.on("weberror", (error) => watch.faults.push(String(error.error())));
  context.on("console", (message) => {
    // The page reports failed requests itself.
    if (message.type() === "error" && !message.text().startsWith("Failed to load resource:")) {
      watch.faults.push(`${message.text()} ${message.location().url}`);
    }
  });
  return watch;
}

/** The views that `views/accessible.ts` does not cover. */
const VIEWS = ["problems", "problems/A", "submissions"];

async function accessible(page: Page): Promise<void> {
  for (const colorScheme of ["light", "dark"] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    for (const view of VIEWS) {
      await page.goto(new URL(`/${view}`, page.url()).href);
      await page.locator("h1").first().waitFor();
      assert.deepEqual(await violations(page), [], `${view}, ${colorScheme}`);
    }
  }
}
