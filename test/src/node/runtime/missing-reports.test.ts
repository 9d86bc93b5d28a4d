/** Who gets a guest's report from one of the organizer's machines. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { hashOfText, STORED } from "../../../../protocol/model/index.ts";
import { resultRecordsOf, storedReport } from "../../../../src/node/runtime/index.ts";
import { MissingReports } from "../../../../src/node/runtime/missing-reports.ts";
import { resultWriteOf } from "../../../../src/node/runtime/stored-results.ts";
import { hall, idOf } from "../../host/takeover/hall.ts";

const id = hashOfText("submission");
const report = { attempt: 1, tests: [], compileLog: "line 1: oops" };

/** The laptop has the report in plain text, and knows the machines `host` and `other host` as hosts. */
async function room(t, secrecy) {
  const { start, organized } = await hall(t);
  const submission = { id, submitter: idOf("guest"), verdict: { at: 0, statement: { attempt: 1 } } };
  async function machineNamed(name) {
    const machine = await start(name);
    const participant = Object.assign(machine.participant, {
      contest: organized.contest,
      self: machine.id,
      now: 10_000,
      manifest: { ...machine.machine.manifest(), ...secrecy },
      details: new Map(),
      guests: { hosts: new Set([idOf("host"), idOf("other host")]) },
      live: { ledger: { submissions: new Map([[id, submission]]), maps: { guests: new Set([idOf("guest")]) } } },
    });
    const reports = new MissingReports(machine.machine, machine.host, machine.store);
    await reports.start();
    t.after(() => reports.stop());
    return { ...machine, participant, reports };
  }
  const laptop = await machineNamed("laptop");
  await laptop.store.write([resultWriteOf(laptop.participant, 0, { id, isGuests: true, report })]);
  return async (name, writes = []) => {
    const { dial, reports, store } = await machineNamed(name);
    await store.write(writes);
    await dial(laptop);
    await reports.obtain(id, assert.fail);
    return (await resultRecordsOf(store, id)).length === 0 ? null : (await storedReport(store, id, 1)).compileLog;
  };
}

test("missing reports: with open tests a host gets one, but no other node, and no host that has erased its author", async (t) => {
  const obtainedBy = await room(t, {});
  assert.deepEqual([await obtainedBy("host"), await obtainedBy("rival")], [report.compileLog, null]);
  assert.equal(await obtainedBy("other host", [{ key: STORED.body + id, value: new Uint8Array(0) }]), null);
});

test("missing reports: with secret sources, one in plain text goes only to the organizer's machines", async (t) => {
  const obtainedBy = await room(t, { evaluators: "organizers" });
  assert.deepEqual([await obtainedBy("partner"), await obtainedBy("host")], [report.compileLog, null]);
});
