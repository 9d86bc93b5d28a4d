/** Whom a node asks for which chunks, and which chunks it gives to whom. Peers, disks and time are simulated. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { codec, hashOf } from "../../../../protocol/model/index.ts";
import { askForHolding, fetchBundle, openIndex, serveBundles } from "../../../../src/node/bundles/index.ts";
import { Turns } from "../../../../src/node/bundles/turns.ts";
import { answer, bitsOf, question } from "../../../../src/node/bundles/wire.ts";
import { framePrefix, framesOf } from "../../../../src/node/network/frames.ts";
import { BUNDLE_CHUNK_BYTES } from "../../../../src/node/network/limits.ts";
import { connectionTo, hostWith } from "../../../support/memory-streams.ts";
import { signerNamed } from "../../../support/signers.ts";
import { virtualTime } from "../../../support/virtual-time.ts";

const NOTHING = new Uint8Array(0);
const FRAME_BYTES = 10_000;
const upTo = (count) => Array.from({ length: count }, (_, chunk) => chunk);
const INDEX = codec.struct({ length: codec.integer(1, 2 ** 30), chunks: codec.bytes(FRAME_BYTES) });

/** A chunk is one byte here: its own number. */
function bundleOf(count) {
  const encoded = codec.encode(INDEX, { length: count * BUNDLE_CHUNK_BYTES, chunks: new Uint8Array(32 * count) });
  return { id: hashOf(encoded), encoded, count, index: openIndex(hashOf(encoded), encoded) };
}

/** Sends chunk 0, in 40 seconds. */
async function trickle(stream, bytesPerSecond) {
  stream.send(framePrefix(40 * bytesPerSecond));
  for (let second = 0; second < 40; second += 1) {
    await new Promise((resolve) => void setTimeout(resolve, 1000));
    stream.send(new Uint8Array(bytesPerSecond));
  }
}

/** Answers with up to four of the wanted chunks, unless its options say otherwise. */
async function play(
  stream,
  { count, encoded },
  { has = () => true, reply = (usual) => usual, send = (chunk) => chunk, bytesPerSecond },
  onAsked,
) {
  const frames = framesOf(stream, { maxDataLength: FRAME_BYTES });
  try {
    for (;;) {
      const asked = codec.decode(question, (await frames.read()).subarray(), FRAME_BYTES);
      onAsked(asked);
      const told = await reply(
        { index: asked.index ? encoded : NOTHING, have: bitsOf(count, has), chunks: asked.wanted.slice(0, 4) },
        asked,
      );
      await frames.write(told === "nonsense" ? Uint8Array.of(1) : codec.encode(answer, told));
      for (const chunk of told.chunks ?? []) {
        if (bytesPerSecond === undefined) await frames.write(Uint8Array.of(send(chunk)));
        else await trickle(stream, bytesPerSecond);
      }
    }
  } catch (error) {
    stream.abort(error);
  }
}

/** `peers` has each peer's options by its name. Nothing is shuffled, so they are tried in that order. */
function fetching(t, count, peers, { knowsIndex = true, failure, random = 0.999, contestants } = {}) {
  t.mock.method(Math, "random", () => random);
  const time = virtualTime(t);
  const bundle = bundleOf(count);
  const [asked, missing, stopping] = [[], new Set(upTo(count)), new AbortController()];
  const connections = Object.entries(peers).map(([name, options]) =>
    connectionTo(
      name,
      (stream) => play(stream, bundle, options, (request) => asked.push({ name, atMs: time.elapsedMs(), ...request })),
      options,
    ),
  );
  const state = { closed: 0 };
  const partial = {
    index: bundle.index,
    missing,
    close: async () => (state.closed += 1),
    async put(chunk, [byte]) {
      if (failure !== undefined) throw failure;
      return byte === chunk && (missing.delete(chunk) || true);
    },
  };
  const files = {
    isComplete: async () => missing.size === 0,
    index: async () => (knowsIndex ? bundle : undefined),
    resume: async () => partial,
  };
  const options = {
    host: hostWith(connections),
    files,
    sources: () => connections.map(({ id }) => id),
    swarm: contestants && { knownContestants: contestants, isSage: (id) => id === connections[0].id },
    signal: stopping.signal,
  };
  async function fetch() {
    try {
      return await time.until(fetchBundle(bundle.id, options));
    } finally {
      assert.ok(
        connections.every(({ streams }) => streams.every(({ isAborted }) => isAborted)),
        "every stream is closed",
      );
    }
  }
  const of = (name) => asked.filter((each) => each.name === name);
  return {
    fetch,
    time,
    asked,
    of,
    missing,
    state,
    stopping,
    connections,
    wantedFrom: (name) => [...new Set(of(name).flatMap(({ wanted }) => wanted))],
  };
}

