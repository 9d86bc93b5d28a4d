/** Finds accessibility violations with axe, however minor. */
import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";

interface Finding {
  readonly id: string;
  readonly impact: string;
  readonly where: string;
}

const SOURCE = readFileSync(new URL(import.meta.resolve("axe-core/axe.min.js")), "utf8");
/** Reporting passed checks and selectors would take most of the time. */
const OPTIONS = JSON.stringify({ resultTypes: ["violations"], selectors: false, iframes: false });

/** A page of `rendering/browser.ts` has no layout, so only its markup can be checked. */
export const isWindow = (page: Page): boolean => "markupFaults" in page;

export async function violations(page: Page): Promise<readonly Finding[]> {
  if (isWindow(page)) return await page.markupFaults();
  if (!(await page.evaluate(() => "axe" in globalThis))) await page.evaluate(SOURCE);
  return await page.evaluate<readonly Finding[]>(`axe.run(${OPTIONS}).then(({ violations }) => violations
    .map(({ id, impact, nodes }) => ({ id, impact, where: nodes.slice(0, 3).map(({ html }) => html.slice(0, 160)).join(" ") })))`);
}
