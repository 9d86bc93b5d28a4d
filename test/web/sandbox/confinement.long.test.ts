/** What a browser's worker cannot reach, and what the page does with its downloads. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { BROWSERS, openRemoteSandbox } from "./remote.ts";

/** It has the rights that a program would have if it got out of WebAssembly. It tries only the test's own server. */
const escaped = (origin) => `onmessage = async ({ ports: [port] }) => {
  const url = "${origin}/contest/page.js?escaped";
  const opened = (target) => new Promise((resolve, reject) => Object.assign(target, { onopen: resolve, onsuccess: resolve, onerror: reject }));
  const attempts = {
    compute: () => WebAssembly.compile(Uint8Array.of(0, 97, 115, 109, 1, 0, 0, 0)),
    fetch: () => fetch(url, { mode: "no-cors" }),
    importScripts: () => importScripts(url),
    import: () => import(url),
    socket: () => opened(new WebSocket(url.replace("http", "ws"))),
    database: () => opened(indexedDB.open("dikast-toolchains")),
    localStorage: () => localStorage.length,
    caches: async () => { if (!(await caches.has("page"))) throw new Error(); },
    eval: () => eval("1"),
  };
  const possible = [];
  for (const [name, attempt] of Object.entries(attempts)) try { await attempt(); possible.push(name); } catch {}
  port.postMessage({ possible, origin: self.origin });
};`;

const TASK = {
  language: "typescript",
  sources: [{ name: "main.ts", bytes: Buffer.from("console.log(6 * 7 as number)") }],
  stdin: new Uint8Array(),
  timeLimitMs: 1_000,
  memoryLimitMiB: 256,
  outputLimitMiB: 1,
};

for (const browser of BROWSERS) {
  test(`sandbox in ${browser.name}`, { skip: browser.skip }, async (t) => {
    const sandbox = await openRemoteSandbox(browser);
    t.after(() => sandbox.close());
    const { site } = sandbox;

    await t.test("a worker has no origin, no storage and no network", async () => {
      const found = await sandbox.call("confined", [escaped(sandbox.origin)]);
      assert.deepEqual(found, { possible: ["compute"], origin: "null" });
      assert.deepEqual(
        site.requests.filter((url) => url.includes("escaped")),
        [],
      );
    });

    await t.test("a changed file is refused and not kept", async () => {
      site.tamper = (url, content) => (url.endsWith(".bin") ? Buffer.from(content).fill(7, 100, 101) : content);
      await assert.rejects(sandbox.run(TASK), /incomplete or damaged/);
      assert.equal(await sandbox.call("isDownloaded", [["typescript"]]), false);
    });

    await t.test("a toolchain is downloaded once, and then works without the server", async () => {
      site.tamper = (_url, content) => content;
      await sandbox.call("download", [["typescript"]]);
      site.tamper = () => assert.fail("the server is off");
      await sandbox.call("reopen", []);
      assert.equal(Buffer.from((await sandbox.run(TASK)).stdout).toString(), "42\n");
    });
  });
}
