/** A peer that knows only `/dikast/message/1`, and takes its gossip from gossipsub. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { hashOfText } from "../../../../protocol/model/index.ts";
import { createLibp2pNetwork } from "../../../../src/node/network/index.ts";
import { PACKET_PROTOCOL } from "../../../../src/node/network/outgoing-streams.ts";
import { messageOf, Recorder } from "../../../compliance/network.ts";
import { eventually } from "../../../support/eventually.ts";
import { secretKeyFor } from "../../../support/keys.ts";

async function started(t, name) {
  const secretKey = secretKeyFor(name);
  const network = await createLibp2pNetwork({
    secretKey,
    contest: hashOfText("older"),
    listen: ["/ip4/127.0.0.1/tcp/0"],
  });
  const heard = new Recorder();
  await network.start(heard);
  t.after(() => network.stop());
  return { network, heard, secretKey };
}

test("network: a peer without packets: gets gossip, and a vote ahead of a message that exceeds the window", async (t) => {
  const [newer, older] = [await started(t, "newer"), await started(t, "older")];
  await older.network.host.unhandle(PACKET_PROTOCOL);
  newer.network.remember(older.network.id, older.network.addresses());
  const long = { ...messageOf(newer, "long"), body: new Uint8Array(5e6).fill(7) };
  const vote = messageOf(newer, "short", "vote");
  for (const message of [long, vote]) newer.network.send(older.network.id, message);
  await eventually("both have arrived", () => older.heard.messages.length === 2);
  assert.deepEqual(
    older.heard.messages.map(({ message }) => message),
    [vote, long],
  );
  await eventually("the gossip has arrived", () => {
    newer.network.publish(messageOf(newer, "block", "committed"));
    return older.heard.gossip.length > 0;
  });
});