const EMPTY = { has: () => false };
const broken = () => Promise.reject(new Error("gone"));

test("fetching: a single peer is first asked what it has, and then for 24 chunks at a time, without a pause", async (t) => {
  const { fetch, asked, state } = fetching(t, 30, { a: {} });
  assert.deepEqual([await fetch(), await fetch(), state.closed], [true, true, 1]);
  assert.deepEqual(
    asked.map(({ wanted }) => wanted.length),
    [0, 24, 24, 22, 18, 14, 10, 6, 2],
  );
  assert.ok(asked.every(({ index, insist, atMs }) => !index && insist && atMs === 0));
});

for (const [bytesPerSecond, isFetched] of [
  [5000, true],
  [100, false],
]) {
  test(`fetching: a chunk at ${bytesPerSecond} bytes a second is ${isFetched ? "waited for" : "given up"}`, async (t) => {
    assert.equal(await fetching(t, 1, { a: { bytesPerSecond } }).fetch(), isFetched);
  });
}

test("fetching: chunks are wanted in a random order", async (t) => {
  const { fetch, asked } = fetching(t, 4, { a: {} }, { random: 0.4 });
  await fetch();
  assert.deepEqual(asked[1].wanted, [2, 0, 3, 1]);
});

test("fetching: the index comes from the first direct peer with the right one, which is then asked first", async (t) => {
  const liar = { reply: (usual) => ({ ...usual, index: bundleOf(2).encoded }) };
  const peers = {
    far: { relay: "liar" },
    gone: { reply: broken },
    empty: { reply: (usual) => ({ ...usual, index: NOTHING }) },
    liar,
    honest: {},
    later: {},
  };
  const { fetch, asked } = fetching(t, 1, peers, { knowsIndex: false });
  assert.equal(await fetch(), true);
  assert.deepEqual(
    asked.map(({ name, index }) => name + (index ? "?" : "")),
    ["gone?", "empty?", "liar?", "honest?", "honest", "honest"],
  );
  assert.ok(asked.every(({ index, insist, wanted }) => !index || (!insist && wanted.length === 0)));
});

for (const knowsIndex of [true, false]) {
  test(`fetching: after a stop no one is asked, ${knowsIndex ? "with" : "without"} the index`, async (t) => {
    const { fetch, connections, state, stopping } = fetching(t, 1, { a: {} }, { knowsIndex });
    stopping.abort();
    assert.deepEqual([await fetch(), connections[0].streams, state.closed], [false, [], 0]);
  });
}

for (const [count, names] of [
  [30, "abcdef"],
  [2, "ab"],
] as const) {
  test(`fetching: ${count} missing chunks: ${names.length} peers are asked at once, for different chunks`, async (t) => {
    const { fetch, asked, of } = fetching(t, count, Object.fromEntries("abcdefgh".split("").map((name) => [name, {}])));
    assert.equal(await fetch(), true);
    assert.deepEqual(
      [[...new Set(asked.map(({ name }) => name))].join(""), asked.some(({ insist }) => insist)],
      [names, false],
    );
    assert.deepEqual([...of("a")[1].wanted, ...of("b")[1].wanted], upTo(count));
  });
}

test("fetching: no chunk is sent twice, although each peer gives only a few of those that were wanted", async (t) => {
  const sent = [];
  const peer = {
    send(chunk) {
      sent.push(chunk);
      return chunk;
    },
  };
  const { fetch } = fetching(t, 30, Object.fromEntries("abcdef".split("").map((name) => [name, peer])));
  assert.equal(await fetch(), true);
  assert.deepEqual(
    sent.toSorted((a, b) => a - b),
    upTo(30),
  );
});

test("fetching: a peer that has everything is spared while one with a part can still give", async (t) => {
  const { fetch, of, wantedFrom } = fetching(t, 40, { part: { has: (chunk) => chunk < 39 }, whole: {} });
  assert.equal(await fetch(), true);
  assert.deepEqual([wantedFrom("whole"), wantedFrom("part").length, of("whole").at(-1).atMs], [[39], 39, 120]);
});

