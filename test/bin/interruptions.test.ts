/** The real command line and API, in front of a simulated sage that is slow, still judging or without its judge. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { peersOf } from "../../sessions/index.ts";
import { claimOf } from "../../sim/index.ts";
import { serveApi } from "../../src/servers/socket/index.ts";
import { begin } from "../sim/forks/script.ts";
import { lie, range, verdictOf, wait } from "../sim/rules/liars.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { dikast } from "../support/in-process.ts";
import { answerReads, serviceNode } from "../support/service-node.ts";

const SMALL = { participants: 4, clusterSize: 4, durationMs: 40_000 };

/** Each request takes `seconds` of simulated time. */
async function sageOf(t, s, seconds = 1) {
  const dataDirectory = await temporaryDirectory(t);
  const node = serviceNode({
    state: s.state(),
    command(body, reply) {
      const replies = s.command(0, body);
      wait(s, seconds);
      for (const each of replies) reply(each, each === replies.at(-1));
      return () => undefined;
    },
  });
  const server = await serveApi({ node, dataDirectory, version: "1", onStop: () => undefined });
  answerReads(server.service, node);
  t.after(async () => await server.close());
  return { api: server.service, run: async (...args) => await dikast([...args, "--data-dir", dataDirectory]) };
}

test("finalize: the only judge has stopped: a person has to decide, but a script finishes with a warning", async (t) => {
  const machines = { 0: { slots: 0, speed: 1 } };
  const s = begin({ ...SMALL, machines, jurors: 1, invitesJudges: true, lateJoiners: { 5: 1 } });
  s.submit(1);
  wait(s, 12);
  s.world.crash(5);
  s.submit(2);
  s.until(95);
  const { api, run } = await sageOf(t, s);
  const wish = { type: "finalize", skipConfirmations: false };
  await assert.rejects(api.ask("order", { wish }), { code: "DIKAST_UNCONFIRMED" });
  const { exitCode, stderr, json } = await run("contest", "finalize", "--json");
  assert.deepEqual([exitCode, json[0].type], [0, "ordered"]);
  for (const text of [stderr, json[0].warning]) assert.match(text, /1 of 2 verdicts could not be confirmed/);
});

test("rejudge: a submission is still running on the replaced tests: it is rejudged too", async (t) => {
  const s = begin(SMALL);
  const { api } = await sageOf(t, s, 4);
  lie(s, range(0, 4), (request) => claimOf(request, request.revision === 0 ? "AC" : "TLE", ""));
  const id = s.submit(1);
  s.world.runWhile(() => s.ledger().submissions.get(id)?.phase !== "assigned", 60e6, 1000);
  const bundle = "a".repeat(64);
  const wish = { type: "replace", problem: "p0", sealedBundle: bundle, package: null, key: bundle, reason: "" };
  s.command(0, { type: "order", wish });
  s.world.runWhile(() => s.ledger().administration.revisions.size === 0, 60e6, 1000);
  assert.equal(verdictOf(s, id, 0), undefined);
  setImmediate(() => wait(s, 4));
  const selection = { submission: null, problem: "p0", language: null, verdict: null };
  const ordered = await api.ask("order", { wish: { type: "rejudge", selection, reason: "" } });
  s.order({ type: "rejudge-apply", rejudging: ordered.id });
  assert.equal(verdictOf(s, id), "TLE");
});

test("finalize: a slow submission has missed a rejudging: a person has to decide, but for a script it is rejudged", async (t) => {
  const s = begin(SMALL);
  lie(s, range(0, 4), (request) => claimOf(request, request.revision === 0 ? "AC" : "TLE", ""));
  s.submit(2);
  const id = s.submit(1, "AC", 5000);
  wait(s, 2);
  const bundle = "a".repeat(64);
  s.order({ type: "replace", problem: "p0", sealedBundle: bundle, package: null, key: bundle, reason: "" });
  const selection = { submission: null, problem: "p0", language: null, verdict: null };
  const rejudging = s.order({ type: "rejudge", selection, reason: "" });
  s.until(60);
  s.order({ type: "rejudge-apply", rejudging });
  const { api, run } = await sageOf(t, s, 12);
  const wish = { type: "finalize", skipConfirmations: false };
  await assert.rejects(api.ask("order", { wish }), { code: "DIKAST_UNCONFIRMED" });
  const { exitCode, json } = await run("contest", "finalize", "--json");
  assert.deepEqual([exitCode, json[0].type, verdictOf(s, id)], [0, "ordered", "TLE"]);
});

test("contest end: the host takes longer than the five seconds: the contest ends all the same", async (t) => {
  const s = begin({ ...SMALL, durationMs: 600_000 });
  const { run } = await sageOf(t, s, 6);
  t.mock.timers.enable({ apis: ["Date"], now: s.state().now });
  assert.equal((await run("contest", "end")).stdout, "the contest ends in five seconds\n");
  assert.ok(s.end() < 40);
});

test("peers: a standby has its own name, and a sage's role", () => {
  const s = begin({ ...SMALL, sages: 2, appointed: { 1: "standby" } });
  const names = peersOf(s.state(2)).flatMap(({ role, displayName }) => (role === "sage" ? [displayName] : []));
  assert.deepEqual(names.toSorted(), ["sage", "standby"]);
});
