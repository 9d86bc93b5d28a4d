/** What the organizer does in a crowd: nothing is worked out twice, and what takes long says how far it is. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { lineFor } from "../../../bin/commands/contest/finalize.ts";
import { codec, committed, STORED } from "../../../protocol/model/index.ts";
import { comparisonOf } from "../../../src/api/handlers/result-check.ts";
import { exportArchive, exportSubmissions } from "../../../src/archive/index.ts";
import { logOf } from "../../../sessions/index.ts";
import { GRADES_FILE } from "../../../src/classroom/store/index.ts";
import { SummaryKeeper } from "../../../src/host/summary.ts";
import { scheduleIn } from "../../../src/node/config/index.ts";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";

const [ANN, BOB] = ["ann", "bob"].map(guestNamed);

async function solvedByAnn(t) {
  const laptop = await memoryNode(t, "name: Open\nregistration: open\nevaluators: organizers\n");
  await laptop.start({ Ann: ANN, Bob: BOB });
  await laptop.judged(await (await laptop.browserOf(ANN)).submit("// @FAKE@ sum"));
  await laptop.pass(1_000);
  return laptop;
}

async function freezeAndSolve({ call, pass, judged, browserOf }) {
  await call("order", { wish: { type: "freeze" } });
  await pass(1_000);
  await judged(await (await browserOf(BOB)).submit("// @FAKE@ sum"));
}

test("long work: a command among many guests: the schedule is saved at once, and the grades later", async (t) => {
  const { call, dataDirectory, node, pass, service, settle, until } = await solvedByAnn(t);
  Object.defineProperty(node.state.live.ledger.maps.guests, "size", { value: 600 });
  const keeper = new SummaryKeeper(node, service);
  await settle(keeper.save());
  const savedEnds = () => [scheduleIn(dataDirectory).endsAt, GRADES_FILE.read(dataDirectory).grades.endsAt];
  const [endsAt] = savedEnds();

  await call("order", { wish: { type: "extend", byMs: 60_000 } });
  await pass(2_000);
  assert.deepEqual(savedEnds(), [endsAt + 60_000, endsAt]);
  await until("the grades follow", () => savedEnds()[1] === endsAt + 60_000, 500);
  await settle(keeper.close());
});

test("long work: the zip of submissions does not read the log again, and has the same bytes as if it did", async (t) => {
  const laptop = await solvedByAnn(t);
  const { call, dataDirectory, node, settle } = laptop;
  await call("roster-edit", { teams: [ANN.id], organization: "Academy" });
  await freezeAndSolve(laptop);

  const reads = t.mock.method(node.archived.store, "read").mock;
  const { file, missing } = await call("download", { what: "submissions" });
  assert.deepEqual([missing, reads.calls.filter(({ arguments: [{ from }] }) => from === STORED.log)], [[], []]);

  const audited = path.join(dataDirectory, "audited.zip");
  await settle(exportSubmissions(node.archived, audited));
  const zip = await readFile(path.join(dataDirectory, "downloads", file));
  assert.deepEqual(zip, await readFile(audited));
  assert.match(zip.toString("latin1"), /Bob-\w+\/0000m-AC-/i);
});

test("long work: an archive from the node's own ledger equals an audited one, and a damaged disk is still refused", async (t) => {
  const laptop = await solvedByAnn(t);
  const { call, dataDirectory, node, settle } = laptop;
  await freezeAndSolve(laptop);
  await laptop.pass(1_000);
  const { store } = node.archived;
  async function archive(name, known) {
    const [file, ages] = [path.join(dataDirectory, name), []];
    const source = { ...node.archived, knownLog: () => known, onAge: (age) => ages.push(age) };
    await exportArchive(source, file, { sources: true, bundles: true });
    return { bytes: await readFile(file), age: ages[0] };
  }

  // The clock is paused, so no block is added. Only the age shows which ledger was used.
  const { ledger, head } = logOf(node.state);
  const known = await archive("known", { head, ledger: { ...ledger, blockAt: ledger.blockAt + 1 } });
  const audited = await archive("audited", null);
  assert.deepEqual([known.bytes, known.age.asOf], [audited.bytes, audited.age.asOf + 1]);

  const [{ key, value }] = await store.read({ from: STORED.log, to: `${STORED.log}~`, countMax: 1 });
  const group = structuredClone(codec.decode(committed, value, value.length));
  group.acks[0].signature[5] ^= 1;
  await settle(store.write([{ key, value: codec.encode(committed, group) }]));
  await assert.rejects(call("download", { what: "archive" }), /invalid at block \d+: an acknowledgement/);
});

test("long work: while the final results are checked, the command and the page hear how far that is", async (t) => {
  const { call, node, pass, service, settle } = await solvedByAnn(t);
  await call("order", { wish: { type: "end" }, force: true });
  await pass(7_000);
  await call("order", { wish: { type: "finalize" }, force: true });
  assert.equal(lineFor(await call("confirmations")), undefined);

  // The check is made again for a scoreboard that it has not seen.
  const { ledger } = node.state.live;
  ledger.standings.shown = undefined;
  const comparison = comparisonOf(ledger);
  const progress = await service.call("confirmations", {}, {}, "socket");
  assert.equal(lineFor(progress), "[----------] checking the final results: 0 of 2 teams");
  await settle(comparison);
});

test("closing page: it reads totals and winners, and no winner during the freeze", async (t) => {
  const laptop = await solvedByAnn(t);
  const guest = await laptop.browserOf(BOB);
  async function closing() {
    const { part } = await guest.call("board-part", { from: 0, count: 0, withClosing: true });
    const { teams, submissions, solved, winners } = part.closing;
    return [teams, submissions, solved, winners.map(({ displayName }) => displayName)];
  }
  assert.deepEqual(await closing(), [2, 1, 1, ["Ann"]]);
  await freezeAndSolve(laptop);
  assert.deepEqual(await closing(), [2, 2, 1, []]);
});
