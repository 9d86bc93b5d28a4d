/**
 * Run after an edit, in a browser and on a node: `node bench/browser.ts [BROWSER …]`. Both are warm, and take turns
 * with the same edits, so that the machine's load affects them alike. A browser's time is taken in its page.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { createWasmSandbox, type RunTask, type Sandbox } from "../sandbox/index.ts";
import { PROGRAMS } from "../test/compliance/programs.ts";
import { median } from "./support/statistics.ts";

interface Browser {
  readonly name: string;
  readonly skip: string | false;
}

/** The tests' own way to a browser. It has no types, so it is not imported by name. */
const { BROWSERS, openRemoteSandbox } = (await import(import.meta.resolve("../test/web/sandbox/remote.ts"))) as {
  readonly BROWSERS: readonly Browser[];
  readonly openRemoteSandbox: (
    browser: Browser,
  ) => Promise<Sandbox & { call(method: string, args: unknown[]): Promise<unknown> }>;
};

const WARMING_EDITS = 4;
const EDITS = 15;
/** Both sides tidy up after a run, which a person's next edit leaves time for. */
const PAUSE_MS = 400;
/** Each edit changes the compiled program. */
const CASES = [
  {
    language: "cpp",
    name: "main.cpp",
    edit: (count: number) => `\nvolatile int kept; int edited = kept = ${count};\n`,
  },
  { language: "python3", name: "main.py", edit: (count: number) => `\nedited = ${count}\n` },
  { language: "javascript", name: "main.js", edit: (count: number) => `\nlet edited = ${count};\n` },
] as const;
const LIMITS = { stdin: Buffer.from("20 22\n"), timeLimitMs: 2_000, memoryLimitMiB: 256, outputLimitMiB: 8 };

const wanted = process.argv.slice(2);
const node = await createWasmSandbox({ workers: 1 });
let edits = 0;

type Timed = { readonly verdict: string; readonly ms: number };

async function timeOnNode(task: RunTask): Promise<Timed> {
  const startMs = performance.now();
  const { verdict } = await node.run(task);
  return { verdict, ms: performance.now() - startMs };
}

for (const browser of BROWSERS.filter(({ name, skip }) => !skip && (wanted.length === 0 || wanted.includes(name)))) {
  const remote = await openRemoteSandbox(browser);
  for (const { language, name, edit } of CASES) {
    if ((await remote.call("supports", [language])) !== true) continue;
    const timeInBrowser = async (task: RunTask) => (await remote.call("timeRun", [task])) as Timed;
    const sides = [timeOnNode, timeInBrowser].map((time) => ({ time, times: [] as number[] }));
    for (const sandbox of [node, remote]) await sandbox.warm([language]);
    for (let round = 0; round < WARMING_EDITS + EDITS; round++) {
      const sources = [{ name, bytes: Buffer.from(PROGRAMS.sum[language] + edit(edits++)) }];
      for (const { time, times } of sides) {
        await sleep(PAUSE_MS);
        const { verdict, ms } = await time({ ...LIMITS, language, sources });
        if (verdict !== "AC") throw new Error(`${language} got ${verdict}`);
        if (round >= WARMING_EDITS) times.push(ms);
      }
    }
    const compared = (pick: (times: number[]) => number): string => {
      const [nodeMs = 0, browserMs = 0] = sides.map(({ times }) => pick(times));
      return `${browserMs.toFixed(1)} ms, Node ${nodeMs.toFixed(1)} ms, ratio ${(browserMs / nodeMs).toFixed(2)}`;
    };
    const [{ files }] = (await remote.call("download", [[language]])) as [{ files: { sizeBytes: number }[] }];
    const megabytes = files.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0) / 1e6;
    const times = `median ${compared(median)}; fastest ${compared((all) => Math.min(...all))}`;
    console.log(`${browser.name} ${language}: ${times}; download ${megabytes.toFixed(1)} MB`);
  }
  await remote.close();
}
await node.close();
