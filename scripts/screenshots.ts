/**
 * `node scripts/screenshots.ts [--docs] [--page=ADDRESS] [VIEW …]` takes screenshots of the page, wide and narrow,
 * light and dark, into `results/screenshots/`. Contestants' views show a real demo contest; organizers' views show fake
 * data. `--docs` also updates the pictures of the README and the docs. `--page` uses a contest that is already running.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { createInterface } from "node:readline";
import type { Browser, Page } from "playwright-core";
import { NO_BROWSER, startBrowser } from "../test/web/browser.ts";
import { openEnded } from "../test/web/organizer/end/ended-contest.ts";
import type { Stage } from "../test/web/stage.ts";
import { type Demo, fillContest, ROOT, solutionOf, startDemo } from "./screenshots/contest.ts";
import { openDashboard } from "./screenshots/dashboard.ts";
import { CLASS_VIEWS, holdLesson } from "./screenshots/class.ts";

const OUTPUT = path.join(ROOT, "results", "screenshots");
const DOCS = path.join(ROOT, "docs", "images");
/** Long enough for a loaded machine. */
const SLOW_MS = 400_000;
const SIZES = [
  { width: 1280, height: 800 },
  { width: 390, height: 844 },
] as const;

/** Far enough to show both revealed and hidden cells. */
const CEREMONY_STEPS = 12;

/** Few enough to fit the picture, and quick to judge. */
const SETUP_PROBLEMS = ["Majority of the Jury", "Rope Bridge", "Low Tide"];

type Shot = readonly [name: string, address: string, prepare?: (page: Page) => Promise<void>];

const SHOTS: readonly Shot[] = [
  ["problems", "/problems"],
  ["problem", "/problems/C", runExamples],
  ["editor", "/problems/A", async (page) => await page.locator(".editor-pane").scrollIntoViewIfNeeded()],
  ["submissions", "/submissions", waitFor(".submissions .row-link")],
  ["submission", "/submissions", openSubmission],
  ["board", "/board", waitFor(".board-rows .board-row")],
  ["team", "/board", async (page) => await page.locator(".board-rows .team-name").first().click()],
  ["questions", "/questions", waitFor(".entry")],
  ["network", "/network", waitFor(".picture svg")],
  ["proof", "/submissions", openProof],
  ["settings", "/problems", async (page) => await page.getByRole("button", { name: "Settings" }).click()],
];

/** The organizer's views. */
const DASHBOARD_SHOTS: readonly Shot[] = [
  ["dashboard", "/dashboard", waitFor(".dashboard-facts")],
  ["people", "/people", waitFor(".people-table tbody tr")],
  ["machines", "/people/machines", waitFor(".people-table tbody tr")],
  ["dashboard-problems", "/problems", waitFor(".problem-tools")],
  ["dashboard-balloons", "/dashboard/balloons", waitFor(".balloon")],
  ["dashboard-questions", "/questions", waitFor(".entry")],
  ["dashboard-statistics", "/dashboard/statistics"],
  ["rejudging", "/rejudging"],
];

/** A contest that is over. */
const END_SHOTS: readonly Shot[] = [
  ["results", "/results", waitFor(".end-exports")],
  ["ceremony", "/ceremony", holdCeremony],
  ["thanks", "/thanks", waitFor(".thanks-numbers")],
];

/** Maps a screenshot to its name in the docs. */
const IN_DOCS: Readonly<Record<string, string>> = {
  "problem-1280-light": "problem",
  "submission-1280-light": "submission",
  "network-1280-light": "network",
  "board-390-dark": "board-phone",
  "setup-1280-light": "setup",
  "lesson-1280-light": "lesson",
  "marking-1280-light": "marking",
  "class-1280-light": "class",
  "dashboard-1280-light": "dashboard",
};

function waitFor(selector: string): (page: Page) => Promise<void> {
  return async (page) => await page.locator(selector).first().waitFor();
}

