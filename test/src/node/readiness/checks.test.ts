import assert from "node:assert/strict";
import { test } from "node:test";
import {
  bundlesCheck,
  clockCheck,
  diskCheck,
  reachCheck,
  reachOf,
  readinessOf,
  registrationCheck,
  runtimeCheck,
  sandboxCheck,
} from "../../../../src/node/readiness/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";

const reading = (offsetMs: number): { readonly offsetMs: number; readonly errorMs: number } => ({
  offsetMs,
  errorMs: 5,
});
const unanswered = { registered: false, withdrawn: false, rejection: null };
const problem = { label: "A", chunksDone: 1, chunksTotal: 4, fault: null };

const TABLE = [
  ["right", clockCheck([reading(3)]), "ok", /is correct \(3 ms off/],
  ["seconds off", clockCheck([reading(4_000)]), "warn", /4000 ms behind/],
  ["minutes off", clockCheck([reading(-300_000)]), "fail", /5 min ahead/],
  ["one peer's clock is wrong", clockCheck([reading(1), reading(2), reading(3_600_000)]), "ok", /2 ms off/],
  ["nobody asked", clockCheck([]), "wait", /not been compared/],
  ["dialled", reachCheck({ direct: true, observed: "/ip4/192.0.2.7", relayed: [] }, false), "ok", /192\.0\.2\.7/],
  ["relayed", reachCheck({ direct: false, observed: null, relayed: ["/x"] }, false), "ok", /relay/],
  ["cut off", reachCheck({ direct: false, observed: null, relayed: [] }, false), "warn", /others cannot dial/],
  ["untried", reachCheck({ direct: null, observed: null, relayed: [] }, false), "wait", /no other node has tried/],
  ["registered", registrationCheck("juror", "waiting", { ...unanswered, registered: true }), "ok", /as juror/],
  [
    "rejected",
    registrationCheck("participant", "joining", { ...unanswered, rejection: "the name is taken" }),
    "fail",
    /the name is taken/,
  ],
  [
    "withdrawn",
    registrationCheck("participant", "joining", {
      ...unanswered,
      withdrawn: true,
      rejection: "this node has withdrawn",
    }),
    "fail",
    /^this node has withdrawn and only watches$/,
  ],
  ["unanswered", registrationCheck("participant", "joining", unanswered), "wait", /no sage has answered/],
  ["fetching", bundlesCheck([{ ...problem, state: "fetching" }]), "wait", /0 of 1 .* 25 %/],
  [
    "a problem of unknown size",
    bundlesCheck([
      { ...problem, state: "sealed", chunksDone: problem.chunksTotal },
      { ...problem, state: "fetching", chunksDone: 0, chunksTotal: 0 },
    ]),
    "wait",
    /^1 of 2 problems are here, sealed$/,
  ],
  ["sealed", bundlesCheck([{ ...problem, state: "sealed" }]), "ok", /1 of 1 problem is here, sealed/],
  [
    "disk full",
    bundlesCheck([{ ...problem, state: "failed", fault: "the disk is full" }]),
    "fail",
    /A: the disk is full/,
  ],
  ["an old Node", runtimeCheck(1, "20.1.0"), "fail", /Node 20/],
  ["little memory", runtimeCheck(4, "24.12.0", 2 ** 30), "warn", /1024 MiB/],
] as const;

for (const [situation, check, state, says] of TABLE) {
  test(`readiness: ${check.id}: ${situation}: ${state}`, () => {
    assert.equal(check.state, state);
    assert.match(check.text, says);
    if (state === "fail" && check.id !== "bundles" && check.id !== "registered")
      assert.notEqual(check.fix, "", "there is a way out");
  });
}

test("readiness: disk: room, no room, no folder to write to", async (t) => {
  const directory = await temporaryDirectory(t);
  assert.notEqual((await diskCheck(directory, 0)).state, "fail");
  const full = await diskCheck(directory, 2 ** 60);
  assert.deepEqual([full.state, full.fix === ""], ["fail", false]);
  assert.equal((await diskCheck(`${import.meta.filename}/nowhere`, 0)).state, "fail");
});

test("readiness: one thing fails or is waited for: not ready", () => {
  const ok = clockCheck([reading(0)]);
  assert.deepEqual(readinessOf([ok]), { ready: true, healthy: true, checks: [ok] });
  assert.equal(readinessOf([ok, clockCheck([])]).ready, false);
  assert.equal(readinessOf([ok, clockCheck([])]).healthy, true);
  assert.equal(readinessOf([ok, clockCheck([reading(300_000)])]).healthy, false);
});

test("reach: the organizer's view: a relay counts, a sage is always reachable, and an untested node is unknown", () => {
  const unknown = { direct: null, observed: null, relayed: [] };
  assert.equal(reachOf(unknown, false), null);
  assert.equal(reachOf(unknown, true), "direct");
  assert.equal(reachOf({ ...unknown, direct: true }, false), "direct");
  assert.equal(reachOf({ ...unknown, direct: false }, false), "none");
  assert.equal(reachOf({ ...unknown, direct: false, relayed: ["/x"] }, false), "relayed");
});

test("sandbox check: an upgraded node in a contest of 0.10.0: leaves the order of upgrades to the manual", async () => {
  const profile = "856ca05758ec33ddcfee4a76869afd7857fb744bda3c545ac481a09d0ebf7ae1";
  const sandbox = { profile: { sandbox: "wasm", hash: "newer" } };
  const { fix } = await sandboxCheck(async () => sandbox, { profile, languages: [], slots: 1 });
  assert.match(fix, /in the order that `dikast help upgrading` gives/);
});
