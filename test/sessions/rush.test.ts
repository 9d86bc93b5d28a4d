/** A host with more guests' submissions than its window takes, while something fails (load.md). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { PROTOCOL, submissionIdOf } from "../../protocol/model/index.ts";
import { signSubmission } from "../../protocol/model/submission-header.ts";
import { WINDOW_MIN } from "../../sessions/submissions/window.ts";
import { AdministeredContest } from "./administration/network.ts";

const GUESTS = WINDOW_MIN + 8;

/** `lost` are the nodes that are down while the guests submit, and for 40 seconds afterwards. */
function rush(lost) {
  const network = new AdministeredContest(5, { clusterSize: 5 }, 0, GUESTS);
  const { council } = network.state(0).live.ledger;
  const nodes = [...network.machines.keys()];
  const councillors = nodes.filter((node) => council.includes(network.state(node).self));
  const leader = nodes.find((node) => network.state(node).live.leading !== null);
  const host = nodes.find((node) => node !== leader && !councillors.includes(node));
  network.ask(host, { type: "serve-guests", pages: ["http://127.0.0.1:8080"] });
  const down = lost({ sage: network.sage, councillors, leader });
  for (const node of down) network.world.crash(node);

  const at = network.now;
  const program = { problem: "hello", language: "cpp", filename: "a.cpp", source: new Uint8Array(1), companions: [] };
  const ids = network.guests.map((signer) => {
    const submitter = { signer, contest: network.contest, manifest: { protocol: PROTOCOL } };
    const { message } = signSubmission(submitter, { ...program, nonce: new Uint8Array(16), at });
    network.command(host, { type: "present", message });
    return submissionIdOf(message);
  });
  network.wait(40_000);
  for (const node of down) network.world.start(node);
  network.wait(40_000);
  return { network, host, at, views: ids.map((id) => network.submission(host, id)) };
}

for (const [situation, lost] of [
  ["the council is down", ({ councillors }) => councillors],
  ["the sage and the leader are down", ({ sage, leader }) => [sage, leader]],
] as const)
  test(`a rush: ${situation}: every submission keeps its time, and is judged`, () => {
    const { network, host, at, views } = rush(lost);
    assert.deepEqual(new Set(views.map(({ verdict }) => verdict)), new Set(["AC"]));
    const lateMs = Math.max(...views.map(({ receivedAt }) => receivedAt - at));
    assert.ok(lateMs < 3000, `a submission lost ${lateMs} ms`);
    assert.equal(network.state(host).outbox.size, 0);
  });
