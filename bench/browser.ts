/**
 * Run after an edit, in a browser and on a node: `node bench/browser.ts [BROWSER …]`. Both are warm, and take turns
 * with the same edits, so that the machine's load affects them alike. A browser's time includes the way to its page.
 */
import { createWasmSandbox, type Sandbox } from "../sandbox/index.ts";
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
const EDITS = 9;
const CASES = [
  { language: "cpp", name: "main.cpp", edit: (count: number) => `\nint edited = ${count};\n` },
  { language: "python3", name: "main.py", edit: (count: number) => `\nedited = ${count}\n` },
  { language: "javascript", name: "main.js", edit: (count: number) => `\nlet edited = ${count};\n` },
] as const;
const LIMITS = { stdin: Buffer.from("20 22\n"), timeLimitMs: 2_000, memoryLimitMiB: 256, outputLimitMiB: 8 };

const wanted = process.argv.slice(2);
const node = await createWasmSandbox({ workers: 1 });
let edits = 0;
for (const browser of BROWSERS.filter(({ name, skip }) => !skip && (wanted.length === 0 || wanted.includes(name)))) {
  const remote = await openRemoteSandbox(browser);
  for (const { language, name, edit } of CASES) {
    if ((await remote.call("supports", [language])) !== true) continue;
    const sides = [node, remote].map((sandbox) => ({ sandbox, times: [] as number[] }));
    for (const { sandbox } of sides) await sandbox.warm([language]);
    for (let round = 0; round < WARMING_EDITS + EDITS; round++) {
      const sources = [{ name, bytes: Buffer.from(PROGRAMS.sum[language] + edit(edits++)) }];
      for (const { sandbox, times } of sides) {
        const startMs = performance.now();
        const { verdict } = await sandbox.run({ ...LIMITS, language, sources });
        if (verdict !== "AC") throw new Error(`${language} got ${verdict}`);
        if (round >= WARMING_EDITS) times.push(performance.now() - startMs);
      }
    }
    const [nodeMs = 0, browserMs = 0] = sides.map(({ times }) => median(times));
    const [{ files }] = (await remote.call("download", [[language]])) as [{ files: { sizeBytes: number }[] }];
    const megabytes = files.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0) / 1e6;
    const times = `${browserMs.toFixed(0)} ms, Node ${nodeMs.toFixed(0)} ms, ratio ${(browserMs / nodeMs).toFixed(2)}`;
    console.log(`${browser.name} ${language}: ${times}; download ${megabytes.toFixed(1)} MB`);
  }
  await remote.close();
}
await node.close();
