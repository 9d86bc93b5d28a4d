/** A new sage is stopped at several points of its start. Its folder must not change after it is unlocked. */
import assert from "node:assert/strict";
import { existsSync, globSync, statSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { openHost } from "../../../bin/commands/hosting/index.ts";
import { planOf } from "../../../bin/commands/hosting/plans.ts";
import { settingsOf } from "../../../bin/support/options.ts";
import { storedEntries, storeEntry } from "../../../src/api/handlers/page-storage.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { contestFolder, until } from "./machine.ts";

Object.assign(process.env, { DIKAST_SANDBOX: "fake", DIKAST_LISTEN: "/ip4/127.0.0.1/tcp/0", DIKAST_RELAY: "never" });

async function startSage(t) {
  let host;
  t.after(async () => await host?.close());
  const directory = await temporaryDirectory(t);
  const contest = await contestFolder(path.join(directory, "contest"), "Round", "", { "roster.csv": "Name\nAl Lee\n" });
  const options = { dataDir: path.join(directory, "data"), json: true, open: false, contest, lead: 0 };
  const settings = { ...(await settingsOf(options)), web: "off", nearby: "off", keepAwake: "off" };
  host = await openHost(settings, options, true);
  return { host, run: await host.runForCommand(await planOf({ name: "sage", options, settings }, () => {})) };
}

/** `process` belongs to the host, which still runs. The last line of the log may be on its way to the open file. */
function filesIn(cwd) {
  return globSync("**/*", { cwd, exclude: ["process", "log"] })
    .flatMap((name) => {
      const stat = statSync(path.join(cwd, name), { throwIfNoEntry: false });
      return stat?.isFile() ? `${name} ${stat.mtimeMs}` : [];
    })
    .sort();
}

for (const file of ["roster.csv", "api.sock", "membership.json"])
  test(`stopped when ${file} appears: the contest is kept whole or not at all`, async (t) => {
    const { run } = await startSage(t);
    const has = (name) => existsSync(path.join(run.directory, name));
    while (!has(file) && !run.isEnding) await setImmediate();
    run.end("tested");
    await run.ended;
    const atEnd = filesIn(run.directory);
    await assert.rejects(run.ready, /stopped while it started/);
    await until("the start is over", async () => run.activity.idleMs > 0);
    assert.deepEqual(filesIn(run.directory), atEnd);
    const needed = ["key", "store", "contest.json", "membership.json", "roster.csv"];
    if (has("membership.json")) assert.deepEqual(needed.filter(has), needed);
    else assert.deepEqual(atEnd, []);
  });

test("stopped while drafts wait for the disk: they are all saved first, and a later one is refused", async (t) => {
  const { run } = await startSage(t);
  await run.ready;
  const store = async (key) => await storeEntry(run.directory, { key: `dikast/draft/${key}`, text: "x", at: 1 });
  const stored = Promise.all(Array.from({ length: 100 }, async (_, index) => await store(index)));
  run.end("tested");
  await run.ended;
  const atEnd = filesIn(run.directory);
  await stored;
  await assert.rejects(store("late"), /the contest has stopped/);
  assert.deepEqual(filesIn(run.directory), atEnd);
  assert.equal((await storedEntries(run.directory)).length, 100);
});

test("the process is stopping, and an open page asks for its contest: the contest is not started again", async (t) => {
  const { host, run } = await startSage(t);
  await run.ready;
  const started = t.mock.method(host, "run");
  host.end("tested");
  await assert.rejects(host.opener.open(host.opener.contests()[0], true), { name: "AbortError" });
  assert.equal(started.mock.callCount(), 0);
});
