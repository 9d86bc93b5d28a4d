/** The install script, with a stand-in for the download and a `uname` that names each system. */
import assert from "node:assert/strict";
import { execFile, execFileSync, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import path from "node:path";
import { test } from "node:test";
import { temporaryDirectory } from "../support/directories.ts";
import { NEEDS_LINKS } from "../support/links.ts";

const FILES = path.resolve(import.meta.dirname, "../../scripts/release/files");
const skip =
  (process.platform === "win32" && "the script is for macOS and Linux") ||
  NEEDS_LINKS.skip ||
  (spawnSync("sh", ["-c", "command -v curl || command -v wget"]).status !== 0 && "needs curl or wget");

async function machine(t, system, processor) {
  const directory = await temporaryDirectory(t);
  const home = path.join(directory, "Zoë & co");
  const script = (file, text) => {
    mkdirSync(path.dirname(path.join(directory, file)), { recursive: true });
    writeFileSync(path.join(directory, file), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  };
  script("bin/uname", `[ "$1" = -s ] && echo ${system} || echo ${processor}`);
  script("bin/sysctl", "exit 1");
  const served = new Map();
  const publish = (version, ...systems) => {
    const sums = systems.map((name) => {
      script("folder/dikast", `echo ${version} ${name}`);
      cpSync(path.join(FILES, "dikast.desktop"), path.join(directory, "folder", "dikast.desktop"));
      const [file, bytes] = [
        `dikast-${version}-${name}.tar.gz`,
        execFileSync("tar", ["-cz", "folder"], { cwd: directory }),
      ];
      served.set(file, bytes);
      return `${createHash("sha256").update(bytes).digest("hex")}  ${file}\n`;
    });
    served.set("SHA256SUMS", sums.join(""));
  };
  const server = createServer(({ url }, response) => response.end(served.get(url.slice(1)))).listen(0, "127.0.0.1");
  t.after(() => server.close());
  await once(server, "listening");
  const install = () =>
    new Promise((resolve) => {
      const env = { HOME: home, PATH: `${directory}/bin:${process.env.PATH}` };
      const url = `http://127.0.0.1:${server.address().port}/`;
      const shell = execFile("sh", ["-s", url], { env }, (error, _, stderr) =>
        resolve({ code: error?.code ?? 0, stderr }),
      );
      shell.stdin.end(readFileSync(path.join(FILES, "install.sh")));
    });
  const installed = () => execFileSync(path.join(home, ".local/bin/dikast"), { encoding: "utf8" }).trim();
  return { home, served, publish, install, installed };
}

for (const [system, processor, expected] of [
  ["Darwin", "arm64", "macos-arm64"],
  ["Darwin", "x86_64", "macos-x64"],
  ["Linux", "aarch64", "linux-arm64"],
])
  test(`install script: ${system} on ${processor}: installs ${expected}`, { skip }, async (t) => {
    const { publish, install, installed } = await machine(t, system, processor);
    publish("1.0.0", "linux-arm64", "linux-x64", "macos-arm64", "macos-x64");
    assert.equal((await install()).code, 0);
    assert.equal(installed(), `1.0.0 ${expected}`);
  });

test("install script: a changed download is refused and the old version stays; a good one replaces it", {
  skip,
}, async (t) => {
  const { home, served, publish, install, installed } = await machine(t, "Linux", "x86_64");
  publish("1.0.0", "linux-x64");
  await install();
  const entry = readFileSync(path.join(home, ".local/share/applications/dikast.desktop"), "utf8");
  assert.ok(entry.includes(`Exec="${home}/.local/lib/dikast/start-dikast"`), entry);

  publish("2.0.0", "linux-x64");
  served.set("dikast-2.0.0-linux-x64.tar.gz", served.get("dikast-1.0.0-linux-x64.tar.gz"));
  const refused = await install();
  assert.deepEqual([refused.code, installed()], [1, "1.0.0 linux-x64"]);
  assert.match(refused.stderr, /checksum/);

  publish("2.0.0", "linux-x64");
  await install();
  assert.deepEqual([installed(), readdirSync(path.join(home, ".local/lib"))], ["2.0.0 linux-x64", ["dikast"]]);
});

test("install script: no download for this system: says so", { skip }, async (t) => {
  const { home, publish, install } = await machine(t, "Darwin", "arm64");
  publish("1.0.0", "linux-x64");
  assert.match((await install()).stderr, /no download for macos-arm64/);
  assert.ok(!existsSync(path.join(home, ".local/bin/dikast")));
});
