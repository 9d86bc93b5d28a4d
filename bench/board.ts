/**
 * The scoreboard in Chromium, 2,000 teams × 13 problems: the time to its first rows, from the click on "Scoreboard" in
 * a page that has been open for some seconds, and from the address in a new page; and what the page's thread does for
 * one verdict that comes in, in its processor time: other programs on the machine do not count. Beside it the same with
 * 30 teams: what the number of teams costs. Limits: 300 ms and 16 ms.
 *
 *     node bench/board.ts [teams] [problems]
 */
import type { CDPSession } from "playwright-core";
import { median } from "./support/statistics.ts";
import { startBrowser } from "../test/web/browser.ts";
import { fakeContest } from "../test/web/contest.ts";
import { openStage } from "../test/web/stage.ts";

const PAINT_MS_MAX = 300;
const UPDATE_MS_MAX = 16;
const OPENINGS = 7;
const QUIET_MS = 4_000;
const UPDATES = 60;
const teams = Number(process.argv[2] ?? 2_000);
const problems = Number(process.argv[3] ?? 13);

function medians(paints: readonly Paint[]): Paint {
  return { ms: median(paints.map(({ ms }) => ms)), busyMs: median(paints.map(({ busyMs: busy }) => busy)) };
}

/** Until the browser has painted rows: two frames after they are in the document. */
const SEEN = `
  const frame = () => new Promise((resolve) => requestAnimationFrame(resolve));
  while (document.querySelector(".board-rows .board-row") === null) await frame();
  await frame();
`;
const BY_CLICK = `(async () => {
  const from = performance.now();
  document.querySelector('nav a[href="/board"]').click();
  ${SEEN}
  return performance.now() - from;
})()`;
/** The document's clock starts at navigation. */
const BY_ADDRESS = `(async () => {${SEEN} return performance.now(); })()`;

async function busyMs(session: CDPSession): Promise<number> {
  const { metrics } = await session.send("Performance.getMetrics");
  return 1000 * (metrics.find(({ name }) => name === "TaskDuration")?.value ?? 0);
}

interface Measured {
  readonly click: Paint;
  readonly address: Paint;
  readonly updateMs: number;
}

interface Paint {
  readonly ms: number;
  /** The page's thread. */
  readonly busyMs: number;
}

async function measure(count: number): Promise<Measured> {
  const made = fakeContest({ teams: count, problems });
  const stage = await openStage(made.answers, made.hello);
  const browser = await startBrowser();
  try {
    const page = await browser.newPage();
    await page.goto(stage.address);
    await page.waitForSelector("nav a");
    const session = await page.context().newCDPSession(page);
    await session.send("Performance.enable", { timeDomain: "threadTicks" });
    const painted = async (script: string): Promise<Paint> => {
      const before = await busyMs(session);
      const ms = await page.evaluate<number>(script);
      return { ms, busyMs: (await busyMs(session)) - before };
    };
    const clicks: Paint[] = [];
    const addresses: Paint[] = [];
    for (let opening = 0; opening < OPENINGS; opening += 1) {
      await page.goto("about:blank");
      await page.goto(`${stage.server.address}board`, { waitUntil: "commit" });
      addresses.push(await painted(BY_ADDRESS));
      await page.goto(`${stage.server.address}questions`);
      await page.waitForSelector(".sheet");
      // The page has read the standings by then, and is quiet.
      await page.waitForTimeout(QUIET_MS);
      clicks.push(await painted(BY_CLICK));
    }
    const busy: number[] = [];
    for (let update = 0; update < UPDATES; update += 1) {
      const submission = made.another();
      const before = await busyMs(session);
      stage.emit({ type: "standings", blocks: 421 + update, hiddenFrom: null, submissions: [submission] });
      await page.waitForTimeout(100);
      busy.push((await busyMs(session)) - before);
    }
    // The work that an idle page does in that time: its clock and row animations.
    return { click: medians(clicks), address: medians(addresses), updateMs: median(busy) };
  } finally {
    await browser.close();
    await stage.close();
  }
}

const [small, whole] = [await measure(30), await measure(teams)];
const ratio = (a: number, b: number): string => `${(a / b).toFixed(1)} × 30 teams`;
console.log(`${teams} teams × ${problems} problems, medians of ${OPENINGS} openings and ${UPDATES} updates`);
for (const [way, from] of [
  ["click", "a click"],
  ["address", "the address"],
] as const)
  console.log(
    `first paint after ${from} ${whole[way].ms.toFixed(0)} ms of ${PAINT_MS_MAX} (${ratio(whole[way].ms, small[way].ms)}), ` +
      `of which the page's thread works ${whole[way].busyMs.toFixed(0)} ms`,
  );
console.log(`an update ${whole.updateMs.toFixed(1)} ms of ${UPDATE_MS_MAX} (${ratio(whole.updateMs, small.updateMs)})`);
