/**
 * The jury's list in Chromium, on a real node: frame times while scrolling, and the delay of a jump and of a filter.
 * A list of 200 submissions in the same run is the comparison.
 *
 *   node bench/jury-list.ts [submissions]
 */
import type { Page } from "playwright-core";
import { startBrowser } from "../test/web/browser.ts";
import { crowdedHall } from "../test/web/organizer/crowded-jury.ts";

const COUNT = Number(process.argv[2] ?? 20_000);

/** Runs in the page. Scrolling covers 40 px a frame, which is a fast wheel. */
const MEASURE = `(async () => {
  const frame = () => new Promise(requestAnimationFrame);
  const isFilled = () => [innerHeight / 2, innerHeight - 100].every((y) =>
    document.elementFromPoint(innerWidth / 2, y)?.closest("tr[aria-rowindex]"));
  const timed = async (act, isDone) => {
    const from = performance.now();
    act();
    do await frame(); while (!isDone());
    return performance.now() - from;
  };
  const [frames, jumps, filters] = [[], [], []];
  let blank = 0;
  for (let step = 0; step < 180; step += 1) {
    frames.push(await timed(() => scrollBy(0, 40), () => true));
    if (!isFilled()) blank += 1;
  }
  for (let step = 1; step <= 11; step += 1)
    jumps.push(await timed(() => scrollTo(0, (((step * 7) % 12) / 13) * document.documentElement.scrollHeight), isFilled));
  scrollTo(0, 0);
  const [field, count] = [".jury-filters input", ".jury [role=status]"].map((each) => document.querySelector(each));
  for (let step = 0; step < 11; step += 1) {
    const before = count.textContent;
    const type = () => {
      field.value = step % 2 === 0 ? "p1" : "";
      field.dispatchEvent(new Event("input", { bubbles: true }));
    };
    filters.push(await timed(type, () => count.textContent !== before));
  }
  return { frames, jumps, filters, blank };
})()`;

type Measured = Record<"frames" | "jumps" | "filters", number[]> & { readonly blank: number };

function quantile(values: readonly number[], share: number): number {
  return values.toSorted((a, b) => a - b)[Math.floor(share * (values.length - 1))] ?? 0;
}

async function measure(page: Page, count: number): Promise<Record<string, number>> {
  const hall = await crowdedHall(count);
  try {
    await page.goto(await hall.page("sage"));
    await page.getByRole("navigation").getByRole("link", { name: "Submissions", exact: true }).click();
    await page.getByText(`${count.toLocaleString("en")} submissions`).waitFor();
    const { frames, jumps, filters, blank } = await page.evaluate<Measured>(MEASURE);
    return {
      "frame, median (ms)": quantile(frames, 0.5),
      "frame, p95 (ms)": quantile(frames, 0.95),
      "frames with a gap, of 180": blank,
      "jump, median (ms)": quantile(jumps, 0.5),
      "filter, median (ms)": quantile(filters, 0.5),
    };
  } finally {
    await hall.close();
  }
}

const browser = await startBrowser();
const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
const [small, large] = [await measure(page, 200), await measure(page, COUNT)];
await browser.close();
console.log(`${"".padEnd(28)}${"200".padStart(8)}${String(COUNT).padStart(8)}   ratio`);
for (const [name, value] of Object.entries(large)) {
  const base = small[name] ?? 0;
  const ratio = base === 0 ? "" : (value / base).toFixed(1);
  console.log(`${name.padEnd(28)}${base.toFixed(0).padStart(8)}${value.toFixed(0).padStart(8)}${ratio.padStart(8)}`);
}
