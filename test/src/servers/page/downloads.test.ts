/** Files that the node has written, to be saved by the page's browser. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { temporaryDirectory } from "../../../support/directories.ts";
import { rig } from "./rig.ts";

test("page: a download: saved under its name, never shown, and for the page alone", async (t) => {
  const directory = await temporaryDirectory(t);
  writeFileSync(path.join(directory, "cup.html"), "<script>alert(1)</script>");
  writeFileSync(path.join(directory, "empty.csv"), "");
  const page = await rig(t, {
    backend: {
      call: async () => undefined,
      listen: () => () => undefined,
      file: async () => undefined,
      download: async (file) => (/^\w+\.\w+$/.test(file) ? path.join(directory, file) : undefined),
    },
  });
  const { status, headers, body } = await page.send("GET", "/downloads/cup.html");
  assert.deepEqual([status, body], [200, "<script>alert(1)</script>"]);
  assert.equal(headers["content-disposition"], 'attachment; filename="cup.html"');
  assert.equal(headers["content-type"], "application/octet-stream");
  assert.match(String(headers["content-security-policy"]), /sandbox/);
  const head = await page.send("HEAD", "/downloads/cup.html");
  assert.deepEqual([head.headers["content-length"], head.body], ["25", ""]);
  assert.deepEqual((await page.send("GET", "/downloads/empty.csv")).body, "");
  for (const place of ["/downloads/other.csv", "/downloads/..%2Fkey", "/downloads/"])
    assert.equal((await page.send("GET", place)).status, 404, place);
  assert.equal((await page.send("GET", "/downloads/cup.html", { cookie: undefined })).status, 401);
  assert.equal((await page.send("GET", "/downloads/cup.html", { "sec-fetch-site": "cross-site" })).status, 403);
});

test("page: a node that writes no files has nothing to download", async (t) => {
  assert.equal((await (await rig(t)).send("GET", "/downloads/cup.html")).status, 404);
});