test("fetching: peers that leave the chunks to others are asked to give them anyway after 1.5 s", async (t) => {
  const reluctant = { reply: (usual, { insist }) => (insist ? usual : { ...usual, chunks: [] }) };
  const { fetch, asked } = fetching(t, 8, { a: reluctant, b: reluctant });
  assert.equal(await fetch(), true);
  const { atMs } = asked.find(({ insist }) => insist);
  assert.ok(atMs > 1_500 && atMs <= 1_700, `${atMs} ms`);
});

const behind = (relay) => ({ far: { relay: "relay" }, relay });
for (const [what, relay, wanted] of [
  ["has everything", {}, []],
  ["has a part", { has: (chunk) => chunk < 6 }, [6, 7]],
  ["fails", { reply: broken }, upTo(8)],
  ["sends nonsense", { reply: () => "nonsense" }, upTo(8)],
] as const) {
  test(`fetching: the relay ${what}: only what it cannot give is fetched through it`, async (t) => {
    const { fetch, asked, wantedFrom, connections } = fetching(t, 8, behind(relay));
    assert.deepEqual(
      [await fetch(), asked[0].name, wantedFrom("far"), connections[0].streams.length],
      [true, "relay", wanted, Math.sign(wanted.length)],
    );
  });
}

for (const [what, peer, requests] of [
  ["drops the stream", { reply: broken }, 1],
  ["sends nonsense", { reply: () => "nonsense" }, 1],
  [
    "sends a chunk that was not wanted",
    { reply: (usual, { wanted }) => ({ ...usual, chunks: wanted.length > 0 ? [0, 9] : [] }) },
    2,
  ],
  ["sends wrong bytes", { send: () => 99 }, 2],
] as const) {
  test(`fetching: the only peer ${what}: the attempt ends at once`, async (t) => {
    const { fetch, asked, time, missing } = fetching(t, 2, { a: peer });
    assert.deepEqual([await fetch(), asked.length, time.elapsedMs(), missing.size], [false, requests, 0, 2]);
  });
}

test("fetching: without a chunk the attempt ends after 8 s; a peer that failed rests for 3 s, and a liar throughout", async (t) => {
  const { fetch, of, time, connections } = fetching(t, 8, {
    empty: EMPTY,
    gone: { reply: broken },
    liar: { send: () => 99 },
  });
  assert.equal(await fetch(), false);
  assert.deepEqual(
    [of("gone").map(({ atMs }) => Math.floor(atMs / 1_000)), of("liar").filter(({ atMs }) => atMs < 8_000).length],
    [[0, 3, 6], 2],
  );
  assert.deepEqual(
    of("empty")
      .slice(0, 4)
      .map(({ atMs }) => atMs),
    [0, 0, 120, 240],
  );
  assert.deepEqual(
    [Math.floor(time.elapsedMs() / 200), connections[0].streams.length],
    [40, Math.ceil(of("empty").length / 12)],
  );
});

const stingy = { reply: (usual) => ({ ...usual, chunks: [] }) };
for (const [what, count, peer, requests] of [
  ["has nothing", 8, EMPTY, 3],
  ["gives nothing, while few chunks are missing", 5, stingy, 3],
  ["gives nothing, while many are missing", 8, stingy, 12],
] as const) {
  test(`fetching: a peer that ${what} makes room for another after ${requests} requests`, async (t) => {
    const idle = upTo(Math.min(6, count)).map((number) => [`idle ${number}`, peer]);
    const { fetch, asked } = fetching(t, count, { ...Object.fromEntries(idle), good: {} });
    assert.equal(await fetch(), true);
    const before = asked.slice(
      0,
      asked.findIndex(({ name }) => name === "good"),
    );
    assert.equal(before.filter(({ name }) => name === "idle 0").length, requests);
  });
}

for (const [code, isOwn] of [
  ["ENOSPC", true],
  ["EACCES", true],
  ["ECONNRESET", false],
  ["EIOX", false],
  ["XEIO", false],
] as const) {
  test(`fetching: ${code} while a chunk is stored ${isOwn ? "is thrown" : "only ends the attempt"}`, async (t) => {
    const { fetch, state } = fetching(t, 1, { a: {} }, { failure: Object.assign(new Error("failed"), { code }) });
    assert.deepEqual([await fetch().catch((error) => error.code), state.closed], [isOwn && code, 1]);
  });
}

