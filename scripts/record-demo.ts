/**
 * Records the README's animation from a real `dikast demo`, and prints how soon the page reacts. Run
 * it on an idle machine. It needs `img2webp`, from the package `webp`.
 *
 *   node scripts/record-demo.ts           films and encodes
 *   node scripts/record-demo.ts FRAMES    encodes the folder of an earlier run again
 */
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { Page } from "playwright-core";
import { start } from "../test/support/command.ts";
import { eventually } from "../test/support/eventually.ts";
import { startBrowser } from "../test/web/browser.ts";
import { animatedWebp, requireEncoder } from "./screenshots/animation.ts";

const ROOT = path.resolve(import.meta.dirname, "..");
const BYTES_MAX = 1_000_000;
const FRAME_MS = 180;
const READING_MS = 3_500;
const RUN_MS_MAX = 600_000;

/** Each button, what first shows that it has acted on the nodes, and the outcome. */
const FILMED = [
  ["Submit an example", ".top-teams .own [class*=tone-]", "judged"],
  ["Kill the leader", ".machine.killed", "elected"],
  ["Make a judge lie", ".machine.lying", "outvoted"],
  ["Make a whole cluster lie", ".machine.lying", "corrected"],
] as const;
const ONLY_TIMED = [
  ["Split the network", ".machine.cutOff", "split"],
  ["Heal the network", ".control-split", "healed"],
] as const;

async function timed(what: string, work: () => Promise<unknown>): Promise<void> {
  const startedMs = performance.now();
  await work();
  console.log(`${what}: ${((performance.now() - startedMs) / 1000).toFixed(2)} s`);
}

async function press(page: Page, [name, effect, outcome]: readonly [string, string, string]): Promise<void> {
  // A blocked button also names the one that unblocks it.
  await page.locator(".demo-controls button", { hasText: new RegExp(`^\\s*${name}`) }).dispatchEvent("click");
  await timed(
    `${name}, first effect`,
    async () => await page.waitForSelector(`${effect}, .outcome-${outcome}`, { state: "attached" }),
  );
  await page.waitForSelector(`.outcome-${outcome}`);
  await delay(READING_MS);
}

async function film(page: Page, directory: string): Promise<void> {
  const session = await page.context().newCDPSession(page);
  session.on("Page.screencastFrame", ({ data, metadata, sessionId }) => {
    // The last picture of each interval stands for it.
    const at = Math.floor(((metadata.timestamp ?? 0) * 1000) / FRAME_MS) * FRAME_MS;
    writeFileSync(path.join(directory, `${at}.png`), data, "base64");
    // A late acknowledgement slows the camera down, which leaves the processor to the nodes.
    setTimeout(() => void session.send("Page.screencastFrameAck", { sessionId }).catch(() => undefined), FRAME_MS);
  });
  await session.send("Page.startScreencast", { format: "png" });
  for (const step of FILMED) {
    // A lie needs a complete cluster.
    await page.waitForSelector(".machine.killed", { state: "detached" });
    await press(page, step);
  }
  await session.send("Page.stopScreencast");
}

/** Returns the folder with the frames. */
async function record(): Promise<string> {
  const directory = mkdtempSync(path.join(tmpdir(), "dikast-frames-"));
  console.log(`frames: ${directory}`);
  const browser = await startBrowser();
  const demo = start(["demo", "--no-open"], {}, RUN_MS_MAX);
  try {
    const address = (): string | undefined => /this page is open: (\S+)/.exec(demo.stdout())?.[1];
    await eventually("the demo would open its page", () => address() !== undefined, RUN_MS_MAX);
    const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, locale: "en" });
    page.setDefaultTimeout(45_000);
    await timed("first verdict on the page", async () => {
      await page.goto(address() ?? "");
      await page.waitForSelector(".logged");
    });
    await film(page, directory);
    for (const step of ONLY_TIMED) await press(page, step);
    return directory;
  } catch (error) {
    console.error(demo.stdout());
    throw error;
  } finally {
    demo.process.kill();
    await Promise.all([browser.close(), demo.ended]);
  }
}

requireEncoder();
const frames = process.argv[2] ?? (await record());
writeFileSync(path.join(ROOT, "docs", "images", "demo.webp"), animatedWebp(frames, BYTES_MAX));
