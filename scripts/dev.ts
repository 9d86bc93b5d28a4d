/** `npm run dev` stages a contest, and prints a link for each role. Their pages reload when a source is saved. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { watchPage } from "./dev/page-build.ts";
import { stageContest } from "./dev/stage.ts";

const ROOT = path.resolve(import.meta.dirname, "..");

const directory = mkdtempSync(path.join(tmpdir(), "dikast-dev-"));
const stopping = new AbortController();
process.once("exit", () => {
  stopping.abort();
  rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
});

process.env["DIKAST_DEV_PAGE"] = path.join(directory, "page");
const watching = await watchPage(ROOT, process.env["DIKAST_DEV_PAGE"]);
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP", "disconnect"])
  process.once(signal, () => void Promise.allSettled([watching.stop()]).then(() => process.exit(0)));
await watching.firstBuild;

const { links, fill } = await stageContest(ROOT, directory, stopping.signal);
console.log(
  `\n${Object.entries(links)
    .map(([role, link]) => `${role.padEnd(12)}${link}`)
    .join("\n")}\n`,
);
console.log("Save a file in web/ to see the change. Restart after a change to the server. Ctrl-C stops everything.");
await fill();
