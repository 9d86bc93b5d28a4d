/** A seat moves between running machines: it is transferred, taken over, taken back or removed. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { contestIdOf, decodeBody, hashOfText, Seats, signManifest } from "../../../../protocol/model/index.ts";
import { recoveryKeyFor } from "../../../../protocol/model/recovery-key.ts";
import { publicIdOf } from "../../../../protocol/model/secrecy.ts";
import { signStandby, signTakeover } from "../../../../sage/index.ts";
import { SAGE_STARTED } from "../../../../sessions/core/index.ts";
import { plainManifest } from "../../../../sim/contest/plain-manifest.ts";
import { serveChanges } from "../../../../src/node/desk/exchange.ts";
import { LwwMap } from "../../../../src/node/desk/index.ts";
import { fastSigner, fastVerifier } from "../../../../src/node/identity/index.ts";
import { loadOrganized } from "../../../../src/node/organizer/index.ts";
import { Authority, speaksForContest } from "../../../../src/node/runtime/authority.ts";
import { askForCondition, askForCredentials, serveSages } from "../../../../src/node/sages/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { instantWaits } from "../../../support/instant-waits.ts";
import { secretKeyFor } from "../../../support/keys.ts";
import { linkedHosts } from "../../../support/linked-hosts.ts";
import { MemoryStore } from "../../../support/memory-store.ts";
import { signerNamed } from "../../../support/signers.ts";

const [SAGE, HEIR, PARTNER, STRANGER] = ["sage", "heir", "partner", "stranger"].map(signerNamed);
const SECRET = new Uint8Array(16).fill(7);
const RECOVERY_KEY = fastSigner(recoveryKeyFor(SECRET, "sign"));
const MANIFEST = plainManifest(SAGE.id, {
  recoveryKey: RECOVERY_KEY.id,
  sages: [SAGE, PARTNER].map(({ id }) => ({ id, addresses: [] })),
});
const ORGANIZED = {
  manifest: signManifest(SAGE, MANIFEST),
  problemKeys: [{ problem: "hello", key: secretKeyFor("problem") }],
  secret: secretKeyFor("beacon"),
  token: "token",
  seat: SAGE.id,
  listen: [],
  recoverySecret: SECRET,
};
const contest = contestIdOf(ORGANIZED.manifest);
const OWN_ADDRESSES = ["/ip4/192.0.2.1/tcp/1"];
const PEER_ADDRESSES = ["/ip4/192.0.2.2/tcp/2"];
const CONDITION = { disk: "low", isShortOfMemory: true, reach: "relayed" };
const SERVING = { holdsSeat: true, registered: 3 };

/** All machines see the same seats, as if gossip were instant. */
function hall(t) {
  const clock = instantWaits(t);
  const links = linkedHosts();
  const seats = new Seats(MANIFEST);
  const apply = (message) => seats.apply(message, fastVerifier, contest);
  const appointmentOf = ({ id }) => ({
    key: RECOVERY_KEY,
    contest,
    seats,
    seat: SAGE.id,
    to: id,
    addresses: [],
    now: 1,
  });

  /** `own.sage`, `own.replies` and `own.isDelivering` are what the test can change. */
  async function start(signer, organized, options = {}) {
    const own = { sage: null, seats, replies: {}, hasBundles: true, isDelivering: true, events: [], delivered: [] };
    own.participant = {
      live: null,
      now: 0,
      secrets: {},
      manifest: null,
      joining: {},
      lobby: { facts: new Map() },
    };
    own.desk = new LwwMap(new MemoryStore(), () => {});
    own.host = links.hostOf(signer.id);
    const machine = {
      participant: own.participant,
      manifest: () => MANIFEST,
      seats: () => own.seats,
      sage: () => own.sage,
      attachSage: (config, records) => own.events.push(["attached", config, records]),
    };
    const authority = new Authority(
      {
        contest,
        signer,
        machine,
        host: own.host,
        desk: own.desk,
        logger: { info: (...line) => own.events.push(line), error: (...line) => own.events.push(line) },
        addressesOf: () => PEER_ADDRESSES,
        ownAddresses: () => OWN_ADDRESSES,
        listening: () => ["/ip4/0.0.0.0/tcp/1"],
        async command(body) {
          own.events.push(body);
          return own.replies[body.type]?.();
        },
        deliver({ kind, body }) {
          const { messages } = decodeBody(kind, body);
          own.delivered.push(...messages);
          if (own.isDelivering) messages.forEach(apply);
        },
        sageConfig: ({ token }) => token,
        hasBundles: async () => own.hasBundles,
        fetchDesk: async () => true,
        onAttached: () => own.events.push("is a sage"),
        condition: () => CONDITION,
        ...options,
      },
      organized,
    );
    await serveSages(own.host, contest, authority);
    await serveChanges(own.host, contest, (client) => authority.deskFor(client) ?? undefined);
    return Object.assign(own, { authority });
  }

  return {
    ...links,
    clock,
    seats,
    apply,
    start,
    passSeat: (to) => signTakeover(appointmentOf(to), null).forEach(apply),
    setStandby: (node, isStandby = true) => assert.ok(apply(signStandby(appointmentOf(node), isStandby))),
  };
}

