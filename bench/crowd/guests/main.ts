/** The guests' process. `bench/crowd.ts --guests` starts it in a network namespace that has no route out. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { networkInterfaces, tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { useNativeCurve } from "../../peak/light-browser.ts";
import { fetchAsBrowser } from "./browser.ts";
import type { GuestOptions } from "./options.ts";
import { shareDecryption } from "./shared-work.ts";

if (Object.keys(networkInterfaces()).length > 0) throw new Error("start this with bench/crowd.ts --guests N");
const [given = "", file] = process.argv.slice(2);
const options = JSON.parse(given) as GuestOptions;
useNativeCurve();
shareDecryption();
globalThis.fetch = fetchAsBrowser as typeof fetch;
const [{ startHost }, { GuestRound }] = [await import("./host.ts"), await import("./round.ts")];

const directory = mkdtempSync(path.join(tmpdir(), "dikast-guests-"));
process.on("exit", () => rmSync(directory, { recursive: true, force: true, maxRetries: 5 }));
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));
const round = new GuestRound(options, await startHost(directory, options));
const chromium =
  options.chromium === "off" ? undefined : await (await import("../../../test/web/browser.ts")).startBrowser();
const faults = await round.run(chromium);
await chromium?.close();
if (file !== undefined) writeFileSync(file, JSON.stringify({ options, figures: round.figures, faults }));
for (const fault of faults) console.error(fault);
process.exit(faults.length === 0 ? 0 : 1);
