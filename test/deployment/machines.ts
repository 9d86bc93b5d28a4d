/** Downloads for tests, and the containers that they run in. */
import { spawn, spawnSync } from "node:child_process";
import { closeSync, mkdtempSync, openSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { ROOT, tool } from "../../scripts/release/tools.ts";
import type { Running } from "../support/command.ts";

const COMMAND_MS_MAX = 10 * 60_000;

/** Why these tests cannot run on this machine, or false. */
export function lacking(...programs: string[]): string | false {
  if (process.platform !== "linux" || process.arch !== "x64" || process.getuid() !== 0)
    return "needs root on Linux x64";
  const missing = ["apt-get", "bwrap", ...programs].find((name) => spawnSync("which", [name]).status !== 0);
  if (missing !== undefined) return `needs ${missing}`;
  return spawnSync("bwrap", ["--unshare-net", "--bind", "/", "/", "true"]).status !== 0 && "needs namespaces";
}

/** A folder that lasts until this test file ends. */
export function workFolder(): string {
  const folder = mkdtempSync(path.join(tmpdir(), "dikast-systems-"));
  process.once("exit", () => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));
  return folder;
}

/**
 * Builds these downloads, unless DIKAST_TEST_DOWNLOADS names a folder that has them. Returns a way to find each.
 * DIKAST_TEST_BUILT=1 says that `dist/` is up to date.
 */
export async function downloads(...names: string[]): Promise<(ending: string) => string> {
  const built = process.env.DIKAST_TEST_DOWNLOADS;
  const folder = path.resolve(built ?? workFolder());
  const options = ["--quick", "--node-from-npm", "--out", folder];
  if (process.env.DIKAST_TEST_BUILT === "1") options.push("--package", path.join(ROOT, "dist"));
  if (built === undefined)
    await tool(process.execPath, [path.join(ROOT, "scripts", "release.ts"), ...options, ...names]);
  return (ending) => path.join(folder, readdirSync(folder).find((name) => name.endsWith(ending)) ?? `no ${ending}`);
}

/** Keeps a test's nodes off this machine's networks. */
export const QUIET = {
  LANG: "C.UTF-8",
  NO_COLOR: "1",
  DIKAST_LISTEN: "/ip4/127.0.0.1/tcp/0",
  DIKAST_NEARBY: "off",
  DIKAST_KEEP_AWAKE: "off",
  DIKAST_WARM_UP: "off",
  DIKAST_PRIORITY: "normal",
};

let started = 0;

/** Starts a command with exactly this environment. Its output goes through files, because Wine cannot use a pipe. */
export function startWith(
  work: string,
  [program, ...args]: readonly string[],
  env: object,
  timeout = COMMAND_MS_MAX,
): Running {
  const files = ["out", "err"].map((name) => path.join(work, `${(started += 1)}.${name}`));
  const descriptors = files.map((file) => openSync(file, "a"));
  const child = spawn(program, args, { env, stdio: ["ignore", ...descriptors], timeout });
  for (const descriptor of descriptors) closeSync(descriptor);
  const { promise: ended, resolve, reject } = Promise.withResolvers();
  child.on("error", reject).on("exit", (code, signal) => {
    const [stdout, stderr] = files.map((file) => readFileSync(file, "utf8"));
    const lines = stdout.split("\n").filter((line) => line.startsWith("{"));
    resolve({ code, signal, stdout, stderr, lines: lines.map((line) => JSON.parse(line)) });
  });
  return { process: child, ended, stdout: () => readFileSync(files[0], "utf8") };
}

/** Waits for a command, and fails unless it has this exit code. */
export async function succeeds(running: Running, expected = 0) {
  const ran = await running.ended;
  if (ran.code !== expected) {
    const command = running.process.spawnargs.slice(-6).join(" ");
    throw new Error(`… ${command} ended with ${ran.code ?? ran.signal}:\n${ran.stdout.slice(-3000)}${ran.stderr}`);
  }
  return ran;
}
