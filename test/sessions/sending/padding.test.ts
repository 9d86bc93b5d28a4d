import assert from "node:assert/strict";
import { test } from "node:test";
import { bytesOfFrame, PADDING } from "../../../sessions/sending/frames.ts";
import { homes, messageOf, noise } from "./homes.ts";

function sentBytes(pads) {
  const net = homes(2, { pads });
  for (let second = 0; second < 30; second += 1) {
    net.send(0, 1, messageOf("vote", noise(`${second}`, 10)));
    net.run(1000);
  }
  return net.nodes[0].sentBytes;
}

test("padding: a connection carries short messages for a long time: only two are padded", () => {
  assert.equal(Math.round((sentBytes(true) - sentBytes(false)) / bytesOfFrame(PADDING)), 2);
});
