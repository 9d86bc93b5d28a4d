/** An organizer publishes a contest in a directory, and a contestant joins it from the first page. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import path from "node:path";
import { test } from "node:test";
import { lineOf, run, type Running, start } from "../support/command.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { NO_BROWSER, startBrowser } from "./browser.ts";

const LONG_MS = 40_000;
const LOCAL = ["--json", "--sandbox", "fake", "--listen", "/ip4/127.0.0.1/tcp/0", "--nearby", "off"];

test("a directory's contest is listed, verified and joined with one click", { skip: NO_BROWSER }, async (t) => {
  const running: Running[] = [];
  t.after(async () => {
    for (const { process: child } of running) child.kill("SIGKILL");
    await Promise.all(running.map(async ({ ended }) => await ended));
  });
  const directory = await temporaryDirectory(t);
  const at = (name: string): string => path.join(directory, name);
  assert.equal((await run("contest", "new", at("spring"))).code, 0);
  const sage = start(["sage", "--contest", at("spring"), "--data-dir", at("sage"), ...LOCAL], {}, 300_000);
  running.push(sage);
  await lineOf(sage, "ready", LONG_MS);
  const added = await run("directory", "add", at("contests.json"), "--data-dir", at("sage"));
  assert.equal(added.code, 0, added.stderr);

  const server = createServer((_, response) => response.end(readFileSync(at("contests.json")))).listen(0, "127.0.0.1");
  t.after(() => void server.close());
  await once(server, "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/contests.json`;
  assert.match((await run("directory", "list", url)).stdout, /ICPC rules\n {2}dikast join dikast:/);

  const web = start(["web", "--directory-url", url, "--data-dir", at("ada"), ...LOCAL], {}, 300_000);
  running.push(web);
  const { address } = await lineOf(web, "page", LONG_MS);
  const browser = await startBrowser();
  t.after(async () => await browser.close());
  const page = await browser.newPage();
  page.setDefaultTimeout(LONG_MS);
  await page.addInitScript(`localStorage.setItem("dikast/name", '"Ada"')`);
  await page.goto(String(address));
  await page.getByRole("button", { name: "Join as Ada" }).click();
  await page.getByRole("button", { name: "Signed in as Ada" }).waitFor();
  await page.getByText("The problems will appear here when the contest starts.").waitFor();
});
