import assert from "node:assert/strict";
import { test } from "node:test";
import { hashOfText } from "../../../../protocol/model/index.ts";
import { timingOf } from "../../../../src/node/network/direct-messages.ts";
import { createLibp2pNetwork } from "../../../../src/node/network/index.ts";
import { messageOf, Recorder } from "../../../compliance/network.ts";
import { eventually } from "../../../support/eventually.ts";
import { secretKeyFor } from "../../../support/keys.ts";

/** A peer on this machine is not timed, but one behind a WebSocket may be anywhere. */
const ONLY_WEBSOCKET = { listen: [], websocket: { host: "127.0.0.1", port: 0 } };

test("network: two hosts exchange short messages: downloads can read the peer's round trip and rate", async (t) => {
  const [one, other] = await Promise.all(
    ["one", "other"].map(secretKeyFor).map(async (secretKey) => {
      const network = await createLibp2pNetwork({ secretKey, contest: hashOfText("timing"), ...ONLY_WEBSOCKET });
      await network.start(new Recorder());
      t.after(() => network.stop());
      return { network, secretKey };
    }),
  );
  const timing = () => timingOf(one.network.host, other.network.id);
  assert.equal(timing(), undefined);
  one.network.remember(other.network.id, other.network.addresses());
  let serial = 0;
  await eventually("the peer has been timed", () => {
    one.network.send(other.network.id, messageOf(one, `${++serial}`));
    other.network.send(one.network.id, messageOf(other, `${++serial}`));
    return timing()?.bytesPerSecond > 0;
  });
  assert.ok(timing().roundTripMs > 0);
});
