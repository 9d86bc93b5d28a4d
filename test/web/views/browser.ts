/** The view tests share one browser, because starting it takes longer than most of them. */
import { after, type TestContext } from "node:test";
import type { Browser, BrowserContext, BrowserContextOptions, Page } from "playwright-core";
import { startBrowser } from "../browser.ts";
import type { Answers, Stage } from "../stage.ts";
import { problemStage, showProblem } from "./problem-stage.ts";

let started: Promise<Browser> | undefined;

after(async () => await (await started)?.close());

/** Long enough for a loaded machine. */
const SLOW_MS = 90_000;

/** Each context has its own cookies and storage. */
export async function newContext(options: BrowserContextOptions = {}): Promise<BrowserContext> {
  const context = await (await (started ??= startBrowser())).newContext(options);
  context.setDefaultTimeout(SLOW_MS);
  return context;
}

/** Signs in, and loads the view at `place`. Following the stage's link would load another view first. */
export async function openAt(page: Page, stage: Stage, place: string): Promise<void> {
  const redirect = await page.request.get(stage.address, { maxRedirects: 0 });
  const { hash } = new URL(redirect.headers()["location"], stage.address);
  await page.goto(`${stage.server.address}${place}${hash}`);
}

/** Closes a stage and its pages, which would otherwise keep reconnecting. */
export async function leave(stage: Stage): Promise<void> {
  const isThere = (address: string): boolean => address.startsWith(stage.server.address);
  for (const context of (await started)?.contexts() ?? [])
    if (context.pages().some((page) => isThere(page.url()))) await context.close();
  await stage.close();
}

export async function openProblem(t: TestContext, answers: Answers = {}, options: BrowserContextOptions = {}) {
  const stage = await problemStage(answers);
  t.after(async () => await leave(stage));
  const context = await newContext({ viewport: { width: 1280, height: 800 }, ...options });
  return await showProblem(await context.newPage(), stage);
}
