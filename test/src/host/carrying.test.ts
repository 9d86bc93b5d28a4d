/** Which offers of a browser's channel a node answers. The channel itself is tested in Chromium. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { codec, decodeMessage, encodeMessage, signMessage } from "../../../protocol/model/index.ts";
import { CHANNEL_OFFER_KIND, channelOffer } from "../../../protocol/model/messages/channels.ts";
import { startCarrying } from "../../../src/host/carrying.ts";
import { loadGuests, saveGuests } from "../../../src/servers/guests/index.ts";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";

const [ANN, STRANGER, HOST, OTHER_HOST] = ["Ann", "stranger", "host", "other host"].map(guestNamed);
const fingerprint = Array.from({ length: 32 }, () => "AB").join(":");
const description = { username: "user", password: "p".repeat(22), fingerprint, candidates: [] };

test("channel offers: a node answers only a fresh offer to itself that a guest has signed", async (t) => {
  const laptop = await memoryNode(t, "name: Round\nregistration: open\n");
  const { node, dataDirectory } = laptop;
  const serve = t.mock.method(node.guestChannels, "serve", async () => {});
  const open = t.mock.method(node.guestChannels, "open", async () => description);
  const carrier = await laptop.settle(startCarrying(laptop, node.settings));
  const [answer] = serve.mock.calls[0].arguments;

  async function isAnswered({ signer = ANN, host = HOST, ageMs = 0, to = node.id, change = {}, ...rest } = {}) {
    const body = codec.encode(channelOffer, { node: to, at: node.stateNow().now - ageMs, description });
    const message = signMessage(signer, rest.contest ?? node.contest, CHANNEL_OFFER_KIND, body);
    const reply = await answer(encodeMessage({ ...message, ...change }), host.id);
    return reply !== undefined && decodeMessage(reply, 2_048).signer === node.id;
  }

  try {
    // Before the start there is no list of guests, so the node believes the hosts that it knows.
    const { hosts, carriers } = node.state.guests;
    const heard = { pages: [], at: node.state.now, heardAt: node.state.now };
    hosts.set(OTHER_HOST.id, heard);
    assert.deepEqual([await isAnswered(), await isAnswered({ host: node })], [false, true]);
    for (const known of [hosts, carriers]) {
      known.set(HOST.id, heard);
      assert.equal(await isAnswered(), true);
      known.delete(HOST.id);
    }

    await laptop.start({ Ann: ANN });
    const cases = [
      ["a guest, through any host", {}, true],
      ["a stranger", { signer: STRANGER }, false],
      ["a stranger, through a known host", { signer: STRANGER, host: OTHER_HOST }, false],
      ["a newcomer, through the organizer's machine", { signer: STRANGER, host: node }, true],
      ["a stranger in a guest's name", { signer: STRANGER, change: { signer: ANN.id } }, false],
      [
        "the same, through the organizer's machine",
        { signer: STRANGER, host: node, change: { signer: ANN.id } },
        false,
      ],
      ["for another contest", { contest: "0".repeat(64) }, false],
      ["for another node", { to: HOST.id }, false],
      ["another kind of message", { change: { kind: "hello" } }, false],
      ["a minute old", { ageMs: 60_000 }, true],
      ["older", { ageMs: 60_001 }, false],
      ["a minute ahead", { ageMs: -60_000 }, true],
      ["further ahead", { ageMs: -60_001 }, false],
    ];
    for (const [what, offer, expected] of cases) assert.equal(await isAnswered(offer), expected, what);

    open.mock.mockImplementationOnce(async () => undefined);
    assert.equal(await isAnswered(), false, "the node has no room");
    node.state.guests.isCarrying = false;
    assert.equal(await isAnswered(), false, "the node does not carry");
    node.state.guests.isCarrying = true;
    await saveGuests(dataDirectory, { ...(await loadGuests(dataDirectory)), isRefused: true });
    assert.equal(await isAnswered(), false, "the owner has switched guests off");
  } finally {
    await laptop.settle(carrier.close());
  }
});

test("channel offers: a contestant is told once and takes few, and a node that has closed takes none", async (t) => {
  const laptop = await memoryNode(t, "name: Round\nregistration: open\n");
  const { node } = laptop;
  const serve = t.mock.method(node.guestChannels, "serve", async () => {});
  const stop = t.mock.method(node.guestChannels, "stop", () => {});
  const open = t.mock.method(node.guestChannels, "open", async () => description);
  await laptop.settle((await laptop.settle(startCarrying(laptop, node.settings))).close());
  assert.equal(stop.mock.callCount(), 1);

  const body = codec.encode(channelOffer, { node: node.id, at: node.stateNow().now, description });
  const offer = encodeMessage(signMessage(ANN, node.contest, CHANNEL_OFFER_KIND, body));
  for (const [isOrganizer, channelsMax, noticeCount] of [
    [true, 2_000, 0],
    [false, 100, 1],
  ]) {
    const tellOwner = t.mock.fn();
    const carrier = await laptop.settle(startCarrying(laptop, node.settings, tellOwner));
    const [answer] = serve.mock.calls.at(-1).arguments;
    const role = t.mock.getter(node.organizing, "isOrganizer", () => isOrganizer);
    await answer(offer, node.id);
    await answer(offer, node.id);
    role.mock.restore();
    await laptop.settle(carrier.close());
    assert.deepEqual([open.mock.calls.at(-1).arguments[2], tellOwner.mock.callCount()], [channelsMax, noticeCount]);
  }
});