const TRANSFERRED = { type: "transferred", to: HEIR.id, seats: [SAGE.id] };
const REFUSED = { type: "failed", code: "no-authority", reason: "the machine says no" };

test("hand-over: it is done only once the new holder serves and knows every registration", async (t) => {
  const { start, clock } = hall(t);
  const [sage, heir] = [await start(SAGE, ORGANIZED), await start(HEIR)];
  sage.sage = SERVING;
  sage.replies.transfer = () => TRANSFERRED;
  const steps = [{ holdsSeat: false, registered: 3 }, { ...SERVING, registered: 2 }, SERVING];
  clock.onWait = () => (heir.sage = steps.shift());
  assert.deepEqual([await sage.authority.transferTo(HEIR.id), clock.ms], [TRANSFERRED, 300]);
  assert.deepEqual(sage.events, [{ type: "transfer", to: HEIR.id, addresses: PEER_ADDRESSES }]);
});

test("hand-over: the new holder is silent for 20 s: that is said, and repeating the command checks again", async (t) => {
  const { start, clock, disconnected, passSeat } = hall(t);
  const [sage, heir] = [await start(SAGE, ORGANIZED), await start(HEIR)];
  sage.replies.transfer = () => TRANSFERRED;
  disconnected.add(HEIR.id);
  const { reason, ...pending } = await sage.authority.transferTo(HEIR.id);
  assert.deepEqual([pending, clock.ms], [{ type: "failed", code: "hand-over-pending" }, 20_000]);
  assert.match(reason, /leave this sage running/);

  sage.replies.transfer = () => REFUSED;
  disconnected.clear();
  heir.sage = SERVING;
  assert.equal(await sage.authority.transferTo(HEIR.id), REFUSED);
  passSeat(HEIR);
  assert.deepEqual(await sage.authority.transferTo(HEIR.id), { ...TRANSFERRED, seats: [] });
  sage.authority.stop();
  assert.equal((await sage.authority.transferTo(HEIR.id)).code, "hand-over-pending");
});

test("taking back: the holder signs the seat back when it is asked", async (t) => {
  const { start, passSeat, seats } = hall(t);
  const [sage, heir] = [await start(SAGE, ORGANIZED), await start(HEIR)];
  passSeat(HEIR);
  const replies = [() => REFUSED, () => (passSeat(SAGE), TRANSFERRED)];
  heir.replies["give-back"] = () => replies.shift()();
  assert.deepEqual(await sage.authority.takeBack(false), { type: "taken-back", from: HEIR.id, forced: false });
  const request = { type: "give-back", seat: SAGE.id, addresses: PEER_ADDRESSES };
  assert.deepEqual([heir.events, sage.delivered.length], [[request, request], seats.chain.length]);
});

test("taking back: a silent holder is waited for 20 s, or deposed after 5 s with force", async (t) => {
  const { start, passSeat, clock, disconnected } = hall(t);
  const { authority, replies, events, participant } = await start(SAGE, ORGANIZED);
  passSeat(HEIR);
  disconnected.add(HEIR.id);
  const { reason, ...unreachable } = await authority.takeBack(false);
  assert.deepEqual([unreachable, clock.ms, events], [{ type: "failed", code: "unreachable" }, 20_000, []]);
  assert.match(reason, new RegExp(`${HEIR.id}.*--reclaim`));

  replies.reclaim = () => TRANSFERRED;
  assert.deepEqual(await authority.takeBack(true), { type: "taken-back", from: HEIR.id, forced: true });
  assert.equal(clock.ms, 25_000);

  replies.reclaim = () => REFUSED;
  authority.stop();
  participant.live = { chain: { committed: { head: "head" } } };
  assert.deepEqual([await authority.takeBack(true), clock.ms], [REFUSED, 25_000]);
  assert.deepEqual(
    events,
    [undefined, "head"].map((head) => ({ type: "reclaim", addresses: OWN_ADDRESSES, head })),
  );
});

