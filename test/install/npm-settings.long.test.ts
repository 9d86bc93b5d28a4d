/** Every supported kind of npm, with tiny packages from a registry on loopback or a local repository. */
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { once } from "node:events";
import path from "node:path";
import { test } from "node:test";
import { installPlan } from "../../bin/launch/checkout/install-plan.mjs";
import { npmPackage } from "../../scripts/release/system-folder.ts";
import { ROOT, tool } from "../../scripts/release/tools.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { startWith, succeeds } from "../deployment/machines.ts";
import { NPM_SETTINGS } from "./npm-settings.ts";

const version = "1.0.0";
/** Each is both a manifest and an entry of the lock. */
const PACKAGES = {
  binary: { version, optional: true, os: [process.platform], cpu: [process.arch] },
  bundler: { version, dev: true, hasInstallScript: true, scripts: { install: "exit 1" } },
  library: { version, engines: { node: ">=999" }, optionalDependencies: { binary: version } },
};
const START = `const { npm } = require(${JSON.stringify(path.join(ROOT, "bin/launch/runtime.cjs"))});
npm(["config", "get", "registry"], ".", (text) => require("fs").appendFileSync("registry.txt", text))
  .then(() => npm(["ci", "--ignore-scripts"], "."))
  .then((ok) => ok && npm(["install", "--no-save", "binary@1.0.0"], "node"))
  .then((ok) => process.exit(ok ? 0 : 1));`;

const npmCommand = async (npm) => [process.execPath, path.join(await npmPackage(`npm@${npm}`), "bin", "npm-cli.js")];

function write(folder, files) {
  mkdirSync(folder, { recursive: true });
  for (const [name, value] of Object.entries(files))
    writeFileSync(path.join(folder, name), typeof value === "string" ? value : JSON.stringify(value));
}

async function startRegistry(t, folder) {
  const files = new Map();
  const server = createServer(({ url }, response) =>
    response.writeHead(files.has(url) ? 200 : 404).end(files.get(url)),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close());
  const origin = `http://127.0.0.1:${server.address().port}`;
  for (const [name, manifest] of Object.entries(PACKAGES)) {
    write(path.join(folder, "package"), { "package.json": { name, ...manifest } });
    await tool("tar", ["-czf", "package.tgz", "package"], { cwd: folder });
    const file = `/${name}/-/${name}-${version}.tgz`;
    const versions = { [version]: { name, ...manifest, dist: { tarball: origin + file } } };
    files.set(file, readFileSync(path.join(folder, "package.tgz"))).set(`/${name}`, JSON.stringify({ name, versions }));
  }
  return `${origin}/`;
}

for (const npm of ["8.6.0", "10.8.2", "11.19.1", "12.2.3"]) {
  test(`launcher: npm ${npm} with unusual settings: everything is installed from the user's registry`, async (t) => {
    const home = await temporaryDirectory(t);
    const registry = await startRegistry(t, home);
    const packages = Object.fromEntries([
      ["", { name: "clone", version, dependencies: { library: version }, devDependencies: { bundler: version } }],
      ...Object.entries(PACKAGES).map(([name, entry]) => [`node_modules/${name}`, entry]),
    ]);
    const { manifest, lock } = installPlan({ lockfileVersion: 3, packages }, registry, false);
    const clone = path.join(home, "clone");
    const scripts = { start: "node start.cjs" };
    write(clone, { "package.json": { ...manifest, scripts }, "package-lock.json": lock, "start.cjs": START });
    write(path.join(clone, "node"), { "package.json": { private: true } });
    write(home, { ".npmrc": [`registry=${registry}`, ...NPM_SETTINGS].join("\n") });

    const PATH = path.dirname(process.execPath) + path.delimiter + process.env.PATH;
    const command = [...(await npmCommand(npm)), "--prefix", clone, "start"];
    await succeeds(startWith(home, command, { HOME: home, PATH, NODE_ENV: "production" }));
    const installed = (folder) =>
      Object.keys(JSON.parse(readFileSync(path.join(clone, folder, "node_modules/.package-lock.json"))).packages);
    assert.equal(readFileSync(path.join(clone, "registry.txt"), "utf8").trim(), registry);
    assert.deepEqual(installed("."), Object.keys(packages).slice(1));
    assert.deepEqual(installed("node"), ["node_modules/binary"]);
  });

  test(`installation guide: npm ${npm} accepts the command for a Git URL`, async (t) => {
    const home = await temporaryDirectory(t);
    const cwd = path.join(home, "repository");
    write(cwd, { "package.json": { name: "tiny", version } });
    for (const step of ["init -b package", "add .", "-c user.name=test -c user.email=test@localhost commit -m built"])
      await tool("git", step.split(" "), { cwd });
    const guide = readFileSync(path.join(ROOT, "docs/guides/installation.md"), "utf8");
    const args = /^npm (install .*git\+URL#package)$/m.exec(guide)[1].split(" ");
    const command = [...(await npmCommand(npm)), ...args.map((arg) => arg.replace("URL", `file://${cwd}`))];
    await succeeds(
      startWith(home, [...command, "--prefix", home, "--offline", "--no-update-notifier"], {
        HOME: home,
        PATH: process.env.PATH,
      }),
    );
    assert.match(readFileSync(path.join(home, "lib/node_modules/tiny/package.json"), "utf8"), /"tiny"/);
  });
}
