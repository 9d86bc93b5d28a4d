/** Uplinks on lines of a fixed rate, with the real encoding and compression. Time moves in milliseconds. */
import { createHash } from "node:crypto";
import { encodeBody, nobleSigner } from "../../../protocol/model/index.ts";
import { decodePacket, encodePacket, PACKET_OVERHEAD_BYTES, Uplink } from "../../../sessions/sending/index.ts";
import { DEFLATE } from "../../../src/node/network/compression.ts";
import { secretKeyFor } from "../../support/keys.ts";

export const [ANN, BOB] = ["ann", "bob"].map((name) => nobleSigner(secretKeyFor(name)).id);

/** Bytes that do not compress. */
export const noise = (seed, length) =>
  new Uint8Array(createHash("shake128", { outputLength: length }).update(seed).digest());

export const messageOf = (kind, body, signer = ANN) => ({ kind, signer, body, signature: noise(body, 64) });
export const sourceOf = (seed, length, signer = ANN) => messageOf("submission", noise(seed, length), signer);
export const wrapped = (...messages) => messageOf("submissions", encodeBody("submissions", { messages }));

/**
 * The nodes are named "0", "1" and so on. `path(from, to)` adds to a connection's description.
 * Traffic with the `neighbour` does not use the lines.
 */
export function homes(
  count,
  { mbit = 2, delayMs = 10, neighbour = "", pads = false, path = (_from, _to) => ({}) } = {},
) {
  const due = new Map();
  const net = {
    now: 0,
    at: (ms, run) => due.set(Math.ceil(ms), [...(due.get(Math.ceil(ms)) ?? []), run]),
    nodes: Array.from({ length: count }, (_, index) => nodeOf(`${index}`)),
    send: (from, to, message) => net.nodes[from].uplink.send(`${to}`, message, "direct", net.now),
    run(ms) {
      for (const until = net.now + ms; net.now < until; net.now += 1) {
        for (const run of due.get(net.now) ?? []) run();
        for (const { uplink } of net.nodes) uplink.flush(net.now);
      }
    },
  };
  function nodeOf(name) {
    const node = { got: [], reports: [], sentBytes: 0, freeMs: 0, faults: 0, dropped: 0, isDeaf: false };
    node.carry = (bytes) => {
      node.sentBytes += bytes + PACKET_OVERHEAD_BYTES;
      node.freeMs = Math.max(net.now, node.freeMs) + (bytes + PACKET_OVERHEAD_BYTES) / (125 * mbit);
      return node.freeMs + delayMs;
    };
    node.restart = () => {
      node.uplink = new Uplink(wire);
      // The padding of a node's first packets would be counted against the messages under test.
      if (!pads) node.uplink.budget.pacer.capacity.notePadding(Infinity);
    };
    const wire = {
      connect: (peer) => node.uplink.open(peer, { isLocal: false, ...path(name, peer) }),
      write(peer, packet) {
        const [encoded, to] = [encodePacket(packet), net.nodes[peer]];
        net.at(
          [name, peer].includes(neighbour) ? net.now + 1 : node.carry(encoded.length),
          () => to.isDeaf || to.uplink.receive(name, decodePacket(encoded), net.now),
        );
      },
      deliver: (from, message) => node.got.push({ from, message, atMs: net.now }),
      report: (line) => node.reports.push(line),
      onFault: () => (node.faults += 1),
      onDropped: () => (node.dropped += 1),
      compression: DEFLATE,
    };
    node.restart();
    return node;
  }
  // Every pair has measured its empty line.
  for (const from of net.nodes.keys())
    for (const to of net.nodes.keys()) if (from !== to) net.send(from, to, messageOf("vote", noise("", 1)));
  net.greet = () => {
    net.run(500);
    for (const node of net.nodes) Object.assign(node, { got: [], sentBytes: 0 });
    return net;
  };
  return net;
}
