/**
 * Decides what a checkout installs, as a package.json and a lock for `npm ci`. Plain JavaScript for Node 18.
 *
 * Given the committed lock, npm downloads three times what the first `npm start` needs: the checkers, a canvas library
 * that pdf.js uses only outside browsers, and the list of all versions of each package, because the lock has no URLs.
 */

/** Needed to check, test and build dikast, but not to run it. */
const DEVELOPMENT_TOOL =
  /(^|node_modules\/)(@biomejs\/[^/]+|@?oxlint(-tsgolint)?(\/[^/]+)?|@?typescript(\/[^/]+)?|@types\/(?!node$)[^/]+|playwright-core|axe-core|quickjs-wasi|@mdn\/browser-compat-data)$/;
/** What only tests import, with its dependencies. */
const TEST_LIBRARY =
  /(^|node_modules\/)(ajv|fast-(check|deep-equal|uri)|json-schema-traverse|pure-rand|require-from-string)$/;
const UNUSED = /(^|node_modules\/)@napi-rs\/canvas[^/]*$/;

/** Whether a package, given by its name or its key in the lock, is installed. */
export function isWanted(name, withTools) {
  return !UNUSED.test(name) && (withTools || !(DEVELOPMENT_TOOL.test(name) || TEST_LIBRARY.test(name)));
}

export function installPlan(lock, registry, withTools) {
  return planOf(lock, registry, (name) => isWanted(name, withTools));
}

export function isTool(name) {
  return isWanted(name, true) && !isWanted(name, false);
}

/** Only what a checkout that can already run dikast still needs to check and test it. */
export function toolsPlan(lock, registry) {
  // Some of them are reached only through packages that are left out here, so the root asks for each one itself.
  const dependencies = Object.entries(lock.packages)
    .filter(([key, entry]) => isTool(key) && entry.optional !== true && key.lastIndexOf("node_modules/") === 0)
    .map(([key, entry]) => [key.slice("node_modules/".length), entry.version]);
  const root = { ...lock.packages[""], dependencies: {}, devDependencies: Object.fromEntries(dependencies) };
  return planOf({ ...lock, packages: { ...lock.packages, "": root } }, registry, (name) => name === "" || isTool(name));
}

/** Only the files of the Python interpreter, without the packages that Pyodide's own loader needs. */
export function pythonPlan(lock, registry) {
  return planOf(lock, registry, (name) => ["", "pyodide", "node_modules/pyodide"].includes(name));
}

function planOf(lock, registry, includes) {
  const wanted = (record = {}) => Object.entries(record).filter(([name]) => includes(name));
  const packages = wanted(lock.packages).map(([key, entry]) => {
    const name = entry.name ?? key.split("node_modules/").at(-1);
    const resolved = `${registry.replace(/\/$/, "")}/${name}/-/${name.split("/").at(-1)}-${entry.version}.tgz`;
    const lists = ["dependencies", "devDependencies", "optionalDependencies"]
      .filter((list) => entry[list] !== undefined)
      .map((list) => [list, Object.fromEntries(wanted(entry[list]))]);
    return [key, { ...(key === "" ? {} : { resolved }), ...entry, ...Object.fromEntries(lists) }];
  });
  const planned = { ...lock, packages: Object.fromEntries(packages) };
  const { name, version, dependencies, devDependencies, optionalDependencies } = planned.packages[""];
  return { manifest: { name, version, dependencies, devDependencies, optionalDependencies }, lock: planned };
}
