/**
 * The page's first view in Chromium beside that of another checkout, such as the last release: the compressed script
 * that it has loaded, and the time until the problem list is painted, both with an empty cache. Limit: 1.2 times.
 *
 *     node bench/first-view.ts CHECKOUT
 */
import path from "node:path";
import { pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";
import { startBrowser } from "../test/web/browser.ts";
import type { fakeContest } from "../test/web/contest.ts";
import type { openStage, Stage } from "../test/web/stage.ts";
import { median } from "./support/statistics.ts";

const OPENINGS = 11;
const other = process.argv[2];
if (other === undefined) throw new RangeError("usage: node bench/first-view.ts CHECKOUT");

async function stageOf(root: string): Promise<Stage> {
  const load = async <Module>(file: string): Promise<Module> =>
    (await import(pathToFileURL(path.resolve(root, "test/web", file)).href)) as Module;
  // The function's name differs between versions.
  const contests = await load<Record<string, typeof fakeContest>>("contest.ts");
  const contest = Object.values(contests).find((each) => each.name.endsWith("Contest"))?.({ teams: 30, problems: 12 });
  if (contest === undefined) throw new RangeError(`${root} has no fake contest`);
  return await (await load<{ openStage: typeof openStage }>("stage.ts")).openStage(contest.answers, contest.hello);
}

/** The time of the frame after the list has entered the document, and the scripts that had arrived by then. */
const WATCH = `window.painted = new Promise((resolve) => new MutationObserver((_, observer) => {
  if (document.querySelector("main .row-link") === null) return;
  observer.disconnect();
  const scripts = performance.getEntriesByType("resource").map(({ name }) => name).filter((name) => name.endsWith(".js"));
  requestAnimationFrame(() => setTimeout(() => resolve({ ms: performance.now(), scripts })));
}).observe(document, { childList: true, subtree: true }));`;

const sides = [];
for (const root of [other, path.resolve(import.meta.dirname, "..")])
  sides.push({ stage: await stageOf(root), ms: [] as number[], busyMs: [] as number[], kilobytes: [] as number[] });
const browser = await startBrowser();
try {
  for (let opening = 0; opening < OPENINGS; opening += 1)
    for (const side of sides) {
      const page = await browser.newPage();
      const session = await page.context().newCDPSession(page);
      await session.send("Performance.enable", { timeDomain: "threadTicks" });
      await page.addInitScript(WATCH);
      await page.goto(side.stage.address, { waitUntil: "commit" });
      await page.locator("main .row-link").first().waitFor();
      const { ms, scripts } = await page.evaluate<{ ms: number; scripts: string[] }>("window.painted");
      const { metrics } = await session.send("Performance.getMetrics");
      side.ms.push(ms);
      side.busyMs.push(1000 * (metrics.find(({ name }) => name === "TaskDuration")?.value ?? 0));
      let bytes = 0;
      for (const script of scripts)
        bytes += gzipSync(await (await page.request.get(script)).body(), { level: 9 }).length;
      side.kilobytes.push(bytes / 1000);
      await page.context().close();
    }
} finally {
  await browser.close();
  for (const { stage } of sides) await stage.close();
}
for (const [name, key] of [
  ["script, kB", "kilobytes"],
  ["first paint, ms", "ms"],
  ["the page's thread, ms", "busyMs"],
] as const) {
  const [before = 0, now = 0] = sides.map((side) => median(side[key]));
  console.log(`${name.padEnd(22)} ${now.toFixed(1)} against ${before.toFixed(1)}: ${(now / before).toFixed(2)} ×`);
}
