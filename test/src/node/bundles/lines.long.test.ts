/** Real downloads over simulated uplinks, in virtual time. The lines have no distance, and the pacer is left out. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import { codec, hashOf } from "../../../../protocol/model/index.ts";
import { Randomness } from "../../../../sim/engine/random.ts";
import { fetchBundle, openIndex, serveBundles } from "../../../../src/node/bundles/index.ts";
import { BUNDLE_CHUNK_BYTES } from "../../../../src/node/network/limits.ts";
import { connectionTo, hostWith } from "../../../support/memory-streams.ts";
import { virtualTime } from "../../../support/virtual-time.ts";

const CHUNKS = 24;
const CHUNK = new Uint8Array(BUNDLE_CHUNK_BYTES);
const SAGE_MBIT = 10;
const TICK_MS = 20;
const PIECE_BYTES = 16 * 1024;
const INDEX = codec.struct({ length: codec.integer(1, 2 ** 30), chunks: codec.bytes(32 * CHUNKS) });
const encodedIndex = codec.encode(INDEX, { length: CHUNKS * CHUNK.length, chunks: new Uint8Array(32 * CHUNKS) });
const ID = hashOf(encodedIndex);
const index = openIndex(ID, encodedIndex);

/** Its streams take turns, and a writer waits until its chunk has left. */
class Uplink {
  sentBytes = 0;
  #creditBytes = 0;
  #uploads = [];

  constructor(mbit) {
    this.timer = setInterval(() => this.#tick(125 * mbit * TICK_MS), TICK_MS);
  }

  carry(stream) {
    const send = stream.send.bind(stream);
    stream.send = (data) => {
      if (data.byteLength < CHUNK.length) return send(data);
      this.#uploads.push({ stream, send, left: data.subarray() });
      return false;
    };
    stream.onDrain = () => new Promise((resolve) => stream.addEventListener("drain", resolve, { once: true }));
    return stream;
  }

  #tick(bytes) {
    this.#creditBytes = Math.min(0, this.#creditBytes) + bytes;
    while (this.#creditBytes > 0 && this.#uploads.length > 0) {
      const { stream, send, left } = this.#uploads.shift();
      const piece = left.subarray(0, stream.isAborted ? 0 : PIECE_BYTES);
      this.#creditBytes -= piece.length;
      this.sentBytes += piece.length;
      if (!stream.isAborted) send(piece);
      if (stream.isAborted || piece.length === left.length) stream.dispatchEvent(new Event("drain"));
      else this.#uploads.push({ stream, send, left: left.subarray(piece.length) });
    }
  }
}

async function startNode(name, mbit, hasBundle) {
  const missing = new Set(hasBundle ? [] : Array(CHUNKS).keys());
  const put = async (chunk) => missing.delete(chunk) || true;
  const files = {
    isComplete: async () => missing.size === 0,
    index: async () => ({ encoded: encodedIndex }),
    resume: async () => ({ index, missing, put, close: async () => {} }),
    holding: async () => ({ index, encodedIndex, has: (chunk) => !missing.has(chunk), read: async () => CHUNK }),
  };
  const node = { name, mbit, files, uplink: new Uplink(mbit) };
  await serveBundles({ handle: (_protocol, serve) => (node.serve = serve) }, files, () => name === "sage");
  return node;
}

const timingAt = (mbit) => ({ roundTripMs: TICK_MS, bytesPerSecond: Math.min(1e6, 125_000 * mbit), recentBytes: 0 });

async function download(node, nodes, isTimed) {
  const peers = nodes.filter((peer) => peer !== node);
  const own = connectionTo(node.name);
  const connections = peers.map(({ name, serve, uplink }) =>
    connectionTo(name, (stream) => serve(uplink.carry(stream), own)),
  );
  const ids = connections.map(({ id }) => id);
  const swarm = { knownContestants: ids.length, isSage: (id) => id === ids[0] };
  const options = {
    host: hostWith(connections),
    files: node.files,
    sources: () => ids,
    swarm,
    timingOf: (id) => (isTimed ? timingAt(peers[ids.indexOf(id)].mbit) : undefined),
    signal: new AbortController().signal,
  };
  while (!(await fetchBundle(ID, options))) await delay(1000);
}

/** `ratio` compares the last download with a sage that sends everyone a copy at its full rate. */
async function measure(t, { downloaders, holders = 0, mbit, isTimed = true, sageTimedMbit = SAGE_MBIT }) {
  const random = new Randomness(1).stream(0, "downloads");
  const original = Math.random;
  Math.random = () => random.fraction();
  t.after(() => (Math.random = original));
  const time = virtualTime(t);
  const nodes = [await startNode("sage", SAGE_MBIT, true)];
  nodes[0].mbit = sageTimedMbit;
  for (let each = 0; each < downloaders + holders; each += 1)
    nodes.push(await startNode(`n${each}`, mbit, each < holders));
  await time.until(Promise.all(nodes.map((node) => download(node, nodes, isTimed))));
  for (const { uplink } of nodes) clearInterval(uplink.timer);
  const ratio = time.elapsedMs() / ((downloaders * index.length) / (125 * SAGE_MBIT));
  const copies = nodes[0].uplink.sentBytes / index.length;
  t.diagnostic(`${time.elapsedMs()} ms, ${ratio.toFixed(2)} times the sage alone, ${copies.toFixed(2)} copies`);
  return { ratio, copies };
}

for (const [downloaders, holders, mbit] of [
  [1, 3, 1],
  [1, 8, 0.25],
  [3, 0, 0.25],
  [3, 3, 1],
  [6, 2, 0.25],
])
  for (const isTimed of [true, false])
    test(`downloads: ${downloaders} at once, beside ${holders} ${isTimed ? "timed" : "untimed"} holders, at ${mbit} Mbit/s: at most 1.25 times the sage alone`, async (t) => {
      const { ratio } = await measure(t, { downloaders, holders, mbit, isTimed });
      assert.ok(ratio <= 1.25, `${ratio}`);
    });

test("downloads: a lost packet made the sage's bursts look slow: it still relieves slow holders", async (t) => {
  const { ratio } = await measure(t, { downloaders: 1, holders: 8, mbit: 0.25, sageTimedMbit: 0.15 });
  assert.ok(ratio <= 1.25, `${ratio}`);
});

test("downloads: 30 nodes with the sage's line: it sends at most two copies", async (t) => {
  const { copies } = await measure(t, { downloaders: 30, mbit: SAGE_MBIT });
  assert.ok(copies <= 2, `${copies}`);
});

test("downloads: the uplink has timed one fast holder among 30 slow ones: it is asked from the start", async (t) => {
  const time = virtualTime(t);
  const nodes = [await startNode("sage", 0.25, true), await startNode("fast", 10, true)];
  for (let each = 0; each < 30; each += 1) nodes.push(await startNode(`n${each}`, 0.25, true));
  const node = await startNode("new", 10, false);
  await time.until(download(node, nodes, true));
  for (const { uplink } of [node, ...nodes]) clearInterval(uplink.timer);
  assert.ok(time.elapsedMs() <= (1.25 * index.length) / (125 * 10), `${time.elapsedMs()} ms`);
});