test("taking back: only a sage without its seat can do it", async (t) => {
  const { start } = hall(t);
  for (const [signer, reason] of [
    [STRANGER, "this node is not one of the contest's sages"],
    [SAGE, "this node already has its authority"],
  ])
    assert.deepEqual(await (await start(signer)).authority.takeBack(false), { ...REFUSED, reason });
});

test("removing: a standby is dismissed, and a holder loses its seat to the machine that removes it", async (t) => {
  const { start, seats, setStandby, passSeat } = hall(t);
  const { authority, delivered } = await start(SAGE, ORGANIZED);
  for (const { id } of [STRANGER, PARTNER]) assert.deepEqual([await authority.remove(id), delivered], [false, []]);
  setStandby(HEIR);
  assert.deepEqual([await authority.remove(HEIR.id), delivered.length, seats.standbys()], [true, 1, []]);
  setStandby(HEIR);
  passSeat(HEIR);
  assert.equal(await authority.remove(HEIR.id), true);
  assert.deepEqual(
    [seats.holderOf(SAGE.id), seats.isHolder(HEIR.id), seats.addressesOf(HEIR.id)],
    [SAGE.id, false, []],
  );
});

test("removing: it waits up to 5 s for the machine to apply the removal", async (t) => {
  const { start, setStandby, clock, apply } = hall(t);
  const sage = await start(SAGE, ORGANIZED);
  setStandby(HEIR);
  sage.isDelivering = false;
  assert.deepEqual([await sage.authority.remove(HEIR.id), clock.ms], [false, 5000]);
  clock.onWait = () => sage.delivered.forEach(apply);
  assert.deepEqual([await sage.authority.remove(HEIR.id), clock.ms], [true, 5100]);
});

test("a machine that knows no seats yet gives out nothing and changes nothing", async (t) => {
  const { start } = hall(t);
  const sage = await start(SAGE, ORGANIZED);
  const { authority } = Object.assign(sage, { seats: null });
  assert.deepEqual([authority.credentialsFor(SAGE.id), await authority.giveBackTo(HEIR.id)], [null, null]);
  assert.deepEqual([await authority.remove(HEIR.id), await authority.replaceRecoveryKey()], [false, false]);
  assert.equal((await authority.takeBack(true)).code, "no-authority");
  await authority.takeOver();
  assert.deepEqual([sage.events, authority.deskFor(SAGE.id)], [[], null]);
  assert.equal(speaksForContest({ manifest: () => null, seats: () => new Seats(MANIFEST) }, SAGE.id), false);
  const { authority: member } = await start(STRANGER);
  assert.deepEqual([await member.remove(SAGE.id), await member.replaceRecoveryKey()], [false, false]);
  assert.equal(member.credentialsFor(SAGE.id), null);
});

test("replacing the recovery key: the new key is stored with its announcement, and the standbys are removed", async (t) => {
  const { start, seats, setStandby } = hall(t);
  const dataDirectory = await temporaryDirectory(t);
  const { authority, participant } = await start(SAGE, ORGANIZED, { dataDirectory });
  assert.equal(participant.secrets.recoverySecret, SECRET);
  setStandby(HEIR);
  assert.deepEqual(await Promise.all([authority.replaceRecoveryKey(), authority.replaceRecoveryKey()]), [true, false]);
  const second = authority.organized.recoverySecret;
  assert.equal(await authority.replaceRecoveryKey(), true);

  const { recoverySecret, formerRecoveryKeys, authorities, token } = await loadOrganized(dataDirectory);
  assert.deepEqual(
    [seats.recoveryKey, seats.standbys(), seats.addressesOf(SAGE.id), authorities.length, token],
    [publicIdOf(recoveryKeyFor(recoverySecret, "sign")), [], OWN_ADDRESSES, seats.chain.length, "token"],
  );
  assert.deepEqual(participant.secrets.recoverySecret, recoverySecret);
  assert.deepEqual(
    formerRecoveryKeys,
    [SECRET, second].map((secret) => recoveryKeyFor(secret, "sign")),
  );
  const outdated = await start(HEIR, ORGANIZED);
  assert.deepEqual([await outdated.authority.replaceRecoveryKey(), outdated.delivered], [false, []]);
});

