/**
 * Records the README's animation from a real `dikast demo`, and prints how soon the page reacts. Run
 * it on an idle machine.
 *
 *   node scripts/record-demo.ts
 */
import { writeFileSync } from "node:fs";
import path from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { Page } from "playwright-core";
import { start } from "../test/support/command.ts";
import { eventually } from "../test/support/eventually.ts";
import { startBrowser } from "../test/web/browser.ts";
import { animatedWebp, type RecordedFrame } from "./screenshots/animation.ts";

const ROOT = path.resolve(import.meta.dirname, "..");
const BYTES_MAX = 1_000_000;
const QUALITIES = [0.5, 0.25, 0.1];
const FRAME_MS = 90;
/** Longer pauses are shortened. */
const PAUSE_MS_MAX = 450;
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
  await page.locator(".demo-controls button", { hasText: name }).dispatchEvent("click");
  await timed(
    `${name}, first effect`,
    async () => await page.waitForSelector(`${effect}, .outcome-${outcome}`, { state: "attached" }),
  );
  await page.waitForSelector(`.outcome-${outcome}`);
  await delay(READING_MS);
}

async function film(page: Page): Promise<readonly RecordedFrame[]> {
  const session = await page.context().newCDPSession(page);
  // The last picture of each interval stands for it.
  const pictures = new Map<number, string>();
  session.on("Page.screencastFrame", ({ data, metadata, sessionId }) => {
    pictures.set(Math.floor(((metadata.timestamp ?? 0) * 1000) / FRAME_MS), data);
    // A late acknowledgement slows the camera down, which leaves the processor to the nodes.
    setTimeout(() => void session.send("Page.screencastFrameAck", { sessionId }).catch(() => undefined), 2 * FRAME_MS);
  });
  await session.send("Page.startScreencast", { format: "png" });
  for (const step of FILMED) await press(page, step);
  await session.send("Page.stopScreencast");
  const ordered = [...pictures].toSorted(([a], [b]) => a - b);
  return ordered.map(([at, png], index) => ({
    png,
    ms: Math.min(PAUSE_MS_MAX, ((ordered[index + 1]?.[0] ?? at + 1) - at) * FRAME_MS),
  }));
}

const browser = await startBrowser("--disable-gpu");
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
  const frames = await film(page);
  for (const step of ONLY_TIMED) await press(page, step);
  demo.process.kill();
  await page.goto("about:blank");
  let file: Buffer | undefined;
  for (const quality of QUALITIES)
    if (file === undefined || file.length >= BYTES_MAX) file = await animatedWebp(page, frames, quality);
  if (file === undefined || file.length >= BYTES_MAX) throw new Error("the animation does not fit into 1 MB");
  writeFileSync(path.join(ROOT, "docs", "images", "demo.webp"), file);
  console.log(`docs/images/demo.webp: ${frames.length} frames, ${file.length} bytes`);
} catch (error) {
  console.error(demo.stdout());
  throw error;
} finally {
  demo.process.kill();
  await Promise.all([browser.close(), demo.ended]);
}
