/** The escrow's stored form, how often a machine tries to deliver it, and a new sage's first request. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import { signStandby } from "../../../../sage/index.ts";
import { LwwMap } from "../../../../src/node/desk/index.ts";
import { sealEscrow } from "../../../../src/node/escrow/contents.ts";
import { Escrow, openEscrow } from "../../../../src/node/escrow/index.ts";
import { nodeIdOf } from "../../../../src/node/network/peer-ids.ts";
import { askAsNewcomer, serveSages } from "../../../../src/node/sages/index.ts";
import { secretKeyFor } from "../../../support/keys.ts";
import { MemoryStore } from "../../../support/memory-store.ts";
import { hall, idOf, SECRET } from "./hall.ts";

const CONTENTS = {
  contest: "c".repeat(64),
  keys: [{ problem: "sum", key: new Uint8Array(32).fill(1) }],
  beaconSecret: new Uint8Array(32).fill(2),
  token: "token",
  hasGuests: true,
  looks: "{}",
  notes: [{ key: "a", value: "b", at: 1, by: "Ann" }],
};

test("escrow: it has the bytes that 0.6.0 stored, and opens at every length around the end of a block", () => {
  const box = sealEscrow(SECRET, CONTENTS);
  assert.equal(hash("sha256", box), "7d8d789f5dd769d6fe32b6336dceb1272d42e5d255b1f1c36691f4d747fcfadc");
  const sizes = new Set();
  for (let length = 3800; length < 3900; length += 1) {
    const looks = "x".repeat(length);
    const sealed = sealEscrow(SECRET, { ...CONTENTS, looks });
    assert.equal(openEscrow(SECRET, sealed).looks, looks);
    sizes.add(sealed.length - box.length);
  }
  assert.deepEqual([...sizes], [0, 4096]);
});

/** Its peers never answer. `attempts` has the resolvers that make each attempt fail. */
async function laptopAmong(t, names, self = "laptop") {
  t.mock.timers.enable({ apis: ["setInterval"] });
  let nowMs = 0;
  t.mock.method(performance, "now", () => nowMs);
  const made = await hall(t);
  const attempts = [];
  const host = {
    handle: async () => {},
    getConnections(peer) {
      const name = names.find((each) => idOf(each) === nodeIdOf(peer));
      const newStream = () =>
        new Promise((_, reject) => attempts.push({ name, fail: () => reject(new Error("lost")) }));
      return [{ status: "open", newStream }];
    },
  };
  const peers = () => names.map((name) => ({ id: idOf(name), connected: name !== "away" }));
  const escrow = new Escrow({
    machine: { participant: { guests: { pages: [] } }, seats: () => made.seats },
    network: { id: idOf(self), host, peers },
    store: new MemoryStore(),
    desk: new LwwMap(new MemoryStore(), () => {}),
    dataDirectory: await made.directoryOf(self),
    organized: () => made.organized,
    onError: assert.ifError,
  });
  t.after(() => escrow.stop());
  await escrow.start();
  async function attemptsAfter(ms) {
    await delay(0);
    nowMs += ms;
    t.mock.timers.tick(500);
    await delay(0);
    return attempts.splice(0);
  }
  return { ...made, escrow, attemptsAfter };
}

test("escrow: a peer that does not take it is tried less and less often, but at least once a minute", async (t) => {
  const { attemptsAfter, escrow } = await laptopAmong(t, ["member", "away"]);
  let [attempt] = await attemptsAfter(0);
  assert.deepEqual(await attemptsAfter(1e6), [], "one delivery at a time");
  for (const ms of [500, 1500, 3500, 7500, 15_500, 31_500, 60_000]) {
    attempt.fail();
    assert.deepEqual(await attemptsAfter(ms - 1), []);
    [attempt] = await attemptsAfter(1);
    assert.equal(attempt.name, "member");
  }
  attempt.fail();
  escrow.stop();
  assert.deepEqual(await attemptsAfter(1e6), []);
});

test("escrow: eight members get it at a time, and a standby never waits for them", async (t) => {
  const { attemptsAfter, apply, appointmentOf } = await laptopAmong(t, [
    ..."a b c d e f g h i j".split(" "),
    "standby",
  ]);
  apply(signStandby(appointmentOf("standby"), true));
  const first = await attemptsAfter(0);
  assert.equal(first.map(({ name }) => name).join(" "), "a b c d e f g h standby");
  for (const attempt of first.slice(0, 2)) attempt.fail();
  assert.deepEqual(
    (await attemptsAfter(0)).map(({ name }) => name),
    ["i"],
  );
});

test("escrow: a machine that has the key but no seat delivers nothing", async (t) => {
  assert.deepEqual(await (await laptopAmong(t, ["member"], "removed")).attemptsAfter(0), []);
});

test("a new sage: it gets the secrets if the manifest names it, and is told if it is unknown or no one answers", async (t) => {
  const { start, contest, organized } = await hall(t);
  const { host, id, addresses } = await start("laptop");
  const credentials = { manifest: organized.manifest, chain: [], keys: [], token: "token", secret: null };
  await serveSages(host, contest, { credentialsFor: (client) => (client === idOf("partner") ? credentials : null) });
  const ask = (name, signal = t.signal, sages = [{ id, addresses }]) =>
    askAsNewcomer({ secretKey: secretKeyFor(name), contest, sages, signal });
  const [known, ...refused] = await Promise.all([
    ask("partner"),
    ask("stranger"),
    ask("other", AbortSignal.abort(), []),
  ]);
  assert.deepEqual([known.token, refused], ["token", ["unknown", "unreachable"]]);
});