test("holding: a peer's chunks are counted for each bundle, and any failure is no answer", async () => {
  const asked = [];
  const peers = {
    good: { has: (chunk) => chunk !== 3 },
    nonsense: { reply: () => "nonsense" },
    gone: { reply: broken },
  };
  const bundle = bundleOf(11);
  const connections = Object.entries(peers).map(([name, options]) =>
    connectionTo(name, (stream) => play(stream, bundle, options, (request) => asked.push(request)), { relay: "relay" }),
  );
  const counts = [];
  for (const name of [...Object.keys(peers), "stranger"])
    counts.push(await askForHolding(hostWith(connections), signerNamed(name).id, [bundle.id, bundle.id]));
  assert.deepEqual(counts, [[10, 10], undefined, undefined, undefined]);
  assert.deepEqual(asked[0], { bundle: bundle.id, index: false, wanted: [], insist: false });
  assert.ok(connections.every(({ streams }) => streams[0].isAborted));
});

for (const count of [1, 30])
  test(`fetching: a slow peer holds some of ${count} chunks: the sage is asked too, and the slow one is not awaited`, async (t) => {
    // This draw puts the slow peer first.
    const { fetch, time, wantedFrom } = fetching(
      t,
      count,
      { sage: {}, slow: { bytesPerSecond: 5000 } },
      { contestants: 2, random: 0 },
    );
    assert.equal(await fetch(), true);
    assert.ok(wantedFrom("slow").length > 0);
    assert.ok(time.elapsedMs() < 600, `${time.elapsedMs()} ms`);
  });

const SAGE = { reply: (usual, { insist }) => (insist ? usual : { ...usual, chunks: [] }) };

for (const { situation, peers, contestants, fromMs, toMs } of [
  { situation: "in a crowd", peers: { sage: SAGE, other: EMPTY }, contestants: 31, fromMs: 9_900, toMs: 12_000 },
  { situation: "without a neighbour", peers: { sage: SAGE }, contestants: 31, fromMs: 3_000, toMs: 4_000 },
  {
    situation: "if it could serve everyone sooner",
    peers: { sage: SAGE, other: EMPTY },
    contestants: 1,
    fromMs: 1_600,
    toMs: 2_200,
  },
])
  test(`fetching: ${situation}, a sage is asked to repeat itself after ${fromMs} ms, and then without a pause`, async (t) => {
    const { fetch, of } = fetching(t, 8, peers, { contestants });
    assert.equal(await fetch(), true);
    const times = of("sage").flatMap(({ insist, atMs }) => (insist ? [atMs] : []));
    assert.ok(times[0] >= fromMs && times.at(-1) <= toMs, times.join());
  });

/** A node that has all of six chunks but the last. `open` returns a function that asks it over a new stream. */
async function serving(t, { read = async (chunk) => Uint8Array.of(chunk), isSage = false } = {}) {
  t.mock.method(Math, "random", () => 0);
  const time = virtualTime(t);
  const { id, index, encoded } = bundleOf(6);
  const holding = { index, encodedIndex: encoded, has: (chunk) => chunk !== 5, read };
  const host = {
    handle: (_name, serve, limits) => Object.assign(host, { serve, limits }),
  };
  const counters = await serveBundles(
    host,
    {
      holding: async (wanted) => (wanted === "0".repeat(64) ? undefined : holding),
    },
    () => isSage,
  );
  async function open(name = "peer") {
    const connection = connectionTo(name, (stream) => host.serve(stream, connection));
    const frames = framesOf(await connection.newStream("", {}), { maxDataLength: FRAME_BYTES });
    return async (wanted, more = {}) => {
      await frames.write(
        wanted === "nonsense"
          ? Uint8Array.of(1)
          : codec.encode(question, { bundle: id, index: false, insist: false, wanted, ...more }),
      );
      const told = codec.decode(answer, (await frames.read()).subarray(), FRAME_BYTES);
      for (const chunk of told.chunks) assert.deepEqual([...(await frames.read()).subarray()], [chunk]);
      return told;
    };
  }
  return { open, ask: await open(), time, counters, encoded, host };
}

test("serving: an answer has the index on request, the chunks that are here, and nothing for an unknown bundle", async (t) => {
  const { ask, encoded, counters, host } = await serving(t);
  const have = Uint8Array.of(0b1111_1000);
  assert.deepEqual(await ask([], { index: true }), { index: encoded, have, chunks: [] });
  assert.deepEqual(await ask([4, 4, 5, 6]), { index: NOTHING, have, chunks: [4] });
  assert.deepEqual(await ask([1], { bundle: "0".repeat(64), index: true }), {
    index: NOTHING,
    have: NOTHING,
    chunks: [],
  });
  await assert.rejects(ask("nonsense"), /malformed question/);
  assert.deepEqual(counters, { uploadedBytes: 1, uploadedChunks: 1 });
  assert.deepEqual(host.limits, { maxInboundStreams: 4, maxOutboundStreams: 4, runOnLimitedConnection: true });
});

