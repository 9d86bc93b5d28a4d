/** A node that is behind receives a lot of catch-up data. Heartbeats and votes are handled first. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { type MessageKind, nobleSigner, type SignedMessage } from "../../../../protocol/model/index.ts";
import { Inbox, type Received } from "../../../../src/node/driver/inbox.ts";
import { laneOf } from "../../../../src/node/runtime/message-priority.ts";
import { messageOf } from "../../../compliance/network.ts";
import { secretKeyFor } from "../../../support/keys.ts";

const secretKey = secretKeyFor("inbox");
const from = nobleSigner(secretKey).id;
const message = (kind: MessageKind): SignedMessage =>
  messageOf({ secretKey, network: undefined as never }, "text", kind);

test("inbox: a hundred answers to a catch-up wait: acknowledgements, blocks and leaders overtake them", () => {
  const inbox = new Inbox<Received>(laneOf);
  for (let count = 0; count < 100; count += 1) inbox.push({ from, via: "direct", message: message("log-range") });
  const urgent = ["ack", "append", "leader", "heartbeat", "vote"] as const;
  for (const kind of urgent) inbox.push({ from, via: "direct", message: message(kind) });
  assert.deepEqual(
    urgent.map(() => inbox.shift()?.message.kind),
    urgent,
  );
});
