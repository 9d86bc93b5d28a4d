/** The demo's verdicts, the first start of a fresh clone, and the size of the download. */
import { cpSync, existsSync, globSync, mkdtempSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { percentile } from "../../bin/demo/report.ts";
import { edited } from "./commands.ts";
import { dikast, environmentOf, row, type Setup, type Subject, timed } from "./setup.ts";

const ROOT = path.resolve(import.meta.dirname, "../..");
const DOWNLOAD_MB_MAX = 70;

/** npm may need the user's certificates to reach the registry. */
function npmEnvironment(setup: Setup, subject: Subject, home: string): NodeJS.ProcessEnv {
  const certificates = process.env["NODE_EXTRA_CA_CERTS"];
  const own = Object.entries(process.env).filter(([name]) => /^npm_config_registry$/i.test(name));
  return environmentOf(setup, subject, {
    ...(Object.fromEntries(own) as Record<string, string>),
    ...(certificates === undefined ? {} : { NODE_EXTRA_CA_CERTS: certificates }),
    XDG_CACHE_HOME: path.join(home, "cache"),
    npm_config_cache: path.join(home, "npm"),
  });
}

async function verdictTimes(setup: Setup, subject: Subject): Promise<readonly number[]> {
  const { stdout } = await dikast(setup, subject, ["demo", "--once", "--json"]);
  const events = stdout
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line) as { type: string; verdict?: string; tookMs?: number });
  return events.filter(({ type, verdict }) => type === "result" && verdict !== "TLE").map(({ tookMs = 0 }) => tookMs);
}

/** One demo each. `bench/demo.ts --beside` repeats this, and shows where the time goes. */
export async function verdictRows(setup: Setup, beside: Subject): Promise<void> {
  const [here, old] = [await verdictTimes(setup, setup.here), await verdictTimes(setup, beside)];
  for (const [name, share] of [
    ["median", 0.5],
    ["p95", 0.95],
  ] as const)
    row(
      `demo verdicts without TLE, ${name}`,
      percentile(here, share) ?? 0,
      "ms",
      [beside.label, percentile(old, share) ?? 0],
      1,
    );
}

/** The sources alone, with empty caches for dikast and for npm. */
async function freshCloneSeconds(setup: Setup, subject: Subject): Promise<number> {
  const home = mkdtempSync(path.join(setup.directory, "clone-"));
  const [from, cwd] = [path.resolve(subject.launcher, "../.."), path.join(home, "dikast")];
  const filter = (file: string): boolean =>
    !/^(node_modules|dist|results|\.tools|\.git)$/.test(path.relative(from, file));
  cpSync(from, cwd, { recursive: true, filter });
  return (await timed(["npm", "start", "--", "--once"], { cwd, env: npmEnvironment(setup, subject, home) })).ms / 1000;
}

export async function cloneRows(setup: Setup, beside: Subject): Promise<void> {
  const seconds = await freshCloneSeconds(setup, setup.here);
  row("fresh clone, npm start -- --once", seconds, "s", [beside.label, await freshCloneSeconds(setup, beside)], 0.6);
}

/** Installs the built package into an empty folder, and adds up what npm had to fetch. */
export async function downloadRows(setup: Setup): Promise<void> {
  if (!existsSync(path.join(ROOT, "dist", "package.json"))) throw new Error("run `npm run build` first");
  const cwd = mkdtempSync(path.join(setup.directory, "download-"));
  const env = npmEnvironment(setup, setup.here, cwd);
  const packed = await timed(["npm", "pack", path.join(ROOT, "dist"), "--silent"], { cwd, env });
  await timed(["npm", "install", "--global", "--prefix", cwd, path.join(cwd, packed.stdout.trim())], { cwd, env });
  // npm caches the package itself too. The files that are not gzip are the registry's metadata.
  const tarballs = globSync("npm/_cacache/content-v2/*/*/*/*", { cwd })
    .map((file) => path.join(cwd, file))
    .filter((file) => readFileSync(file).readUInt16BE(0) === 0x1f8b);
  const megabytes = tarballs.reduce((total, file) => total + statSync(file).size, 0) / 1e6;
  row("download without Node", megabytes, "MB", ["limit", DOWNLOAD_MB_MAX], 1);
  const launcher = path.join(cwd, "bin", "dikast");
  const installed = { label: "installed", node: process.execPath, launcher, cacheHome: path.join(cwd, "cache") };
  const first = await dikast(setup, installed, ["run", edited(setup, "cpp"), "--stdin", "in.txt"], {
    DIKAST_KEEP_WARM: "off",
  });
  console.log(`  the first \`dikast run sum.cpp\` after installing took ${(first.ms / 1000).toFixed(1)} s`);
}
