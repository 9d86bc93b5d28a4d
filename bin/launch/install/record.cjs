/**
 * The record of what a node_modules folder has. It is the file that npm keeps for the same purpose, so a user's own
 * `npm ci` counts like the launcher's work. Plain JavaScript for Node 18.
 *
 * Both a lock and the record map a key, such as `node_modules/a/node_modules/b`, to a version and a hash.
 */
"use strict";
const { existsSync, renameSync, writeFileSync } = require("node:fs");
const path = require("node:path");
const { readJson } = require("../runtime.cjs");

const RECORD = "node_modules/.package-lock.json";

function readRecord(directory) {
  return readJson(path.join(directory, RECORD))?.packages ?? {};
}

function writeRecord(directory, packages) {
  const file = path.join(directory, RECORD);
  writeFileSync(`${file}.new`, JSON.stringify({ lockfileVersion: 3, requires: true, packages }), { flush: true });
  renameSync(`${file}.new`, file);
}

/** The name of the top-level package that a key is in. A package is installed together with those nested in it. */
function topLevelName(key) {
  return `/${key}`.split("/node_modules/")[1];
}

/** The entries whose top-level package is accepted. */
function selectPackages(packages, accepts) {
  return Object.fromEntries(Object.entries(packages).filter(([key]) => accepts(topLevelName(key))));
}

/** The top-level packages of `wanted` that are absent or differ. Absent optional ones count only beside others. */
function missingPackages(directory, wanted) {
  const record = readRecord(directory);
  const isInstalled = (key) => {
    const found = record[key];
    if (found?.version !== wanted[key].version) return false;
    const hasHashes = found.integrity !== undefined && wanted[key].integrity !== undefined;
    if (hasHashes && found.integrity !== wanted[key].integrity) return false;
    return existsSync(`${directory}/${key}/package.json`);
  };
  const differing = Object.keys(wanted).filter((key) => !isInstalled(key));
  // A nested package that the lock no longer has would hide the right version.
  const hiding = Object.keys(record).filter((key) => !(key in wanted) && `node_modules/${topLevelName(key)}` in wanted);
  const needed = [...differing.filter((key) => wanted[key].optional !== true || key in record), ...hiding];
  if (needed.length === 0) return [];
  const topLevel = differing.filter((key) => key === `node_modules/${topLevelName(key)}`);
  return [...new Set([...needed, ...topLevel].map(topLevelName))];
}

module.exports = { missingPackages, readRecord, selectPackages, writeRecord };
