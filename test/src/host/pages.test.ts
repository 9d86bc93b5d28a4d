import assert from "node:assert/strict";
import { mkdir } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { Activity } from "../../../src/api/handlers/activity.ts";
import { Pages } from "../../../src/host/pages.ts";
import { newAccess, saveAccess } from "../../../src/servers/page/index.ts";
import { ask } from "../../support/ask-page.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { freePort } from "../../support/ports.ts";

async function openPages(t) {
  const root = await temporaryDirectory(t);
  const settings = { web: 0 };
  const pages = await Pages.open({ options: { root, settings }, runs: [], opener: { closedAsUnused: new Set() } });
  t.after(async () => await pages.close());
  const runIn = (folder, ended = new Promise(() => {})) => ({
    directory: path.join(root, folder),
    plan: { settings },
    node: { contest: "a".repeat(64) },
    backend: { call: async () => ({ folder }), listen: () => () => {} },
    activity: new Activity(),
    ended,
  });
  return { pages, runIn };
}

test("pages: a deleted contest is restored to another folder: its address shows the restored one", async (t) => {
  const { pages, runIn } = await openPages(t);
  const address = await pages.show(runIn("deleted", Promise.resolve()));
  await pages.show(runIn("restored"));
  assert.deepEqual(await ask(address, "status", {}), { folder: "restored" });
});

test("pages: a contest had its own port up to 0.3.0: that address still answers", async (t) => {
  const { pages, runIn } = await openPages(t);
  const [run, old] = [runIn("earlier"), { ...newAccess(), port: await freePort() }];
  await mkdir(run.directory);
  await saveAccess(run.directory, old);
  await pages.show(run);
  assert.deepEqual(await ask(`http://127.0.0.1:${old.port}/?token=${old.token}`, "status", {}), { folder: "earlier" });
});
