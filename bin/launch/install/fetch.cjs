/** Has npm download exactly the given packages, and check their hashes. Plain JavaScript for Node 18. */
"use strict";
const { copyFileSync, existsSync, writeFileSync } = require("node:fs");
const path = require("node:path");
const { LaunchError } = require("../runtime.cjs");
const { npm } = require("./npm.cjs");
const { missingPackages } = require("./record.cjs");

const OWN_NPMRC = path.resolve(__dirname, "..", "..", "..", ".npmrc");
/** The only install scripts would compile optional add-ons of the Docker client. */
const NPM_CI = ["ci", "--ignore-scripts"];
const DISK_FULL = /\b(ENOSPC|EDQUOT)\b/;

/** A promise of npm's answer, which all installations of this process share. */
let registryQuery;

/**
 * A lock in which each folder depends on exactly the packages inside it, so npm has nothing to add or to prune.
 * Given a registry, it has the packages' usual URLs. Otherwise npm downloads each package's list of versions first.
 */
function exactLock(wanted, registry) {
  const packages = { "": {} };
  for (const key of Object.keys(wanted).sort()) {
    const [, parent = "", folder] = /^(?:(.+)\/)?node_modules\/(.+)$/.exec(key);
    const { name = folder, version, integrity, optional, os, cpu, libc, bin } = wanted[key];
    const resolved = registry && `${registry.replace(/\/$/, "")}/${name}/-/${name.split("/").at(-1)}-${version}.tgz`;
    packages[key] = { name, version, resolved, integrity, optional, os, cpu, libc, bin };
    const list = (packages[parent][optional ? "optionalDependencies" : "dependencies"] ??= {});
    list[folder] = name === folder ? version : `npm:${name}@${version}`;
  }
  return { lockfileVersion: 3, requires: true, packages };
}

function runCi(staging, lock) {
  writeFileSync(path.join(staging, "package.json"), JSON.stringify(lock.packages[""]));
  writeFileSync(path.join(staging, "package-lock.json"), JSON.stringify(lock));
  return npm(NPM_CI, staging);
}

/** Fills the node_modules of the empty folder `staging`. @throws LaunchError unless it is complete */
async function fetchPackages(staging, wanted) {
  if (existsSync(OWN_NPMRC)) copyFileSync(OWN_NPMRC, path.join(staging, ".npmrc"));
  // Without this file, npm would take the settings of a project further up.
  writeFileSync(path.join(staging, "package.json"), "{}");
  const answer = await (registryQuery ??= npm(["config", "get", "registry"], staging));
  let result = await runCi(staging, exactLock(wanted, answer.code === 0 ? answer.stdout.trim() : undefined));
  // A registry that keeps its files elsewhere has to be asked for their URLs.
  if (/ code (E\d{3}|ENOTCACHED|EALLOW\w+)\b/.test(result.stderr)) result = await runCi(staging, exactLock(wanted));
  checkResult(result);
  const [absent] = missingPackages(staging, wanted);
  if (absent !== undefined) throw new LaunchError(`npm left out ${absent}; check \`npm config list\``);
  process.stderr.write(result.stdout.trimStart());
}

function checkResult({ code, stderr }) {
  // npm can exit with 0 although it has left files cut off.
  if (DISK_FULL.test(stderr)) throw new LaunchError("the disk is full; free some space and try again");
  if (code === 0 && !stderr.includes("TAR_ENTRY_ERROR")) return;
  process.stderr.write(stderr);
  if (stderr.includes("EINTEGRITY")) throw new LaunchError("the registry sent a file that does not have its pinned hash");
  throw new LaunchError("npm failed (see above); check that its registry can be reached, and try again");
}

module.exports = { DISK_FULL, fetchPackages };
