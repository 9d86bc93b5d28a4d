/** What an official contest needs from the tools' routes. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { boardOf } from "../../../../protocol/contest/index.ts";
import { ContestLogBuilder } from "../../../support/contest-maker.ts";
import { basic, get, served } from "./rig.ts";

const madeContest = () => new ContestLogBuilder({ participants: 7, submissions: 1, perBlock: 1 });

test("tools: DOMjudge's client prints a source in a code page: it is readable, and a binary file is refused", async (t) => {
  const printed = [];
  const service = { ask: async (_name, { text }) => void printed.push(text) };
  const { server, tokenFor } = await served(t, madeContest(), "public", { service });
  const headers = basic(await tokenFor(["read", "submit"]));
  const print = async (bytes) => {
    const body = new URLSearchParams({ original_name: "a.py", file_contents: bytes.toString("base64") });
    return (await fetch(`${server.url}api/printing/team`, { method: "POST", headers, body })).status;
  };
  assert.equal(await print(Buffer.from("# Größe der Liste\n", "latin1")), 200);
  assert.equal(await print(Buffer.from([0x7f, 0x45, 0x4c, 0x46, 2, 1, 0, 0, 0, 0])), 400);
  assert.deepEqual(printed, ["# Größe der Liste\n"]);
});

test("rest: seconds and an adjustment decide a rank: the scoreboard has both", async (t) => {
  const maker = madeContest();
  const board = boardOf(maker.audit.ledger.standings, null);
  const adjustment = { pointsMicros: 0, penaltyMinutes: -20, reason: "the judge's mistake" };
  const rows = [{ ...board.rows[0], penaltySeconds: 61, adjustment }];
  const service = { ask: async () => ({ status: {}, board: { ...board, rows } }) };
  const { server, tokenFor } = await served(t, maker, "public", { service });
  const { body } = await get(server, "rest/board", basic(await tokenFor(["read"])));
  assert.equal(body.rows[0].penalty_seconds, 61);
  assert.deepEqual(body.rows[0].adjustment, { points: 0, penalty_time: -20, reason: "the judge's mistake" });
});

test("rest: work has arrived after finalizing: the scoreboard's notes say so", async (t) => {
  const maker = madeContest();
  const status = { final: true, asOf: 1 };
  const service = { ask: async () => ({ status, board: boardOf(maker.audit.ledger.standings, null) }) };
  const { server, tokenFor } = await served(t, maker, "public", { service });
  const headers = basic(await tokenFor(["read"]));
  const notes = async () => (await get(server, "rest/board", headers)).body.notes;
  assert.equal(await notes(), undefined);
  status.hasLateFacts = true;
  assert.deepEqual(await notes(), ["work has arrived that the final results do not include"]);
});
