import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import path from "node:path";
import { test } from "node:test";
import { nodeFolder, officialNode } from "../../scripts/release/node.ts";
import { tool } from "../../scripts/release/tools.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { writeTree } from "../support/trees.ts";

test("a release's Node: an archive or a program is used only with its pinned hashes", async (t) => {
  const cwd = await temporaryDirectory(t);
  process.env.XDG_CACHE_HOME = cwd;
  await writeTree(cwd, { "node-v1/bin/node": "program", "node.exe": "program" });
  await tool("tar", ["-czf", "node.tar.gz", "node-v1"], { cwd });
  const server = createServer(({ url }, response) => response.end(readFileSync(cwd + url)));
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close());
  const other = hash("sha256", "other");
  for (const [file, binary] of Object.entries({ "node.tar.gz": "node", "node.exe": "node.exe" })) {
    const bytes = readFileSync(path.join(cwd, file));
    const url = `http://127.0.0.1:${server.address().port}/${file}`;
    const build = { url, sha256: hash("sha256", bytes), bytes: bytes.length, binarySha256: hash("sha256", "program") };
    assert.equal(readFileSync(path.join(await officialNode(build), "bin", binary), "utf8"), "program");
    await assert.rejects(officialNode({ ...build, sha256: other }), /not the package/);
    await assert.rejects(officialNode({ ...build, binarySha256: other }), /pinned hash/);
  }
  await assert.rejects(nodeFolder("darwin-x64", "npm"), /only at nodejs.org/);
});
