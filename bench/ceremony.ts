/**
 * Frames of the ceremony in Chromium, one step after the other with the space bar: the time between two frames as the
 * page sees it, beside the same of an idle page. A busy machine leaves frames out whatever the page does, so the
 * processor time of a step is told, too: of the page's own thread, and of the whole browser, which here also paints
 * what a graphics card does elsewhere.
 *
 *   node bench/ceremony.ts [teams [problems [steps]]]
 */
import { startBrowser } from "../test/web/browser.ts";
import { openEnded } from "../test/web/organizer/end/ended-contest.ts";

const [teams = 120, problems = 13, steps = 80] = process.argv.slice(2).map(Number);
/** The longest movement takes 1.25 s: the next step comes into it, as an impatient speaker's does. */
const STEP_MS = 500;
const FRAME_MS = 1000 / 60;
/** A frame that takes longer than this means that one was dropped. */
const LATE_MS = FRAME_MS * 1.5;

const stage = await openEnded({ teams, problems });
const browser = await startBrowser();
const page = await browser.newPage({ viewport: { width: 1920, height: 1080 } });
await page.goto(stage.address);
await page.goto(new URL("/ceremony", stage.address).href);
await page.getByRole("button", { name: "Start" }).click();
await page.locator(".ceremony-place").first().waitFor();
await page.waitForTimeout(1500);
const [ofPage, ofBrowser] = [await page.context().newCDPSession(page), await browser.newBrowserCDPSession()];
await ofPage.send("Performance.enable", { timeDomain: "threadTicks" });

console.log(`${teams} teams, ${problems} problems, ${steps} steps of ${STEP_MS} ms`);
console.log("                 frames/s   median ms   p99 ms   max ms    late   page ms/step   browser ms/step");
await measure("idle", async () => {});
await measure("ceremony", async () => await page.keyboard.press("Space"));
await browser.close();
await stage.close();
process.exit();

async function measure(name: string, act: () => Promise<void>): Promise<void> {
  await page.evaluate(`{
    const times = (globalThis.frameTimes = []);
    const look = (at) => { times.push(at); if (globalThis.frameTimes === times) requestAnimationFrame(look); };
    requestAnimationFrame(look);
  }`);
  const before = await processorMs();
  for (let step = 0; step < steps; step += 1) {
    await act();
    await page.waitForTimeout(STEP_MS);
  }
  const after = await processorMs();
  const times = await page.evaluate<readonly number[]>(
    "{ const times = globalThis.frameTimes; globalThis.frameTimes = []; times }",
  );
  const gaps = times.slice(1).map((at, index) => at - (times[index] ?? at));
  gaps.sort((a, b) => a - b);
  const at = (part: number): number => gaps[Math.min(gaps.length - 1, Math.floor(part * gaps.length))] ?? 0;
  const sum = gaps.reduce((total, gap) => total + gap, 0);
  const late = gaps.filter((gap) => gap > LATE_MS).length / gaps.length;
  const columns = [
    ((gaps.length / sum) * 1000).toFixed(1).padStart(11),
    at(0.5).toFixed(1).padStart(12),
    at(0.99).toFixed(1).padStart(9),
    at(1).toFixed(1).padStart(9),
    `${(late * 100).toFixed(1)} %`.padStart(8),
    ((after.page - before.page) / steps).toFixed(1).padStart(15),
    ((after.browser - before.browser) / steps).toFixed(0).padStart(18),
  ];
  console.log(name.padEnd(14) + columns.join(""));
}

async function processorMs(): Promise<{ readonly page: number; readonly browser: number }> {
  const { metrics } = await ofPage.send("Performance.getMetrics");
  const { processInfo } = await ofBrowser.send("SystemInfo.getProcessInfo");
  return {
    page: (metrics.find((metric) => metric.name === "TaskDuration")?.value ?? 0) * 1000,
    browser: processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0) * 1000,
  };
}
