/** Starts Debian's Chromium through playwright-core, with a fresh profile and no background network traffic. */
import { existsSync } from "node:fs";
import { type Browser, chromium } from "playwright-core";

export const CHROMIUM = process.env["CHROMIUM"] ?? "/usr/bin/chromium";
/** For `test(…, { skip: NO_BROWSER })`. */
export const NO_BROWSER = existsSync(CHROMIUM) ? false : `there is no ${CHROMIUM}`;

export async function startBrowser(...more: readonly string[]): Promise<Browser> {
  return await chromium.launch({
    executablePath: CHROMIUM,
    args: [
      "--no-sandbox",
      "--disable-background-networking",
      "--disable-component-update",
      "--disable-sync",
      "--no-first-run",
      "--disable-quic",
      ...more,
    ],
  });
}
