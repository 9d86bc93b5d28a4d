/**
 * Long-lived connections: they get no more expensive, lose nothing on slow links, and missed gossip can be repeated.
 */
import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { test } from "node:test";
import { delay } from "../../../../system/clock/index.ts";
import {
  type ContestId,
  hashOf,
  MESSAGE_BYTES_MAX,
  nobleSigner,
  signMessage,
} from "../../../../protocol/model/index.ts";
import { createLibp2pNetwork, type Libp2pNetwork } from "../../../../src/node/network/index.ts";
import { Recorder } from "../../../compliance/network.ts";
import { eventually } from "../../../support/eventually.ts";
import { secretKeyFor } from "../../../support/keys.ts";
import { openWorld } from "../../../support/world/index.ts";
import { PACKET_PROTOCOL } from "../../../../src/node/network/outgoing-streams.ts";

const contest = hashOf(new TextEncoder().encode("long-running")) as ContestId;

interface Pair extends AsyncDisposable {
  readonly a: Libp2pNetwork;
  readonly b: Libp2pNetwork;
  readonly heard: Recorder;
}

/** `reach`: where `a` dials `b`, which listens at `port`. */
async function pairOf(name: string, reach?: (port: number) => Promise<number>): Promise<Pair> {
  const make = async (which: string): Promise<Libp2pNetwork> =>
    await createLibp2pNetwork({
      secretKey: secretKeyFor(`${name} ${which}`),
      contest,
      listen: ["/ip4/127.0.0.1/tcp/0"],
      relay: "never",
    });
  const [a, b] = await Promise.all([make("a"), make("b")]);
  const heard = new Recorder();
  await b.start(heard);
  await a.start(new Recorder());
  const port = Number(/tcp\/(\d+)/.exec(b.addresses()[0] ?? "")?.[1]);
  a.remember(b.id, [`/ip4/127.0.0.1/tcp/${(await reach?.(port)) ?? port}`], true);
  await eventually("connected", () => a.peers().some(({ connected }) => connected));
  return {
    a,
    b,
    heard,
    [Symbol.asyncDispose]: async () => {
      await Promise.all([a.stop(), b.stop()]);
    },
  };
}

const note = (text: string, bytes = 100) =>
  signMessage(nobleSigner(secretKeyFor(text)), contest, "note", new Uint8Array(bytes));

test("network: thousands of direct messages: the stream has as many listeners as after the first", async (t) => {
  await openWorld(t);
  await using pair = await pairOf("listeners");
  const { a, b, heard } = pair;
  const listeners = (): readonly number[] =>
    a.host
      .getConnections()
      .flatMap(({ streams }) => streams)
      .filter(({ protocol, direction }) => protocol === PACKET_PROTOCOL && direction === "outbound")
      .flatMap((stream) => ["message", "close", "drain"].map((type) => stream.listenerCount(type)));
  const message = note("one of many");
  const sendAndWait = async (count: number): Promise<void> => {
    for (let sent = 0; sent < count; sent += 1) {
      const before = heard.messages.length;
      a.send(b.id, message);
      while (heard.messages.length === before) await new Promise((next) => setImmediate(next));
    }
  };
  await sendAndWait(3);
  const first = listeners();
  assert.ok(first.length > 0);
  await sendAndWait(2_000);
  assert.deepEqual(listeners(), first);
});

test("network: the largest messages over a slow link: all arrive", async (t) => {
  await openWorld(t);
  const bytesPerMs = 6_000;
  const proxy = createServer((from) => {
    const to = connect(port, "127.0.0.1");
    to.pipe(from);
    from.on("data", (chunk) => {
      from.pause();
      void delay(chunk.length / bytesPerMs).then(() => {
        to.write(chunk);
        from.resume();
      });
    });
    for (const [one, other] of [
      [from, to],
      [to, from],
    ] as const)
      one.on("error", () => other.destroy()).on("close", () => other.destroy());
  });
  let port = 0;
  await using pair = await pairOf("slow", async (real) => {
    port = real;
    proxy.listen(0, "127.0.0.1");
    await once(proxy, "listening");
    return (proxy.address() as AddressInfo).port;
  });
  const { a, b, heard } = pair;
  for (const name of ["one", "two", "three"]) a.send(b.id, note(name, MESSAGE_BYTES_MAX - 1_000));
  await eventually("all three arrived", () => heard.messages.length === 3, 60_000);
  assert.equal(a.counters().dropped, 0);
  proxy.close();
});

test("network: gossip that a busy node ignored: it is delivered when it is published again", async (t) => {
  const world = await openWorld(t);
  await using pair = await pairOf("busy");
  const { a, heard } = pair;
  const message = note("said twice");
  heard.validity = "ignore";
  await eventually("the first one is heard", async () => {
    a.publish(message);
    await world.rest();
    return heard.gossip.length > 0;
  });
  const before = heard.gossip.length;
  heard.validity = "accept";
  await eventually("it is heard again", async () => {
    a.publish(message);
    await world.rest();
    return heard.gossip.length > before;
  });
});
