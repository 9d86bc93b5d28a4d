/** A new node's side of the registration, with a real sage's answers (protocol.md §2). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeBody, hashOf } from "../../../protocol/model/index.ts";
import { handleEvent, isRegistered, restoreParticipant } from "../../../sessions/index.ts";
import { A, ada, B, bea, CAPABILITIES, cyd, LoneSage, named, stranger } from "../../sage/lone-sage.ts";
import { forged } from "../../support/signers.ts";

const KEYS = { keys: [{ problem: "hello", key: new Uint8Array(32) }] };
const rejection = (code, { id } = ada) => ({ node: id, code, reason: "why" });

/** Ada's node, which has only the invite. */
function newcomer(config = {}) {
  const sage = new LoneSage({ sages: [A, B], needsMajority: false });
  const records = new Map();
  const node = { sage, state: undefined, effects: [] };
  const step = (event) => {
    const { effects, validity } = handleEvent(node.state, { at: sage.now, ...event });
    for (const { writes = [] } of effects) for (const { key, value } of writes) records.set(key, value);
    node.effects = effects;
    return validity?.code;
  };
  const receive = (message) => step({ type: "message-received", from: message.signer, via: "direct", message });
  const sent = () =>
    node.effects.flatMap(({ type, to, message }) =>
      type === "send" ? [named(`${message.kind} → ${String(to)}`)] : [],
    );
  const restart = () => {
    const stored = Array.from(records, ([key, value]) => ({ key, value })).filter(({ value }) => value);
    const person = {
      role: "participant",
      displayName: "Ada",
      token: null,
      region: "north",
      addresses: ["/memory/ada"],
    };
    const machine = { signer: ada, verifier: sage.config.verifier, seed: 1n, capabilities: CAPABILITIES };
    const invite = { contest: sage.contest, sages: [A.id, B.id], secretBytes: (length) => new Uint8Array(length) };
    node.state = restoreParticipant(
      { ...person, ...machine, ...invite, ...config },
      stored.sort((a, b) => (a.key < b.key ? -1 : 1)),
    );
    step({ type: "started" });
    return sent();
  };
  restart();
  sage.register(bea, { addresses: ["/memory/bea"] });
  const request = node.effects.find(({ message }) => message?.kind === "register").message;
  sage.receive(request);
  return Object.assign(node, {
    request: decodeBody("register", request.body),
    welcome: sage.sent("welcome"),
    step,
    receive,
    sent,
    restart,
    hear: (signer, kind, body) => receive(sage.sign(signer, kind, body)),
    poll: () => step({ type: "timer-fired", timer: "join" }) ?? sent(),
    notices: () => node.effects.flatMap(({ notice }) => notice ?? []),
  });
}

function admitted(config = {}) {
  const node = newcomer(config);
  node.hear(A, "welcome", node.welcome);
  return node;
}

test("registering: a node asks the sages in turn, ever more slowly, and says who it is", () => {
  const node = newcomer({ displayName: "A".repeat(500), isUnofficial: true });
  const { displayName, ...request } = node.request;
  assert.match(displayName, /^A{10,100}$/);
  const about = { role: "participant", capabilities: CAPABILITIES, region: "north", addresses: ["/memory/ada"] };
  assert.deepEqual(request, { ...about, at: node.sage.now, token: null, unofficial: true });
  for (const [sage, boundMs] of [
    ["B", 1200],
    ["A", 2400],
    ["B", 4800],
    ["A", 9600],
  ] as const) {
    assert.deepEqual(node.poll(), [`register → ${sage}`]);
    const waitMs = node.effects.find(({ timer }) => timer === "join").at - node.sage.now;
    assert.ok(waitMs >= boundMs / 2 && waitMs <= boundMs);
  }
});

