import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { EPOCH_MS, idealKeys, World } from "../../../sim/index.ts";
import type { Effect, Event } from "../../../protocol/model/index.ts";
import { type Heard, message, toy } from "./toy.ts";

const keys = idealKeys(2);
const MESSAGES = 3;

/** Node 0 sends three messages at once to node 1. */
function world(heard: Heard[]): World {
  const greet = (event: Event): readonly Effect[] =>
    event.type === "started"
      ? Array.from({ length: MESSAGES }, (_, index) => ({
          type: "send",
          to: keys.signer(1).id,
          message: message(keys.signer(0), `${index}`),
        }))
      : [];
  return new World([toy(keys.signer(0), [], greet), toy(keys.signer(1), heard)], {
    seed: 1,
    network: {
      latency: {
        type: "places",
        micros: [
          [1, 1000],
          [1000, 1],
        ],
        placeOf: [0, 1],
        sigma: 0,
      },
      loss: 0,
      duplication: 0,
      reordering: 0,
      uplinkBitsPerSecond: 0,
      detectionMicros: 1,
    },
  });
}

const arrivals = (heard: readonly Heard[]): readonly number[] =>
  heard.filter((each) => each.type === "message-received").map((each) => Math.round(each.at - EPOCH_MS));

describe("simulator: a node's processor", () => {
  it("messages that cost 10 ms each: they wait for each other; without cost they do not", () => {
    const [busy, idle]: [Heard[], Heard[]] = [[], []];
    for (const [heard, cost] of [
      [busy, 10_000],
      [idle, undefined],
    ] as const) {
      const each = world(heard);
      const [, host] = each.hosts;
      if (host !== undefined && cost !== undefined)
        host.costOf = (event) => (event.type === "message-received" ? cost : 0);
      each.start(0);
      each.start(1);
      each.runUntil(1_000_000);
    }
    const [first = 0, second = 0, third = 0] = arrivals(busy);
    assert.deepEqual([second - first, third - second], [10, 10]);
    assert.equal(new Set(arrivals(idle)).size, 1);
  });

  it("each sent message is reported with its sender, receiver and size", () => {
    const each = world([]);
    const carried: string[] = [];
    each.carried = (from, to, { kind }, bytes) => carried.push(`${from}-${to} ${kind} ${bytes > 0}`);
    each.start(0);
    each.start(1);
    each.runUntil(1_000_000);
    assert.deepEqual(
      carried,
      Array.from({ length: MESSAGES }, () => "0-1 toy true"),
    );
  });
});