test("replacing the recovery key: it has failed if the machine has not applied it after 20 s", async (t) => {
  const { start, clock } = hall(t);
  const sage = await start(SAGE, ORGANIZED, { dataDirectory: await temporaryDirectory(t) });
  sage.isDelivering = false;
  assert.deepEqual([await sage.authority.replaceRecoveryKey(), clock.ms], [false, 20_000]);
});

test("taking over: the new holder waits for a sage, and stores its secrets and its desk", async (t) => {
  const { start, passSeat, clock, disconnected, opened } = hall(t);
  const dataDirectory = await temporaryDirectory(t);
  const [sage, heir] = [await start(SAGE, ORGANIZED), await start(HEIR, undefined, { dataDirectory })];
  await sage.desk.write("login", "password", "");
  await heir.authority.takeOver();
  assert.deepEqual([opened, heir.authority.organized], [[], undefined]);

  passSeat(HEIR);
  t.mock.method(heir.seats, "wasRemoved", () => false);
  disconnected.add(SAGE.id);
  clock.onWait = () => disconnected.clear();
  await Promise.all([heir.authority.takeOver(), heir.authority.takeOver()]);
  const stored = await loadOrganized(dataDirectory);
  for (const field of ["problemKeys", "secret", "token", "seat"]) assert.deepEqual(stored[field], ORGANIZED[field]);
  assert.deepEqual([stored.listen, stored.recoverySecret, clock.ms], [["/ip4/0.0.0.0/tcp/1"], undefined, 100]);
  assert.deepEqual(heir.desk.entries(), sage.desk.entries());
  assert.deepEqual(heir.events, [
    ["attached", "token", []],
    { type: SAGE_STARTED },
    "is a sage",
    [{ seats: [SAGE.id] }, "this node is a sage now"],
  ]);
  assert.deepEqual(
    opened.map(([, to]) => to),
    [RECOVERY_KEY, PARTNER, RECOVERY_KEY, SAGE, SAGE].map(({ id }) => id),
  );

  heir.sage = SERVING;
  await heir.authority.takeOver();
  assert.equal(heir.events.length, 4);
});

test("taking over: a standby gets no beacon secret, and takes no notes from a machine that was removed", async (t) => {
  const { start, setStandby, seats } = hall(t);
  const sage = await start(SAGE, ORGANIZED);
  const heir = await start(HEIR, undefined, { dataDirectory: await temporaryDirectory(t) });
  await sage.desk.write("login", "the thief's", "");
  setStandby(HEIR);
  t.mock.method(seats, "wasRemoved", (id) => id === SAGE.id);
  await heir.authority.takeOver();
  const { secret, seat } = heir.authority.organized;
  assert.deepEqual([secret, seat, heir.desk.entries()], [new Uint8Array(32), HEIR.id, []]);
  assert.equal(sage.authority.credentialsFor(SAGE.id).secret, null);
});

test("taking over: it ends when the node stops or loses the seat, and a failure is logged and can be retried", async (t) => {
  const { start, setStandby, clock } = hall(t);
  for (const end of [({ authority }) => authority.stop(), () => setStandby(HEIR, false)]) {
    const heir = await start(HEIR);
    if (!heir.seats.isHolder(HEIR.id)) setStandby(HEIR);
    clock.onWait = () => end(heir);
    await heir.authority.takeOver();
    assert.deepEqual(heir.events, []);
  }
  assert.equal(clock.ms, 200);

  const err = new Error("the disk is full");
  await start(SAGE, ORGANIZED);
  setStandby(HEIR);
  const { authority, events, desk } = await start(HEIR);
  t.mock.method(desk, "merge", () => Promise.reject(err));
  await authority.takeOver();
  await authority.takeOver();
  const line = [{ err }, "the authority could not be taken over"];
  assert.deepEqual(events, [line, line]);
});

