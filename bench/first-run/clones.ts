/** Fresh clones with empty caches for dikast and for npm, and their first start. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { createInterface } from "node:readline";
import { watchProcessorMs } from "../support/processes.ts";
import { environmentOf, type Subject } from "../waiting/setup.ts";

const ROOT = path.resolve(import.meta.dirname, "../..");

export interface Clone extends Subject {
  readonly cwd: string;
  /** For npm, which may need the user's registry and certificates. */
  readonly env: NodeJS.ProcessEnv;
}

const git = (cwd: string, ...args: string[]): string => execFileSync("git", args, { cwd, encoding: "utf8" }).trim();

export function freshClone(directory: string, commit: string, node: string): Clone {
  const home = mkdtempSync(path.join(directory, "clone-"));
  const cwd = path.join(home, "dikast");
  git(home, "clone", "--quiet", "--shared", "--no-checkout", ROOT, cwd);
  git(cwd, "checkout", "--quiet", "--detach", git(ROOT, "rev-parse", "--verify", commit));
  const { bin } = JSON.parse(readFileSync(path.join(cwd, "package.json"), "utf8")) as { bin: { dikast: string } };
  const launcher = path.join(cwd, bin.dikast);
  const subject = { label: commit, node, launcher, cacheHome: path.join(home, "cache") };
  const own = Object.entries(process.env).filter(([name]) => /^(npm_config_registry|NODE_EXTRA_CA_CERTS)$/i.test(name));
  const env = environmentOf({ directory }, subject, { npm_config_cache: path.join(home, "npm") });
  return { ...subject, cwd, env: { ...env, ...Object.fromEntries(own) } };
}

/** In milliseconds. `verdict` counts from the end of the installation. @throws if the demo fails */
export async function firstStart({
  cwd,
  env,
}: Clone): Promise<Record<"processor" | "real" | "installation" | "verdict", number>> {
  // Otherwise the nodes' writes would wait for the files of the previous clone to reach the disk.
  execFileSync("sync");
  const startedMs = performance.now();
  const child = spawn("npm", ["start", "--", "--once", "--json"], { cwd, env, stdio: ["ignore", "pipe", "pipe"] });
  await once(child, "spawn");
  const stopWatching = watchProcessorMs(child.pid as number);
  const lines: { readonly text: string; readonly ms: number }[] = [];
  for (const input of [child.stdout, child.stderr])
    createInterface({ input }).on("line", (text) => lines.push({ text, ms: performance.now() - startedMs }));
  await once(child, "close");
  const [real, processor] = [performance.now() - startedMs, stopWatching()];
  const installation = lines.findLast(({ text }) => /^added \d+ package/.test(text))?.ms;
  const certified = lines.find(({ text }) => text.includes('"type":"verdict-settled"'))?.ms;
  if (child.exitCode !== 0 || installation === undefined || certified === undefined)
    throw new Error(["the demo failed:", ...lines.slice(-10).map(({ text }) => text)].join("\n"));
  return { processor, real, installation, verdict: certified - installation };
}
