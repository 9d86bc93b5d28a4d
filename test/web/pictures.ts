/** Checks a view in both themes and at two widths. SCREENSHOTS names a folder that gets a picture of each. */
import assert from "node:assert/strict";
import process from "node:process";
import type { Page } from "playwright-core";
import { isWindow, violations } from "./accessibility.ts";

/** Chromium keeps listing the finished transitions inside a closed `<details>`, so only running ones count. */
export const SETTLED = `(async () => {
  const deadline = performance.now() + 60_000;
  const isRunning = (each) => each instanceof CSSTransition && each.playState === "running";
  do {
    if (performance.now() > deadline) throw new Error("The page's transitions did not end within a minute.");
    await new Promise(requestAnimationFrame);
  } while (document.getAnimations().some(isRunning));
})()`;

export async function checkView(page: Page, name: string): Promise<void> {
  if (isWindow(page)) return assert.deepEqual(await violations(page), [], name);
  const folder = process.env["SCREENSHOTS"];
  for (const [width, colorScheme] of [
    [390, "dark"],
    [390, "light"],
    [1280, "dark"],
    [1280, "light"],
  ] as const) {
    if (folder === undefined && (width === 390) === (colorScheme === "light")) continue;
    await page.setViewportSize({ width, height: 900 });
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    // Colours change through transitions, one level of nesting per frame.
    await page.evaluate(SETTLED);
    if (folder !== undefined) await page.screenshot({ path: `${folder}/${name}-${width}-${colorScheme}.png` });
    assert.equal(await page.evaluate("document.documentElement.scrollWidth"), width, `${name} fits ${width} px`);
  }
  assert.deepEqual(await violations(page), [], name);
}
