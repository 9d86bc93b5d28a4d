/** The first starts of today's dikast on the data directories of releases, killed at random moments. */
import assert from "node:assert/strict";
import { cpSync, existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import * as fc from "fast-check";
import { contestsIn, scheduleIn } from "../../../src/node/config/index.ts";
import { sized } from "../../support/forms.ts";
import { RELEASED_COMMITS, releasedSample } from "../../support/released.ts";
import { command, Machine, until } from "./machine.ts";

const SEED = Number(process.env["SEED"] ?? 1);
const DIRECTORIES = sized(["ada", "secret/sage"], ["sage", "ada", "secret/sage", "secret/ada"]);
/** The stored contest is opened and summarized within this time after the process has locked its folder. */
const MIGRATION_MS = 300;

/** The first three have one contest in each directory, and so are migrated. */
const COMMITS = sized(RELEASED_COMMITS.slice(2, 3), RELEASED_COMMITS);

const rowsOf = ({ rows }) => rows.map(({ displayName, rank, solved, penalty }) => [displayName, rank, solved, penalty]);

async function contentOf(machine) {
  const [{ board }] = await command(machine, "board");
  const own = (await command(machine, "submissions")).map(({ submission }) => submission);
  const submissions = own.map(({ submission, verdict, receivedAt }) => [submission, verdict, receivedAt]);
  return { key: readFileSync(path.join(machine.root, "key")), rows: rowsOf(board), submissions };
}

for (const [index, commit] of COMMITS.entries()) {
  test(`${commit}: killed during the first starts (seed ${SEED}): nothing is lost`, async (t) => {
    using sample = releasedSample(commit);
    const waits = fc.sample(fc.nat(MIGRATION_MS), { seed: SEED + index, numRuns: DIRECTORIES.length, unbiased: true });
    for (const name of DIRECTORIES.filter((each) => existsSync(path.join(sample.directory, each)))) {
      const machine = new Machine(path.join(sample.directory, name));
      const untouched = new Machine(`${machine.root}-untouched`);
      cpSync(machine.root, untouched.root, { recursive: true });
      try {
        await machine.start(["web"], "page");
        await until("it is opened", async () => contestsIn(machine.root)[0].isRunning || scheduleIn(machine.root));
        await delay(waits.pop());
        await machine.kill();
        t.diagnostic(`${name}: killed ${scheduleIn(machine.root) === undefined ? "before" : "after"} the summary`);
        await machine.start(["web"], "page");
        await until("it is listed", async () => (await machine.ask(null, "contests")).earlier[0].stage);
      } finally {
        await machine.kill();
      }
      const content = await contentOf(machine);
      assert.deepEqual(content, await contentOf(untouched), name);
      const released = JSON.parse(readFileSync(path.join(machine.root, "..", "board.json"), "utf8"));
      if (!name.startsWith("secret/")) assert.deepEqual(content.rows, rowsOf(released.board), name);
    }
  });
}
