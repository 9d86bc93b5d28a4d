/** A real browser gets access through the URL and through the private file, and the token leaves the address bar. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { Client, FirstPage } from "../../../../src/servers/page/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { NO_BROWSER, startBrowser } from "../../../web/browser.ts";
import { rig } from "./rig.ts";

test("page: opened by its address, and by a file: the first page asks its node, nothing of the token stays", {
  skip: NO_BROWSER,
}, async (t) => {
  const backend = new FirstPage({
    version: "1",
    open: () => ({ contest: "d".repeat(64), sages: [], needsName: true }),
    earlier: () => [{ contest: "c".repeat(64), name: "Spring", organizes: false, displayName: null, lastUsedAt: null }],
  });
  const root = path.resolve(import.meta.dirname, "../../../..");
  const { server, token } = await rig(t, { backend, client: new Client(root) });
  const browser = await startBrowser();
  t.after(async () => await browser.close());
  const file = path.join(await temporaryDirectory(t), "page.html");
  await writeFile(file, `<!doctype html><meta http-equiv="refresh" content="0;url=${server.addressWithToken}">`);
  for (const address of [server.addressWithToken, pathToFileURL(file).href]) {
    const context = await browser.newContext();
    const page = await context.newPage();
    const faults: string[] = [];
    page.on("console", (message) => {
      // What a contest would answer has no answer yet.
      if (message.type() === "error" && !message.text().includes("409")) faults.push(message.text());
    });
    const asked = page.waitForResponse((response) => response.url().endsWith("/node/contests"));
    await page.goto(address).catch(() => undefined);
    assert.equal((await asked).status(), 200);
    await page.getByText("Spring").first().waitFor();
    assert.equal(page.url(), server.address);
    assert.ok(!(await page.content()).includes(token));
    assert.equal(await page.evaluate("document.cookie"), "");
    // Later the clean address is enough.
    const again = page.waitForResponse((response) => response.url().endsWith("/node/contests"));
    await page.goto(server.address);
    assert.equal((await again).status(), 200);
    assert.deepEqual(faults, []);
    await context.close();
  }
});
