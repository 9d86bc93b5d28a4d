/**
 * The known publishers of Node. Each fills an empty folder with `bin/node`, or throws a `LaunchError` that says why it
 * cannot. Plain JavaScript for Node 18.
 */
"use strict";
const { execFile } = require("node:child_process");
const { createHash } = require("node:crypto");
const { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, unlinkSync, writeFileSync } = require("node:fs");
const path = require("node:path");
const { LaunchError } = require("../runtime.cjs");
const { NODE_BUILDS, NODE_DIST } = require("./node-pins.cjs");
const { REMOVAL } = require("./packages.cjs");

/** A firewall may drop packets silently, and the next source must not wait long for that. */
const ANSWER_MS_MAX = 2_500;
/** Once a server has answered, a slow download may pause for longer. */
const SILENCE_MS_MAX = 30_000;
const CONDA_PROGRAMS = ["micromamba", "mamba", "conda"];
/** The packages' cache is deleted afterwards, so symbolic links into it would break. */
const CONDA_SETTINGS = { CONDA_ALWAYS_SOFTLINK: "false", MAMBA_ALWAYS_SOFTLINK: "false" };
/** Over three times the largest pinned package. */
const CONDA_PACKAGE_BYTES_MAX = 64 * 2 ** 20;
/** Room for progress bars. With `--quiet`, micromamba would not say why it has failed. */
const OUTPUT_BYTES_MAX = 64 * 2 ** 20;

const sha256 = (bytes) => createHash("sha256").update(bytes).digest("hex");

/** Returns the body if it has the pinned hash. It reads at most a little more than `bytesMax`. */
async function download(url, hash, bytesMax, hasAnswered = false) {
  const stop = new AbortController();
  let timer = setTimeout(() => stop.abort(), hasAnswered ? SILENCE_MS_MAX : ANSWER_MS_MAX);
  const chunks = [];
  let bytes = 0;
  try {
    const response = await fetch(url, { signal: stop.signal });
    if (!response.ok) throw new LaunchError(`its server answered with status ${response.status}`);
    hasAnswered = true;
    clearTimeout(timer);
    timer = setTimeout(() => stop.abort(), SILENCE_MS_MAX);
    for await (const chunk of response.body ?? []) {
      timer.refresh();
      chunks.push(chunk);
      if ((bytes += chunk.length) > bytesMax) break;
    }
    const body = Buffer.concat(chunks);
    if (sha256(body) !== hash) throw new LaunchError("its file does not have the pinned hash");
    return body;
  } catch (error) {
    if (error.name !== "TypeError" && error.name !== "AbortError") throw error;
    throw new LaunchError(hasAnswered ? "the download broke off" : "its server cannot be reached");
  } finally {
    clearTimeout(timer);
    stop.abort();
  }
}

function run(program, args, options) {
  return new Promise((resolve, reject) =>
    execFile(program, args, { ...options, maxBuffer: OUTPUT_BYTES_MAX }, (error, _stdout, stderr) => {
      // After an error in its settings, micromamba ends with a line that only closes its backtrace.
      const reason = stderr.split("\n").findLast((line) => line.trim() !== "" && !line.includes("Backtrace End"));
      if (error === null) resolve();
      else reject(new LaunchError(`${path.basename(program)} failed: ${reason ?? error.code}`));
    }),
  );
}

/**
 * Downloads the packages of `list` into `folder`, and returns a list of the copies. A conda client could download them
 * too, but it waits and retries for minutes, and from outside a stalled download looks like a slow one.
 */
async function downloadPackages(list, folder) {
  mkdirSync(folder, { recursive: true });
  const copies = [];
  for (const [, url, hash] of readFileSync(list, "utf8").matchAll(/^(http\S+)#(\w+)/gm)) {
    const name = path.basename(url);
    writeFileSync(path.join(folder, name), await download(url, hash, CONDA_PACKAGE_BYTES_MAX, copies.length > 0));
    copies.push(`./${name}`);
  }
  const localList = path.resolve(folder, "list.txt");
  writeFileSync(localList, `@EXPLICIT\n${copies.join("\n")}\n`);
  return localList;
}

/** Undefined unless a conda client is installed, and packages are pinned for this system. */
function condaForge(system, environment) {
  const list = path.join(__dirname, `conda-${system}.txt`);
  const folders = (environment.PATH ?? "").split(path.delimiter).filter((folder) => path.isAbsolute(folder));
  const conda = CONDA_PROGRAMS.flatMap((name) => folders.map((folder) => path.join(folder, name))).find(existsSync);
  if (conda === undefined || !existsSync(list)) return undefined;
  const install = async (folder) => {
    const packages = `${folder}-packages`;
    // The user's own cache would remember these temporary files as the packages' origin. The paths are relative,
    // because micromamba parses this variable as YAML.
    const env = { ...environment, ...CONDA_SETTINGS, CONDA_PKGS_DIRS: "./cache" };
    try {
      rmSync(packages, REMOVAL);
      const localList = await downloadPackages(list, packages);
      const args = ["create", "--yes", "--prefix", path.resolve(folder), "--file", localList, "--offline"];
      // conda refuses to combine a list of files with the user's `create_default_packages`.
      if (path.basename(conda) === "conda") args.push("--no-default-packages");
      await run(conda, args, { cwd: packages, env });
    } finally {
      rmSync(packages, REMOVAL);
    }
    // This folder leads the PATH of dikast's child processes, where it must not hide the user's npm or openssl.
    const others = readdirSync(path.join(folder, "bin")).filter((name) => name !== "node");
    // The `rmSync` of an early Node 18 fails on a link whose target is already deleted.
    for (const name of others) unlinkSync(path.join(folder, "bin", name));
  };
  return { name: "conda-forge", megabytes: 50, install };
}

/** `NODEJS_ORG_MIRROR` is the variable that node-gyp reads too. A mirror needs no trust, since the hash is pinned. */
function nodejsOrg(system, environment) {
  const build = NODE_BUILDS[system];
  if (build === undefined) return undefined;
  const url = build.url.replace(NODE_DIST, (environment.NODEJS_ORG_MIRROR || NODE_DIST).replace(/\/$/, ""));
  const install = async (folder) => {
    const bytes = await download(url, build.sha256, build.bytes);
    mkdirSync(path.join(folder, "bin"), { recursive: true });
    if (url.endsWith(".exe")) return writeFileSync(path.join(folder, "bin", "node.exe"), bytes);
    writeFileSync(path.join(folder, "node.tar.gz"), bytes);
    const binary = `${path.basename(url, ".tar.gz")}/bin/node`;
    await run("tar", ["-xzf", "node.tar.gz", "--strip-components=1", "--no-same-owner", binary], { cwd: folder });
    rmSync(path.join(folder, "node.tar.gz"));
  };
  return { name: "nodejs.org", megabytes: Math.round(build.bytes / 1e6), install };
}

/** Those that have a build for this machine, in the order in which they are tried. */
function nodeSources(system, environment = process.env) {
  return [condaForge(system, environment), nodejsOrg(system, environment)].filter((source) => source !== undefined);
}

module.exports = { nodeSources, sha256 };