async function runExamples(page: Page): Promise<void> {
  await page.getByLabel("Language", { exact: true }).selectOption("python3");
  const editor = page.locator(".editor-pane .cm-content");
  await editor.click();
  await page.keyboard.press("Control+a");
  await page.keyboard.press("Delete");
  await page.keyboard.insertText(readFileSync(solutionOf("tides", false), "utf8"));
  await page.keyboard.press("Control+Enter");
  await page.locator(".results .run").first().waitFor();
  await page.locator(".results-head .spinner").waitFor({ state: "detached" });
}

/** Opens a rejected submission, which shows the most detail. */
async function openSubmission(page: Page): Promise<void> {
  await page.locator("tr", { hasNotText: "Accepted" }).locator(".row-link").first().click();
  await page.locator(".source .cm-line").first().waitFor();
}

async function openProof(page: Page): Promise<void> {
  await page.locator("tr", { hasText: "Accepted" }).locator(".row-link").first().click();
  await page.locator('a[href^="/network/"]').first().click();
  await page.locator(".picture svg").waitFor();
}

async function holdCeremony(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Start" }).click();
  await page.locator(".ceremony-place").first().waitFor();
  for (let step = 0; step < CEREMONY_STEPS; step += 1) await page.keyboard.press("Space");
}

/** Creates a contest from the library, unless an earlier screenshot already did. */
async function makeContest(page: Page): Promise<void> {
  const create = page.getByRole("button", { name: "Create a contest" });
  await create.or(page.locator(".setup-drop")).first().waitFor();
  if (await create.isVisible()) {
    await create.click();
    await page.locator(".draft-fields").getByRole("textbox", { name: "Name" }).fill("Spring Contest 2027");
    for (const name of SETUP_PROBLEMS) await page.getByRole("button", { name: `Add ${name}` }).click();
  }
  await page
    .getByText("All solutions get the expected verdict")
    .nth(SETUP_PROBLEMS.length - 1)
    .waitFor();
  await page.reload();
  await page.locator(".picker li").first().waitFor();
}

async function shoot(browser: Browser, address: string, shots: readonly Shot[]): Promise<void> {
  for (const viewport of SIZES) {
    for (const colorScheme of ["light", "dark"] as const) {
      const context = await browser.newContext({ viewport, colorScheme, reducedMotion: "reduce", locale: "en-GB" });
      context.setDefaultTimeout(SLOW_MS);
      const page = await context.newPage();
      await page.goto(address);
      for (const [name, place, prepare] of shots) {
        await page.goto(new URL(place, address).href);
        await page.locator("h1").first().waitFor();
        await prepare?.(page);
        // Waits for fonts, images and lazily loaded parts.
        await page.waitForTimeout(400);
        const file = `${name}-${viewport.width}-${colorScheme}`;
        await page.screenshot({ path: path.join(OUTPUT, `${file}.png`), caret: "initial" });
      }
      await context.close();
    }
  }
}

/** Starts the page of a machine that has not joined a contest. */
async function startFirstPage(directory: string): Promise<{ readonly process: ChildProcess; readonly page: string }> {
  const args = ["bin/main.ts", "web", "--json", "--no-open", "--data-dir", directory];
  const env = { ...process.env, DIKAST_LISTEN: "/ip4/127.0.0.1/tcp/0", DIKAST_GUESTS: "127.0.0.1:0" };
  const child = spawn(process.execPath, args, { cwd: ROOT, env, stdio: ["ignore", "pipe", "inherit"] });
  for await (const line of createInterface({ input: child.stdout })) {
    const { type, address = "" } = JSON.parse(line) as { readonly type: string; readonly address?: string };
    if (type === "page") return { process: child, page: address };
  }
  throw new Error("the first page was not served");
}

async function shootContest(browser: Browser, shots: readonly Shot[]): Promise<void> {
  const demo: Demo = await startDemo();
  try {
    await fillContest(demo);
    await shoot(browser, demo.page, shots);
  } finally {
    demo.process.kill("SIGINT");
  }
}

