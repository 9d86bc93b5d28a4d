/** The downloads that a host offers to its guests. */
import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { serveGuests } from "../../../../src/servers/guests/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";

test("guests' downloads: only a release's files are served, also if they are added later", async (t) => {
  const directory = await temporaryDirectory(t);
  const downloads = path.join(directory, "downloads");
  const client = { files: async () => ({ directory, script: "main.js", imports: [], styles: [], files: [] }) };
  const server = await serveGuests({ address: "127.0.0.1", port: 0, client, downloads });
  t.after(() => server.close());
  const get = (name) => fetch(`http://127.0.0.1:${server.port}/install/${name}`);
  assert.deepEqual(await (await get("files.json")).json(), { files: [] });

  mkdirSync(downloads);
  const names = ["SHA256SUMS", "dikast-1.0.0-macos-arm64.tar.gz", "dikast-1.0.0-windows-x64-setup.exe", "install.sh"];
  for (const name of [...names, "solutions.zip", "../install.sh"]) writeFileSync(path.join(downloads, name), name);
  const { files } = await (await get("files.json")).json();
  assert.deepEqual(
    files,
    names.map((name) => ({ name, sizeBytes: name.length })),
  );
  for (const name of names) assert.equal(await (await get(name)).text(), name);
  for (const name of ["solutions.zip", "..%2Finstall.sh"]) assert.equal((await get(name)).status, 404, name);
});
