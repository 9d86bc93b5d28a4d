import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { Activity } from "../../../src/api/handlers/activity.ts";
import { Pages } from "../../../src/host/pages.ts";
import { ask } from "../../support/ask-page.ts";
import { temporaryDirectory } from "../../support/directories.ts";

test("pages: a deleted contest is restored to another folder: its address shows the restored one", async (t) => {
  const root = await temporaryDirectory(t);
  const settings = { web: 0 };
  const pages = await Pages.open({ options: { root, settings }, runs: [], opener: { closedAsUnused: new Set() } });
  t.after(async () => await pages.close());
  const runIn = (folder, ended) => ({
    directory: path.join(root, folder),
    plan: { settings },
    node: { contest: "a".repeat(64) },
    backend: { call: async () => ({ folder }), listen: () => () => {} },
    activity: new Activity(),
    ended,
  });
  const address = await pages.show(runIn("deleted", Promise.resolve()));
  await pages.show(runIn("restored", new Promise(() => {})));
  assert.deepEqual(await ask(address, "status", {}), { folder: "restored" });
});