test("registering: a welcome brings the contest, the peers and an admission that survives a restart", () => {
  const node = admitted();
  assert.deepEqual(node.notices().slice(0, 2), [
    { type: "contest-known", name: "plain contest" },
    { type: "registered", by: A.id, name: "plain contest", registered: 2 },
  ]);
  assert.deepEqual(
    node.effects.filter(({ type }) => type === "remember-peer"),
    [{ type: "remember-peer", peer: bea.id, addresses: ["/memory/bea"] }],
  );
  assert.deepEqual([node.hear(A, "welcome", node.welcome), node.notices()], ["ok", []]);
  assert.ok(!node.restart().includes("register → A") && isRegistered(node.state));
});

test("registering: a welcome counts only from a sage, with this contest's manifest and this node's admission", () => {
  const node = newcomer();
  const { sage, welcome } = node;
  const otherManifest = new LoneSage().config.manifest;
  assert.equal(node.receive(otherManifest), "wrong-manifest");
  assert.equal(node.hear(A, "welcome", { ...welcome, manifest: otherManifest }), "wrong-manifest");
  assert.equal(node.hear(bea, "welcome", welcome), "not-a-sage");
  for (const admission of [
    sage.admission(A, bea),
    sage.admission(bea, ada),
    forged(welcome.admission),
    welcome.manifest,
  ])
    assert.equal(node.hear(A, "welcome", { ...welcome, admission }), "bad-admission");
  assert.equal(isRegistered(node.state), false);
});

test("registering: a refused node keeps asking, and follows the contest meanwhile", () => {
  const node = newcomer();
  assert.equal(node.hear(A, "rejected", rejection("closed", bea)), "not-for-me");
  assert.equal(node.hear(bea, "rejected", rejection("closed")), "not-a-sage");
  node.hear(A, "rejected", rejection("closed"));
  assert.deepEqual(node.notices(), [{ type: "registration-rejected", by: A.id, code: "closed", reason: "why" }]);
  assert.deepEqual(node.poll(), ["register → B", "contest-request → B"]);
});

test("registering: only a ban ends an admission, and it stays ended after a restart", () => {
  const node = admitted();
  assert.equal(node.hear(B, "rejected", rejection("closed")), "not-for-me");
  node.hear(B, "rejected", rejection("banned"));
  assert.equal(isRegistered(node.state), false);
  assert.ok(node.restart().includes("register → A") && !isRegistered(node.state));
});

test("registering: a withdrawal goes to every sage, and is repeated after a restart", () => {
  const node = admitted();
  node.step({ type: "command-received", request: "", command: { type: "withdraw" } });
  assert.deepEqual(node.sent(), ["removal → A", "removal → B", "removal → A", "contest-request → A"]);
  assert.ok(node.restart().includes("removal → A") && !isRegistered(node.state));
});

test("registering: a sage that was disconnected is shown the admission again, until it answers", () => {
  const node = admitted();
  for (const { id } of [A, bea]) node.step({ type: "peer-disconnected", peer: id });
  assert.deepEqual(node.poll(), ["admissions → A", "register → A", "contest-request → B"]);
  node.hear(A, "welcome", node.welcome);
  assert.deepEqual(node.poll(), ["contest-request → A"]);
});

test("registering: a node asks its peers too while no sage is connected, or none has answered for twelve seconds", () => {
  const node = admitted();
  const asksPeer = () => node.poll().includes("contest-request → cyd");
  node.step({ type: "peer-connected", peer: cyd.id });
  assert.equal(asksPeer(), true);
  node.step({ type: "peer-connected", peer: A.id });
  node.sage.now += 12_000;
  assert.ok(!Array.from({ length: 8 }, asksPeer).includes(true));
  node.sage.now += 1;
  assert.equal(asksPeer(), true);
});

test("registering: a node that is stopping says goodbye, and then asks nothing more", () => {
  const node = admitted();
  node.step({ type: "command-received", request: "", command: { type: "hand-over" } });
  assert.deepEqual([node.sent(), node.poll()], [["goodbye → A", "goodbye → B"], []]);
});