/** WebP is a third of the size, which matters because the repository keeps every version. */
async function webpOf(browser: Browser, file: string): Promise<Buffer> {
  const page = await browser.newPage();
  const image = `data:image/png;base64,${readFileSync(file).toString("base64")}`;
  const data = await page.evaluate<string>(`(async () => {
    const image = new Image();
    image.src = ${JSON.stringify(image)};
    await image.decode();
    const canvas = new OffscreenCanvas(image.width, image.height);
    canvas.getContext("2d").drawImage(image, 0, 0);
    const bytes = new Uint8Array(await (await canvas.convertToBlob({ type: "image/webp", quality: 0.85 })).arrayBuffer());
    return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  })()`);
  await page.close();
  return Buffer.from(data, "base64");
}

const FIRST_SHOTS: readonly Shot[] = [
  ["first-page", "/"],
  ["setup", "/make", makeContest],
];

async function withFirstPage(work: (address: string) => Promise<void>): Promise<void> {
  const directory = mkdtempSync(path.join(tmpdir(), "dikast-first-page-"));
  const first = await startFirstPage(directory);
  try {
    await work(first.page);
  } finally {
    if (first.process.kill("SIGINT")) await once(first.process, "exit");
    rmSync(directory, { recursive: true, force: true });
  }
}

/** Each view is a moment of one lesson, so it is taken in one size only. */
async function shootClass(browser: Browser, address: string): Promise<void> {
  const page = await browser.newPage({
    viewport: { width: 1280, height: 720 },
    reducedMotion: "reduce",
    locale: "en-GB",
  });
  page.setDefaultTimeout(SLOW_MS);
  await page.goto(address);
  await holdLesson(browser, page, async (view) => {
    await page.screenshot({ path: path.join(OUTPUT, `${view}-1280-light.png`), caret: "initial" });
  });
  await page.close();
}

async function shootStage(browser: Browser, open: () => Promise<Stage>, shots: readonly Shot[]): Promise<void> {
  if (shots.length === 0) return;
  const stage = await open();
  try {
    await shoot(browser, stage.address, shots);
  } finally {
    await stage.close();
  }
}

if (NO_BROWSER !== false) {
  console.error(NO_BROWSER);
  process.exit(1);
}
const wanted = process.argv.slice(2).filter((word) => !word.startsWith("--"));
const running = process.argv.find((word) => word.startsWith("--page="))?.slice("--page=".length);
const isWanted = (name: string): boolean => wanted.length === 0 || wanted.includes(name);
mkdirSync(OUTPUT, { recursive: true });
const browser = await startBrowser();
try {
  const first = FIRST_SHOTS.filter(([name]) => isWanted(name));
  if (first.length > 0 && running === undefined)
    await withFirstPage(async (address) => await shoot(browser, address, first));
  if (CLASS_VIEWS.some(isWanted) && running === undefined)
    await withFirstPage(async (address) => await shootClass(browser, address));
  const shots = SHOTS.filter(([name]) => isWanted(name));
  if (running !== undefined) await shoot(browser, running, shots);
  else {
    const isShown = ([name]: Shot): boolean => isWanted(name);
    await shootStage(browser, openDashboard, DASHBOARD_SHOTS.filter(isShown));
    await shootStage(browser, async () => await openEnded({ teams: 24, problems: 9 }), END_SHOTS.filter(isShown));
    if (shots.length > 0) await shootContest(browser, shots);
  }
  const inDocs = process.argv.includes("--docs") ? Object.entries(IN_DOCS) : [];
  for (const [made, name] of inDocs) {
    const file = path.join(OUTPUT, `${made}.png`);
    if (isWanted(made.split("-")[0] ?? "") && existsSync(file))
      writeFileSync(path.join(DOCS, `${name}.webp`), await webpOf(browser, file));
  }
} finally {
  await browser.close();
}
console.log(`pictures in ${path.relative(process.cwd(), OUTPUT)}`);