test("serving: the four rarest chunks go first, and each twice in a minute unless the peer insists", async (t) => {
  const { ask, time } = await serving(t);
  const given = async (wanted, more) => (await ask(wanted, more)).chunks.join("");
  assert.equal(await given(upTo(5)), "0123");
  await time.pass(30_000);
  assert.deepEqual(
    [await given(upTo(5)), await given(upTo(5)), await given([0], { insist: true })],
    ["4012", "34", "0"],
  );
  await time.pass(30_000);
  assert.equal(await given(upTo(5)), "");
  await time.pass(1);
  assert.deepEqual([await given(upTo(5)), await given([1]), await given([1])], ["1230", "1", ""]);
});

test("serving: a sage repeats itself for two peers, but not for a third until they are done", async (t) => {
  const { open, time } = await serving(t, { isSage: true });
  const given = async (name) => (await (await open(name))([0])).chunks.length;
  assert.deepEqual([await given("a"), await given("b"), await given("c")], [1, 1, 0]);
  await time.pass(5_000);
  assert.equal(await given("c"), 1);
});

for (const [crowd, seconds] of [
  [4, 3],
  [30, 11],
])
  test(`serving: ${crowd} peers keep asking, because the others are slow: a sage serves them after ${seconds} s`, async (t) => {
    const { open, time } = await serving(t, { isSage: true });
    const peers = await Promise.all(upTo(crowd).map((name) => open(`peer ${name}`)));
    const served = [];
    for (let second = 0; second <= seconds; second += 1) {
      const answers = await Promise.all(peers.map((ask) => ask([0])));
      served.push(answers.filter(({ chunks }) => chunks.length > 0).length);
      await time.pass(1000);
    }
    assert.deepEqual(served.slice(1), [...Array(seconds - 1).fill(0), crowd]);
  });

test("serving: a sage gives a crowd each chunk once, and again only if a peer insists after it has had time to spread", async (t) => {
  const { open, time } = await serving(t, { isSage: true });
  async function given(wanted, more) {
    for (const name of "ab") await (await open(name))([5]);
    return (await (await open())(wanted, more)).chunks.join("");
  }
  assert.deepEqual([await given(upTo(5)), await given(upTo(5)), await given([4], { insist: true })], ["0123", "4", ""]);
  await time.pass(20_000);
  assert.deepEqual([await given(upTo(5)), await given([4], { insist: true })], ["", "4"]);
  await time.pass(61_000);
  assert.equal(await given(upTo(5)), "0123", "a later crowd gets its own copy");
});

test("serving: what was given is remembered for 128 bundles", async (t) => {
  const { ask } = await serving(t);
  const askOther = (number) => ask([0], { bundle: `${number}`.padStart(64, "0") });
  for (const _ of [1, 2]) await ask([0]);
  for (let number = 1; number < 128; number += 1) await askOther(number);
  assert.deepEqual((await ask([0])).chunks, []);
  await askOther(128);
  assert.deepEqual((await ask([0])).chunks, [0]);
});

test("serving: six uploads run at once, 256 wait, and further peers get an answer without chunks", async (t) => {
  const disk = Promise.withResolvers();
  let reads = 0;
  const { open, ask, time } = await serving(t, {
    read: (chunk) => (reads += 1) && disk.promise.then(() => Uint8Array.of(chunk)),
  });
  const askAlone = async () => (await open())([0], { insist: true });
  const uploads = upTo(6).map(askAlone);
  await time.pass(0);
  assert.deepEqual((await ask([])).chunks, []);
  uploads.push(...upTo(256).map(askAlone));
  await time.pass(0);
  assert.deepEqual([(await askAlone()).chunks, reads], [[], 6]);
  disk.resolve();
  assert.ok((await Promise.all(uploads)).every(({ chunks }) => chunks.length === 1));
});

test("turns: a turn that ends while no one waits is free again, and only once", async () => {
  const turns = new Turns(1);
  (await turns.take())();
  await turns.take();
  void turns.take();
  assert.equal(turns.waiting, 1);
});