test("registering: the problems' keys count only from a sage, and are passed on with the manifest after a restart", () => {
  const node = newcomer();
  assert.equal(node.hear(A, "problem-keys", KEYS), "no-manifest-yet");
  node.receive(node.welcome.manifest);
  assert.deepEqual(
    [bea, A, A].map((signer) => node.hear(signer, "problem-keys", KEYS)),
    ["not-a-sage", "ok", "known"],
  );
  node.restart();
  node.hear(bea, "contest-request", { nonce: new Uint8Array(16) });
  assert.deepEqual(node.sent(), ["manifest → bea", "problem-keys → bea"]);
});

const requestOf = ({ effects }) => effects.find(({ message }) => message?.kind === "contest-request").message;

test("waiting: a poll gets only a short status, which keeps the node from asking its peers", () => {
  const node = admitted();
  for (const { id } of [A, cyd]) node.step({ type: "peer-connected", peer: id });
  for (let polls = 0; polls < 10; polls += 1) {
    node.sage.now += 3000;
    assert.ok(!node.poll().includes("contest-request → cyd"));
    assert.deepEqual(node.sage.receive(requestOf(node)), ["contest-status → ada"]);
    node.receive(node.sage.effects[0].message);
  }
  const { message } = node.sage.effects[0];
  assert.equal(node.step({ type: "message-received", from: cyd.id, via: "direct", message }), "not-for-me");
});

test("waiting: a transfer of the seat is sent until the node has it", () => {
  const node = admitted();
  node.sage.command({ type: "transfer", to: bea.id, addresses: [] });
  node.poll();
  assert.deepEqual(node.sage.receive(requestOf(node)), ["authorities → ada", "contest-status → ada"]);
  node.receive(node.sage.effects[0].message);
  node.poll();
  assert.deepEqual(node.sage.receive(requestOf(node)), ["contest-status → ada"]);
});

test("starting: nodes that may not read ask for the member list: they use up none of the allowance", () => {
  const [observer, refused] = [stranger(400), stranger(401)];
  const sage = new LoneSage({ isReader: (node) => node === observer.id });
  for (let index = 0; index < 300; index += 1) sage.register(stranger(index));
  sage.open();
  sage.now += 10_000;
  const getsList = (node) =>
    sage.hear(node, "contest-request", { nonce: new Uint8Array(16) }).some((line) => line.startsWith("roster →"));

  for (let request = 0; request < 100; request += 1) assert.equal(getsList(refused), false);
  assert.deepEqual([getsList(stranger(0)), getsList(observer)], [true, true]);

  sage.restart({ isReader: undefined });
  assert.equal(getsList(refused), true);
});

test("starting: a crowd's sage sends few copies of the member list, and the others ask their peers", () => {
  const node = admitted();
  const { sage } = node;
  for (let index = 0; index < 300; index += 1) sage.register(stranger(index));
  sage.open();
  sage.hear(B, "roster-promise", { ...sage.sent("roster-prepare"), accepted: null, reveal: null, heard: [] });
  const { ballot, roster } = sage.sent("roster-propose");
  const signing = sage.hear(B, "roster-vote", { epoch: 0, ballot, roster: hashOf(roster) });
  assert.deepEqual(
    signing.filter((line) => line.startsWith("roster →")),
    ["roster → all", "roster → B"],
  );
  node.poll();
  const request = requestOf(node);
  const copies = Array.from({ length: 100 }, () => sage.receive(request)).filter(([line]) => line === "roster → ada");
  assert.ok(copies.length > 0 && copies.length * roster.length < 150_000, `${copies.length} copies`);
  node.step({ type: "peer-connected", peer: cyd.id });
  node.receive(sage.effects[0].message);
  assert.deepEqual(node.sent(), ["contest-request → cyd"]);
  assert.ok(sage.hear(B, "contest-request", { nonce: new Uint8Array(16) }).includes("roster → B"));
  sage.now += 1000;
  assert.deepEqual(sage.receive(request), ["roster → ada"]);
});
