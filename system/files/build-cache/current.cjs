/** Finds the build that matches the sources. It is plain JavaScript, because the launcher may run on an older Node. */
"use strict";
const { readFileSync, statSync } = require("node:fs");
const path = require("node:path");

/** Changes whenever one of the files does. Unlike the modification time, the change time cannot be set back. */
function stampOf(root, files) {
  // `path.resolve` would take as long as the system call.
  const placeOf = (file) => (path.isAbsolute(file) ? file : `${root}/${file}`);
  const found = files.map((file) => statSync(placeOf(file), { throwIfNoEntry: false }));
  return [path.resolve(root), ...found.map((each) => `${each?.size}:${each?.ctimeMs}`)].join();
}

/** The folder of the last build of this name, unless one of its inputs has changed. */
function currentBuild(root, name) {
  const folder = path.join(root, ".tools", name);
  try {
    const { id, inputs, stamp } = JSON.parse(readFileSync(path.join(folder, "current.json"), "utf8"));
    return stampOf(root, inputs) === stamp && statSync(path.join(folder, id)) ? path.join(folder, id) : undefined;
    // oxlint-disable-next-line dikast/no-swallowed-error -- tidy-allow: a cache that cannot be read is built again.
  } catch {
    return undefined;
  }
}

module.exports = { currentBuild, stampOf };