/** The standby was started at second 90 of the contest, and it is now second 100. */
function liveWith({ startsAt = 0, behind = 0, isLogged = true, source } = {}) {
  const submissions = new Map(source?.at === undefined ? [] : [["id", { at: source.at }]]);
  return {
    basis: { startsAt },
    catchUp: { target: 1000 + behind },
    chain: { committed: { head: { index: 1000 } } },
    ledger: { submissions, administration: { seats: { isHolder: (id) => isLogged && id === HEIR.id } } },
    uncollected: new Map(
      source === undefined
        ? []
        : [
            ["unknown", 0],
            ["id", source.attempts],
          ],
    ),
  };
}

for (const [situation, live, serves] of [
  ["has everything", {}, true],
  ["is 64 blocks behind", { behind: 64 }, true],
  ["is 65 blocks behind", { behind: 65 }, false],
  ["is not named in the log yet", { isLogged: false, startsAt: 100_000 }, false],
  ["is not named in the log of a contest that has not started", { isLogged: false, startsAt: 100_001 }, true],
  ["lacks a source from before it was started", { source: { at: 89_999, attempts: 12 } }, false],
  ["has asked for that source 13 times", { source: { at: 89_999, attempts: 13 } }, true],
  ["lacks only a newer source", { source: { at: 90_000, attempts: 0 } }, true],
] as const) {
  test(`a standby that ${situation} is ${serves ? "ready" : "not ready"}`, async (t) => {
    const { start, clock } = hall(t);
    const heir = await start(HEIR, { ...ORGANIZED, authorities: [] });
    heir.sage = SERVING;
    clock.ms += 10_000;
    Object.assign(heir.participant, { live: liveWith(live), now: 100_000 });
    assert.deepEqual(await heir.authority.status(), { serves, registered: 3 });
  });
}

test("a sage is ready once it has its seat and the bundles, and a standby without a log after 5 s", async (t) => {
  const { start, clock } = hall(t);
  const [sage, heir] = [await start(SAGE, ORGANIZED), await start(HEIR, { ...ORGANIZED, authorities: [] })];
  const areReady = async () => [
    (await sage.authority.statusOf(SAGE.id)).serves,
    (await sage.authority.statusOf(HEIR.id)).serves,
  ];
  assert.deepEqual(await sage.authority.statusOf(HEIR.id), { serves: false, registered: 0 });
  [sage.sage, heir.sage, clock.ms] = [SERVING, SERVING, 4999];
  assert.deepEqual(await areReady(), [true, false]);
  [sage.hasBundles, clock.ms] = [false, 5000];
  assert.deepEqual(await areReady(), [false, true]);
});

test("requests between sages: only a sage of the same contest gets the condition and the secrets", async (t) => {
  const { start, hostOf, opened } = hall(t);
  const sage = await start(SAGE, ORGANIZED);
  await sage.desk.write("login", "password", "Ann");
  const answersFor = ({ id }, about = contest) =>
    Promise.all([askForCondition, askForCredentials].map((ask) => ask(hostOf(id), about, SAGE.id)));
  const [condition, credentials] = await answersFor(PARTNER);
  assert.deepEqual(condition, CONDITION);
  assert.deepEqual([credentials.keys.map(({ problem }) => problem), credentials.token], [["hello"], "token"]);
  assert.deepEqual(await answersFor(STRANGER), [undefined, undefined]);
  assert.deepEqual(await answersFor(PARTNER, hashOfText("another")), [undefined, undefined]);
  assert.equal(opened[0][2], "/dikast/sage/1", "released nodes ask under this name");
});

test("requests between sages: every condition of a machine can be reported", async (t) => {
  const { start, hostOf } = hall(t);
  for (const condition of [
    { disk: "roomy", isShortOfMemory: false, reach: "direct" },
    { disk: "nearly-full", isShortOfMemory: false, reach: "none" },
    { ...CONDITION, reach: null },
  ]) {
    await start(SAGE, ORGANIZED, { condition: () => condition });
    assert.deepEqual(await askForCondition(hostOf(PARTNER.id), contest, SAGE.id), condition);
  }
});

test("removing: the removal names the block of the log at which the organizer decided it", async (t) => {
  const { start, setStandby } = hall(t);
  const { authority, participant, delivered } = await start(SAGE, ORGANIZED);
  const head = { index: 7, term: 1, hash: hashOfText("block") };
  participant.live = {
    basis: { manifest: MANIFEST },
    chain: { committed: { head } },
    ledger: { facts: {}, rulebook: new Map() },
  };
  setStandby(HEIR);
  await authority.remove(HEIR.id);
  assert.deepEqual(decodeBody("authority", delivered[0].body).head, head);
});
