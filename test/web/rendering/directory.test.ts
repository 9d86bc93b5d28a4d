/** An organizer publishes a contest in a directory, and a contestant joins it from the first page. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { test } from "node:test";
import { openWorld } from "../../support/world/index.ts";
import { openWindow } from "./window.ts";
import { run } from "../../support/command.ts";

const prepare = ({ localStorage }) => localStorage.setItem("dikast/name", '"Ada"');

test("a directory's contest is listed, verified and joined with one click", async (t) => {
  const world = await openWorld(t);
  const [sage, ada, file] = [world.machine("sage"), world.machine("ada"), world.at("contests.json")];
  assert.equal((await run("contest", "new", world.at("spring"))).code, 0);
  await sage.start(["sage", "--contest", world.at("spring")]);
  await sage.ok("directory", "add", file);

  await once(createServer((_, response) => response.end(readFileSync(file))).listen(8080, "127.0.0.1"), "listening");
  const url = "http://127.0.0.1:8080/contests.json";
  assert.match((await run("directory", "list", url)).stdout, /ICPC rules\n {2}dikast join dikast:/);

  const { address } = await ada.start(["web", "--directory-url", url], "page");
  await using home = await openWindow(address, { prepare });
  await home.press("Join as Ada");
  await using page = await home.follow();
  await page.find('button[aria-label="Signed in as Ada"]');
  await page.find("main", "The problems will appear here when the contest starts.");
});
