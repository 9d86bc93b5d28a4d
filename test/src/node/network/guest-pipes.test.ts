/** The streams on which machines behind one address pass on guests' requests. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { buffer } from "node:stream/consumers";
import { test } from "node:test";
import { hashOfText } from "../../../../protocol/model/index.ts";
import { createLibp2pNetwork } from "../../../../src/node/network/index.ts";
import { Recorder } from "../../../compliance/network.ts";
import { eventually } from "../../../support/eventually.ts";
import { secretKeyFor } from "../../../support/keys.ts";

async function connected(t) {
  const options = { contest: hashOfText("pipes"), listen: ["/ip4/127.0.0.1/tcp/0"] };
  const [entry, home] = await Promise.all(
    ["entry", "home"].map((name) => createLibp2pNetwork({ ...options, secretKey: secretKeyFor(name) })),
  );
  t.after(() => Promise.all([entry.stop(), home.stop()]));
  await Promise.all([entry.start(new Recorder()), home.start(new Recorder())]);
  entry.remember(home.id, home.addresses(), true);
  await eventually("connected", () => entry.guestPipes.reaches(home.id));
  return { entry, home };
}

const echo = (pipe) => pipe.on("error", () => {}).pipe(pipe);

test("guest pipes: more than a stream's buffers hold arrives whole and in order", async (t) => {
  const { entry, home } = await connected(t);
  home.guestPipes.serve((peer) => (peer === entry.id ? echo : undefined));
  const pipe = await entry.guestPipes.open(home.id);
  const pieces = Array.from({ length: 96 }, () => randomBytes(64 * 1024));
  const echoed = buffer(pipe);
  for (const piece of pieces) if (!pipe.write(piece)) await once(pipe, "drain");
  pipe.end();
  assert.ok((await echoed).equals(Buffer.concat(pieces)));
});

test("guest pipes: a trusted peer may have more open than Yamux allows others", async (t) => {
  const { entry, home } = await connected(t);
  home.guestPipes.serve(() => echo);
  for (let count = 0; count < 1_010; count += 1) {
    const pipe = await entry.guestPipes.open(home.id);
    pipe.write("ping");
    assert.equal(String(await once(pipe, "data")), "ping");
  }
});

test("guest pipes: a peer that is not taken gets no answer", async (t) => {
  const { entry, home } = await connected(t);
  home.guestPipes.serve(() => undefined);
  await assert.rejects(async () => {
    const pipe = await entry.guestPipes.open(home.id);
    pipe.write("ping");
    if ((await buffer(pipe)).length === 0) throw new Error("it has ended without a byte");
  });
});
