import assert from "node:assert/strict";
import { test } from "node:test";
import { Randomness } from "../../../sim/index.ts";
import { Streams } from "../../../sim/world/streams.ts";

test("simulator: streams of 100,000 nodes that open and close: as a map has them", () => {
  const random = new Randomness(5).stream(-1, "streams");
  const nodes = [0, 99_999, ...Array.from({ length: 80 }, () => random.integer(100_000))];
  const [streams, model] = [new Streams(100_000), new Map<string, number>()];
  for (let step = 1; step <= 30_000; step += 1) {
    const [from, to] = [random.pick(nodes), random.pick(nodes)];
    assert.equal(streams.lastArrival(from, to), model.get(`${from} ${to}`), `step ${step}`);
    if (random.chance(0.2)) {
      streams.close(from, to);
      model.delete(`${from} ${to}`);
      model.delete(`${to} ${from}`);
    } else {
      streams.note(from, to, step * 1e6);
      model.set(`${from} ${to}`, step * 1e6);
    }
  }
});
