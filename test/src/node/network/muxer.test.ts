/** What the network asks of js-yamux beyond its interface. */
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { setImmediate } from "node:timers/promises";
import type { MessageStream, Stream } from "@libp2p/interface";
import { type AbstractMultiaddrConnection, multiaddrConnectionPair } from "@libp2p/utils";
import { type ContestId, hashOf } from "../../../../protocol/model/index.ts";
import { createLibp2pNetwork } from "../../../../src/node/network/index.ts";
import { pingOver, thriftyYamux } from "../../../../src/node/network/muxer.ts";
import { Recorder } from "../../../compliance/network.ts";
import { eventually } from "../../../support/eventually.ts";
import { secretKeyFor } from "../../../support/keys.ts";

async function streamsOver([near, far]: readonly [MessageStream, MessageStream]): Promise<readonly [Stream, Stream]> {
  const accepted = Promise.withResolvers<Stream>();
  const make = thriftyYamux();
  make()
    .createStreamMuxer(far)
    .addEventListener("stream", ({ detail }) => accepted.resolve(detail));
  const opened = await make().createStreamMuxer(near).createStream();
  return [opened, await accepted.promise];
}

test("muxer: small messages renew no window; many of them do, also where the reader paused meanwhile", async (t) => {
  const [near, far] = multiaddrConnectionPair();
  t.after(() => [near, far].forEach((end) => end.abort(new Error("done"))));
  let answers = 0;
  const [writer, reader] = await streamsOver([near, far]);
  near.addEventListener("message", () => (answers += 1));
  let bytes = 0;
  reader.addEventListener("message", ({ data }) => (bytes += data.byteLength));
  const send = async (count: number, size: number): Promise<void> => {
    const expected = bytes + count * size;
    for (let index = 0; index < count; index += 1) writer.send(new Uint8Array(size));
    if (reader.readStatus === "paused") {
      await eventually("it waits to be read", () => reader.readBufferLength === expected - bytes);
      reader.resume();
    }
    await eventually("all is read", () => bytes === expected);
  };
  await send(100, 100);
  // One accepts the stream, one answers a ping.
  assert.ok(answers <= 2, `${answers} answers to a hundred small messages`);
  // Four windows in all.
  for (let round = 0; round < 8; round += 1) {
    reader.pause();
    await send(2, 60 * 1024);
  }
});

test("muxer: the connection dies while a stream is opened: the stream ends, not the process", async (t) => {
  const [near, far] = multiaddrConnectionPair({ delay: 20 });
  t.after(() => far.abort(new Error("done")));
  thriftyYamux()().createStreamMuxer(far);
  const muxer = thriftyYamux()().createStreamMuxer(near);
  // Once the round trip is known, even a stream that has ended announces a larger window.
  await (muxer as unknown as { ping(): Promise<number> }).ping();
  const opening = muxer.createStream();
  near.abort(new Error("the peer was killed"));
  const stream = await opening;
  // What is thrown meanwhile fails this file.
  await setImmediate();
  assert.equal(stream.writeStatus, "closed");
});

test("muxer: the connection died before it began: its streams end, not the process", async () => {
  const [near] = multiaddrConnectionPair();
  near.abort(new Error("the peer was killed"));
  const stream = await thriftyYamux()().createStreamMuxer(near).createStream();
  assert.equal(stream.status, "aborted");
});

test("muxer: the final frames of a dead peer ask for an answer: the muxer ends, not the process", async (t) => {
  const [near, far] = multiaddrConnectionPair();
  t.after(() => far.abort(new Error("done")));
  // It pings at once.
  thriftyYamux()().createStreamMuxer(far);
  await eventually("the ping waits to be read", () => near.readBufferLength > 0);
  (near as AbstractMultiaddrConnection).onTransportClosed();
  const muxer = thriftyYamux()().createStreamMuxer(near);
  await eventually("it is closed", () => muxer.status === "closed");
});

async function connected(t: TestContext) {
  const contest = hashOf(new TextEncoder().encode("muxer")) as ContestId;
  const make = async (name: string) =>
    await createLibp2pNetwork({ secretKey: secretKeyFor(name), contest, listen: ["/ip4/127.0.0.1/tcp/0"] });
  const [a, b] = await Promise.all([make("muxer a"), make("muxer b")]);
  t.after(() => Promise.all([a.stop(), b.stop()]));
  await Promise.all([a.start(new Recorder()), b.start(new Recorder())]);
  a.remember(b.id, b.addresses(), true);
  await eventually("connected", () => a.host.getConnections().length > 0);
  const [connection] = a.host.getConnections();
  assert.ok(connection !== undefined);
  return { connection, ping: a.host.services.ping };
}

test("muxer: a connection is pinged without a stream", async (t) => {
  const { connection, ping } = await connected(t);
  ping.ping = () => Promise.reject(new Error("opened a stream"));
  assert.ok((await pingOver(connection, 5_000, ping)) >= 0);
});

test("muxer: reading an encrypted connection makes no errors", async (t) => {
  const { connection, ping } = await connected(t);
  await pingOver(connection, 5_000, ping);
  const made = t.mock.method(globalThis, "RangeError");
  for (let count = 0; count < 5; count += 1) await pingOver(connection, 5_000, ping);
  assert.deepEqual(
    made.mock.calls.filter((call) => call.arguments[0]?.includes("int16") === true),
    [],
  );
});

test("muxer: an encrypted frame reaches the socket in one piece", async (t) => {
  const { connection, ping } = await connected(t);
  const { mock } = t.mock.method(connection.maConn.socket, "write");
  await pingOver(connection, 5_000, ping);
  assert.ok(mock.callCount() > 0);
  assert.ok(mock.calls.every(({ arguments: [bytes] }) => bytes.length > 2));
});
