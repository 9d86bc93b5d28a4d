/** The endpoints for Prometheus and for supervisors. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import type { Notice } from "../../../../sessions/index.ts";
import { needsPeers } from "../../../../src/servers/integrations/conditions.ts";
import { NodeBackend } from "../../../../src/servers/integrations/index.ts";
import { WaitingWork } from "../../../../src/servers/integrations/metrics/waiting-work.ts";
import { eventful } from "../../../support/eventful-contest.ts";
import { QUIET_STATUS } from "../../../support/made-backend.ts";
import { MONITORING, skipWithoutPrometheus } from "../../../support/prometheus.ts";
import { served } from "./rig.ts";

async function figuresAt(url: string): Promise<ReadonlyMap<string, number>> {
  const response = await fetch(`${url}metrics`);
  assert.equal(response.status, 200);
  assert.match(response.headers.get("content-type") ?? "", /^text\/plain; version=0\.0\.4/);
  const lines = (await response.text()).split("\n").filter((line) => line !== "" && !line.startsWith("#"));
  return new Map(lines.map((line) => [line.slice(0, line.lastIndexOf(" ")), Number(line.split(" ").at(-1))]));
}

test("metrics: figures of the moment, and what happened since the start", async (t) => {
  const maker = eventful("icpc");
  const { server, backend } = await served(t, maker, "admin");
  const [first] = maker.audit.ledger.submissions.values();
  assert.ok(first?.verdict);
  const { id: submission } = first;
  const tell = async (notice: Partial<Notice>): Promise<void> =>
    await backend.happen(() => undefined, notice as Notice);
  // Without a series at 0, Prometheus's `increase` would miss the first burst.
  const initial = await figuresAt(server.url);
  for (const series of [
    'dikast_evaluations_total{outcome="abstained"}',
    'dikast_elections_total{of="contest",outcome="timeout"}',
    'dikast_elections_total{of="contest",outcome="leader-silent"}',
    'dikast_verdict_seconds_count{stage="whole"}',
  ])
    assert.equal(initial.get(series), 0, series);
  await tell({ type: "leader-elected", scope: "central" });
  await tell({ type: "re-election", scope: 3, reason: "leader-silent" });
  await tell({ type: "evaluation-started", submission, attempt: 1 });
  await tell({ type: "evaluation-finished", submission, attempt: 1, verdict: "abstained" });
  await tell({ type: "verdict-settled", submission, attempt: 1 });
  const figures = await figuresAt(server.url);
  const { receipts, judged } = maker.audit.ledger;
  const expected = {
    dikast_receipts_total: receipts,
    dikast_verdicts_total: judged,
    dikast_contest_running: 1,
    dikast_clock_offset_seconds: -1.5,
    'dikast_peers{state="connected"}': 2,
    'dikast_evaluations{state="running"}': 1,
    'dikast_leader_known{of="cluster"}': 1,
    'dikast_messages_total{outcome="accepted"}': 7,
    'dikast_elections_total{of="contest",outcome="elected"}': 1,
    'dikast_elections_total{of="cluster",outcome="leader-silent"}': 1,
    'dikast_evaluations_total{outcome="abstained"}': 1,
    'dikast_verdict_seconds_count{stage="evaluate"}': 1,
    'dikast_verdict_seconds_sum{stage="whole"}': (first.verdict.at - first.at) / 1000,
  };
  const found = Object.fromEntries(Object.keys(expected).map((name) => [name, figures.get(name)]));
  assert.deepEqual(found, expected);
  assert.ok((figures.get("nodejs_eventloop_lag_seconds") ?? -1) >= 0);
  // Read twice, counters have not grown; what is not known is absent.
  backend.changed = {
    status: { ...QUIET_STATUS, endsAt: null, cluster: null, judged, pending: 0 },
    diskFreeBytes: null,
  };
  const again = await figuresAt(server.url);
  assert.equal(again.get("dikast_receipts_total"), receipts);
  for (const name of [
    "dikast_disk_free_bytes",
    "dikast_contest_end_timestamp_seconds",
    'dikast_leader_known{of="cluster"}',
  ])
    assert.equal(again.has(name), false, name);
});

test("health: 503 and a sentence while a node cannot do its part", async (t) => {
  const { server, backend } = await served(t, eventful("icpc"), "public");
  const ask = async (): Promise<readonly unknown[]> => {
    const response = await fetch(`${server.url}health`);
    const { status, faults } = (await response.json()) as Readonly<Record<string, unknown>>;
    return [response.status, status, faults];
  };
  assert.deepEqual(await ask(), [200, "ok", []]);
  backend.changed = { status: { ...QUIET_STATUS, central: null }, diskWarning: "the disk of /home/ada is full" };
  const faults = ["this node knows of no central leader", "disk space is low"];
  assert.deepEqual(await ask(), [503, "degraded", faults]);
});

test("health: being alone is a fault only if the contest needs others", async (t) => {
  const { server, backend } = await served(t, eventful("icpc"), "public");
  for (const needsPeers of [true, false]) {
    backend.changed = { peers: { connected: 0, known: 0 }, needsPeers };
    assert.equal((await fetch(`${server.url}health`)).status, needsPeers ? 503 : 200);
    assert.equal((await figuresAt(server.url)).get("dikast_peers_needed"), Number(needsPeers));
  }
});

test("health: a sage needs peers for its council, for judging, and for contestants who have nodes", () => {
  const { ledger } = eventful("icpc").audit;
  const [sage] = ledger.administration.seats.holders();
  const [contestant] = ledger.maps.members.keys();
  const basis = { ...ledger.basis, manifest: { ...ledger.basis.manifest, protocol: 5, fallback: true } };
  const classroom = { ...ledger, basis, council: [sage], maps: { ...ledger.maps, members: new Map() } };
  assert.equal(needsPeers(classroom, sage, 1), false);
  assert.equal(needsPeers(classroom, sage, 0), true);
  assert.equal(needsPeers({ ...classroom, council: [contestant] }, contestant, 1), true);
  assert.equal(needsPeers({ ...classroom, council: [sage, contestant] }, sage, 1), true);
  assert.equal(needsPeers({ ...classroom, maps: ledger.maps }, sage, 1), true);
});

test("probes: a contest's trouble fails neither, and a node that is not ready is still live", async (t) => {
  const { server, backend } = await served(t, eventful("icpc"), "public");
  const statuses = () =>
    Promise.all(["livez", "readyz", "health"].map(async (route) => (await fetch(server.url + route)).status));
  backend.changed = { status: { ...QUIET_STATUS, central: null }, peers: { connected: 0, known: 3 } };
  assert.deepEqual(await statuses(), [200, 200, 503]);
  backend.whyNotReady = async () => "this node is stopping";
  assert.deepEqual(await statuses(), [200, 503, 503]);
  assert.equal((await (await fetch(`${server.url}readyz`)).json()).reason, "this node is stopping");
});

test("probes: a node that was ready is removed, or begins to stop: it is no longer ready", async (t) => {
  const { server, backend } = await served(t, eventful("icpc"), "public");
  const node = {
    state: { stopping: null, joining: { seats: null } },
    status: () => ({ name: "Spring", phase: "running" }),
    library: { status: () => [] },
    archived: { appearance: async () => null },
    subscribe() {},
  };
  const real = new NodeBackend({ node, service: backend.service, version: "1" });
  backend.whyNotReady = () => real.whyNotReady();
  assert.equal((await fetch(`${server.url}readyz`)).status, 200);
  node.state.joining.seats = { wasRemoved: () => true };
  assert.equal((await (await fetch(`${server.url}readyz`)).json()).reason, "this machine has been removed");
  node.state.joining.seats = null;
  node.state.stopping = { since: 0 };
  assert.equal((await fetch(`${server.url}readyz`)).status, 503);
});

test("metrics: the waiting work counts each submission once, by this node's runs if it has any", async (t) => {
  const maker = eventful("icpc");
  const { server } = await served(t, maker, "admin");
  const { ledger } = maker.audit;
  const [live] = ledger.submissions.values();
  ledger.submissions.clear();
  ledger.pending.clear();
  ledger.administration.waiting.clear();
  assert.equal((await figuresAt(server.url)).get("dikast_waiting_work_seconds"), 0);
  ledger.pending.set(live.id, live);
  ledger.administration.waiting.set(live.id, live).set("rejudged", { ...live });
  const { expectedCostMs } = ledger.basis.manifest.problems.find(({ id }) => id === live.problem);
  assert.equal((await figuresAt(server.url)).get("dikast_waiting_work_seconds"), (2 * expectedCostMs) / 1000);
  const work = new WaitingWork();
  for (const ms of [8000, 12_000]) work.recordRun(live.problem, ms);
  assert.equal(work.seconds(ledger), 20);
  ledger.submissions.set("unconfirmed", { ...live, confirmation: undefined });
  const basis = { ...ledger.basis, manifest: { ...ledger.basis.manifest, protocol: 6 } };
  assert.equal(work.seconds({ ...ledger, basis, administration: { ...ledger.administration, finalized: null } }), 30);
});

test("monitoring: alerts and the dashboard ask for figures that there are", async (t) => {
  const { server } = await served(t, eventful("icpc"), "admin");
  const text = await (await fetch(`${server.url}metrics`)).text();
  const there = new Set([...text.matchAll(/^# TYPE (\S+)/gm)].map(([, name]) => name));
  for (const file of ["alerts.yml", "grafana/dashboards/contest.json"]) {
    const asked = readFileSync(path.join(MONITORING, file), "utf8").matchAll(/\b(?:dikast|nodejs|process)_[a-z0-9_]+/g);
    const names = new Set([...asked].map(([name]) => name.replace(/_(bucket|sum|count)$/, "")));
    assert.ok(names.size > 5);
    for (const name of names) assert.ok(there.has(name), `${file} asks for ${name}`);
  }
});

test("monitoring: promtool takes the configuration, and each alert comes when it should", {
  skip: skipWithoutPrometheus,
}, () => {
  for (const args of [
    ["check", "config", "prometheus.yml"],
    ["test", "rules", "alerts.test.yml"],
  ]) {
    const { status, stdout, stderr } = spawnSync("promtool", args, { cwd: MONITORING, encoding: "utf8" });
    assert.equal(status, 0, stdout + stderr);
  }
});
