/** The set of admissions and removals that the sages share, and what each change sends and shows. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeBody, hashOf, hashOfText, MESSAGES, signMessage } from "../../protocol/model/index.ts";
import { proveTeamNode } from "../../protocol/model/messages/mandates.ts";
import { claimedExpiryOf, expiringToken, LOGIN_DROPPED, signStandby } from "../../sage/index.ts";
import { forged } from "../support/signers.ts";
import { A, ada, B, bea, BEGINS_AT, CAPABILITIES, cyd, dan, eve, LoneSage, named, stranger } from "./lone-sage.ts";

const OPEN = { opensAt: null, closesAt: null, policy: "open", tokenHash: null, allowed: [], late: false };

const namesOf = (sage) => sage.registrations().map(({ node, displayName }) => `${named(node)}: ${displayName}`);
const gossip = (sage, from, ...messages) => sage.hear(from, "admissions", { messages });
const ban = (sage, { id }, reason = "") => sage.command({ type: "ban", node: id, reason });
const enroll = (sage, { id }, displayName = "team") => sage.command({ type: "enroll", teams: [{ id, displayName }] });
const signIn = (sage, node, team) => sage.register(node, { team: proveTeamNode(sage.contest, node.id, team) });
const sentBy = (sage) => sage.effects.flatMap(({ message }) => (message?.kind === "admissions" ? [message] : []));
const removalOf = (sage, signer, { id }) => sage.sign(signer, "removal", { node: id, at: sage.now, reason: "why" });

/** "admitted", or the reason for the refusal. */
function answerTo(sage, node, request = {}) {
  const effects = sage.register(node, request);
  return effects.some((line) => line.startsWith("welcome")) ? "admitted" : sage.sent("rejected").reason;
}

test("admissions: a new node is stored, passed to the other sages, and welcomed with its peers' addresses", () => {
  const sage = new LoneSage({ sages: [A, B] });
  sage.register(bea, { addresses: ["/memory/bea"] });
  sage.register(cyd, { role: "guest", region: "north" });
  const request = { addresses: ["/memory/ada"], region: "north", unofficial: true };
  assert.deepEqual(sage.register(ada, request), [
    "store sage/admission/ada",
    "notice admitted ada ada 3",
    "admissions → B",
    "welcome → ada",
  ]);
  assert.deepEqual(sage.sent("welcome"), {
    admission: sage.admission(A, ada, { region: "north", unofficial: true }),
    manifest: sage.config.manifest,
    peers: [{ peer: bea.id, addresses: ["/memory/bea"] }],
    registered: 2,
  });
  assert.deepEqual(sage.register(ada, request), ["welcome → ada"]);

  ban(sage, bea, "cheating");
  sage.restart();
  const usual = { role: "participant", at: BEGINS_AT, admittedBy: A.id, removed: false, reason: null };
  assert.deepEqual(sage.registrations(), [
    { ...usual, node: bea.id, displayName: "bea", removed: true, reason: "cheating" },
    { ...usual, node: cyd.id, displayName: "cyd", role: "guest" },
    { ...usual, node: ada.id, displayName: "ada", region: "north", unofficial: true },
  ]);
});

test("admissions: a welcome names at most 8 peers, and not the same ones to everyone", () => {
  const sage = new LoneSage();
  for (let number = 0; number < 40; number += 1) sage.register(stranger(number), { addresses: ["/memory/1"] });
  const lists = [ada, bea, cyd].map((node) => {
    sage.register(node);
    return sage.sent("welcome").peers.map(({ peer }) => peer);
  });
  for (const list of lists) assert.equal(new Set(list).size, 8);
  assert.ok(new Set(lists.flat()).size > 8);
});

test("admissions: a change of any detail is signed again, without a second notice", () => {
  for (const change of [
    { displayName: "Ada Lovelace" },
    { role: "juror" },
    { unofficial: true },
    { region: "north" },
    { capabilities: { ...CAPABILITIES, slots: 2 } },
    { capabilities: { ...CAPABILITIES, languages: [] } },
    { capabilities: { ...CAPABILITIES, judgeProfile: hashOfText("another") } },
  ]) {
    const sage = new LoneSage();
    sage.register(ada);
    sage.now += 1;
    assert.deepEqual(sage.register(ada, change), ["store sage/admission/ada", "welcome → ada"]);
    assert.deepEqual(sage.sent("welcome").admission, sage.admission(A, ada, change));
    assert.equal(answerTo(sage, bea, { displayName: "ada" }) === "admitted", "displayName" in change);
  }
});

test("admissions: of two for one node, the later wins, and then the smaller hash, in either order", () => {
  const signer = new LoneSage({ sages: [A, B] });
  const [small, large] = ["x", "y"]
    .map((displayName) => signer.admission(B, ada, { displayName }))
    .sort((a, b) => (hashOf(a.body) < hashOf(b.body) ? -1 : 1));
  const later = signer.admission(B, ada, { displayName: "z", at: BEGINS_AT + 1 });
  for (const [winner, loser] of [
    [small, large],
    [later, small],
  ])
    for (const messages of [
      [winner, loser],
      [loser, winner],
    ]) {
      const sage = new LoneSage({ sages: [A, B] });
      gossip(sage, B, ...messages);
      assert.deepEqual(gossip(sage, B, winner), []);
      assert.deepEqual(namesOf(sage), [`ada: ${decodeBody("admission", winner.body).displayName}`]);
    }
});

test("admissions: only a sage's signature admits or bans, and a node may present only its own admission", () => {
  const sage = new LoneSage({ sages: [A, B] });
  const own = sage.admission(B, ada);
  assert.deepEqual(gossip(sage, B, sage.admission(bea, ada), forged(own), sage.config.manifest), []);
  assert.deepEqual(gossip(sage, bea, own), []);
  assert.deepEqual(gossip(sage, ada, own, own), []);
  assert.deepEqual(gossip(sage, ada), []);
  assert.deepEqual(gossip(sage, ada, own), ["store sage/admission/ada", "notice admitted ada ada 1"]);

  assert.deepEqual(gossip(sage, B, removalOf(sage, bea, ada), forged(removalOf(sage, B, ada))), []);
  assert.deepEqual(sage.receive(removalOf(sage, B, ada)), ["store sage/removal/ada", "notice removed ada why"]);
  assert.deepEqual(gossip(sage, B, removalOf(sage, ada, ada)), []);
});

test("admissions: a removed standby's newcomers keep their places, but it renames and bans no one", () => {
  const sage = new LoneSage({ manifest: { recoveryKey: eve.id } });
  sage.register(ada);
  for (const isStandby of [true, false]) {
    const appointment = { key: eve, contest: sage.contest, seats: sage.state.seats, seat: A.id, to: B.id };
    sage.now += 1;
    sage.hear(B, "authorities", {
      messages: [signStandby({ ...appointment, addresses: [], now: sage.now }, isStandby)],
    });
  }
  assert.deepEqual(sage.receive(removalOf(sage, B, ada)), []);
  assert.deepEqual(
    gossip(sage, B, sage.admission(B, ada, { displayName: "x" }), removalOf(sage, B, ada), sage.admission(B, bea)),
    ["store sage/admission/bea", "notice admitted bea bea 2"],
  );
});

test("admissions: a sage passes them on in parts of 500", () => {
  const sage = new LoneSage({ sages: [A, B] });
  const teams = Array.from({ length: 501 }, (_, index) => ({ id: stranger(index).id, displayName: `${index}` }));
  const sizes = () =>
    sage.effects
      .filter(({ to }) => to === B.id)
      .map(({ message }) => decodeBody("admissions", message.body).messages.length);
  sage.command({ type: "enroll", teams: teams.slice(1) });
  assert.deepEqual(sizes(), [500]);
  sage.command({ type: "enroll", teams });
  assert.deepEqual(sizes(), [1]);
  gossip(sage, B);
  assert.deepEqual(sizes(), [500, 1]);
});

/** Returns how many admissions and removals have travelled. */
function deliver(from, to) {
  let count = 0;
  for (const message of sentBy(from)) {
    count += decodeBody("admissions", message.body).messages.filter(({ kind }) => !kind.endsWith("summary")).length;
    to.receive(message);
    count += deliver(to, from);
  }
  return count;
}

test("admissions: a long list: two sages repair a loss by its bucket, and then send each other only summaries", () => {
  const [one, other] = [A, B].map((self) => new LoneSage({ self, sages: [A, B] }));
  function repair() {
    for (const sage of [one, other]) sage.now += 10_000;
    one.fire("sync");
    const count = deliver(one, other);
    other.fire("sync");
    return count + deliver(other, one);
  }
  const teams = Array.from({ length: 600 }, (_, index) => ({ id: stranger(index).id, displayName: `${index}` }));
  one.command({ type: "enroll", teams });
  assert.deepEqual([repair(), repair()], [600, 0]);

  one.register(ada);
  ban(other, teams[0]);
  const repaired = repair();
  assert.ok(repaired < 30, `${repaired} were sent`);
  assert.deepEqual([namesOf(other).at(-1), one.registrations()[0].removed, repair()], ["ada: ada", true, 0]);
});

test("bans: the node is told at once, and again whenever it asks", () => {
  const sage = new LoneSage({ sages: [A, B] });
  assert.deepEqual(ban(sage, ada), []);
  assert.deepEqual(sage.reply, { type: "failed", code: "unknown-node", reason: "no such node is registered" });
  sage.register(ada);
  const banning = ["store sage/removal/ada", "notice removed ada cheating", "admissions → B", "rejected → ada"];
  assert.deepEqual(ban(sage, ada, "cheating"), banning);
  assert.deepEqual(sage.reply, { type: "done" });
  assert.deepEqual(sage.hear(ada, "contest-request", { nonce: new Uint8Array(16) }), [
    "rejected → ada",
    "manifest → ada",
  ]);
  const reason = "this node was removed from the contest: cheating";
  assert.deepEqual(sage.sent("rejected"), { node: ada.id, code: "banned", reason });
  assert.deepEqual(sage.register(ada), ["rejected → ada", `notice rejected ada banned ${reason}`]);
});

for (const [who, role, reason, told] of [
  ["a node, without a reason", "participant", "", "this node was removed from the contest"],
  ["a guest, with a long reason", "guest", "x".repeat(201), `you were removed from the contest: ${"x".repeat(200)}`],
  ["a login that was reset", "guest", LOGIN_DROPPED, `${LOGIN_DROPPED}; ask them if you should take part`],
] as const)
  test(`bans: ${who}: the refusal says so, and the name is free again`, () => {
    const sage = new LoneSage();
    sage.register(ada, { role });
    ban(sage, ada, reason);
    assert.equal(answerTo(sage, ada, { role }), told);
    assert.equal(answerTo(sage, bea, { displayName: "ada" }), "admitted");
  });

test("refusals: each limit of the registration holds to the millisecond", () => {
  const times = { opensAt: BEGINS_AT + 1000, closesAt: BEGINS_AT + 2000 };
  const answers = [999, 1000, 1999, 2000].map((afterMs) => {
    const sage = new LoneSage({ manifest: { registration: { ...OPEN, ...times } } });
    sage.now += afterMs;
    return answerTo(sage, ada, { role: "guest" }).replace(/ 2027.*/, "");
  });
  assert.deepEqual(answers, ["registration opens at", "admitted", "admitted", "registration is closed since"]);

  const sage = new LoneSage();
  assert.equal(answerTo(sage, ada, { at: sage.now + 60_000 }), "admitted");
  assert.equal(answerTo(sage, bea, { at: sage.now + 60_001 }), "your clock is 60 s off; set it and try again");
});

test("refusals: an invite works until the moment of its expiry", () => {
  const registration = { ...OPEN, policy: "token", tokenHash: hashOfText("secret") };
  const sage = new LoneSage({ token: "secret", manifest: { registration } });
  const token = expiringToken("secret", BEGINS_AT + 1000);
  assert.deepEqual([token, `${token}0`, `-${token}`, null].map(claimedExpiryOf), [
    BEGINS_AT + 1000,
    undefined,
    undefined,
    undefined,
  ]);
  sage.now += 999;
  assert.equal(answerTo(sage, ada, { token }), "admitted");
  sage.now += 1;
  assert.match(answerTo(sage, bea, { token }), /^the invite expired/);
});

test("refusals: a guest is not told about options of the command line", () => {
  const sage = new LoneSage({ manifest: { registration: { ...OPEN, late: true } } });
  sage.register(ada);
  assert.equal(answerTo(sage, bea, { role: "guest", displayName: "ada" }), "the name ada is taken; choose another one");
  sage.open();
  assert.equal(
    answerTo(sage, bea, { role: "guest" }),
    "registration is closed until the contest starts; try again then",
  );
  sage.now += 2000;
  assert.equal(answerTo(sage, bea, { role: "guest" }), "admitted");
});

test("teams: the organizer renames a team or a node within one millisecond, but cannot enroll a removed one", () => {
  const sage = new LoneSage();
  sage.register(bea, { region: "north" });
  enroll(sage, ada);
  assert.deepEqual(sage.reply, { type: "done" });
  assert.deepEqual(enroll(sage, ada), []);
  enroll(sage, ada, "first");
  enroll(sage, bea, "second");
  ban(sage, ada);
  assert.deepEqual(enroll(sage, ada, "third"), []);
  assert.deepEqual(
    sage.registrations().map(({ displayName, role, region, at }) => [displayName, role, region, at - BEGINS_AT]),
    [
      ["second", "participant", "north", 1],
      ["first", "guest", undefined, 1],
    ],
  );
});

test("teams: the first node that signs in for a team is admitted under its name, and no second one", () => {
  const sage = new LoneSage();
  enroll(sage, ada);
  assert.deepEqual(signIn(sage, bea, ada), ["store sage/admission/bea", "notice admitted bea team 2", "welcome → bea"]);
  assert.deepEqual(signIn(sage, bea, ada), ["welcome → bea"]);
  assert.deepEqual(signIn(sage, cyd, ada), []);
  assert.equal(sage.registrations()[1].team, ada.id);
  sage.command({ type: "transfer", to: bea.id, addresses: [] });
  assert.equal(sage.reply.code, "unknown-node", "it would judge its own team");

  enroll(sage, dan, "new key");
  assert.deepEqual(signIn(sage, bea, dan), []);
  ban(sage, ada, LOGIN_DROPPED);
  sage.now += 1;
  assert.deepEqual(signIn(sage, bea, dan), ["store sage/admission/bea", "welcome → bea"]);
});

for (const [situation, prepare, node = bea] of [
  ["the team was removed", (sage) => ban(sage, ada)],
  ["the node is a juror", (sage) => sage.register(bea, { role: "juror" })],
  ["the node was banned elsewhere", (sage) => gossip(sage, B, removalOf(sage, B, bea))],
  ["the node is a sage", () => {}, B],
  ["the registration is closed", (sage) => sage.open()],
] as const)
  test(`teams: a sign-in gets no answer if ${situation}`, () => {
    const sage = new LoneSage({ sages: [A, B] });
    enroll(sage, ada);
    prepare(sage);
    assert.deepEqual(signIn(sage, node, ada), []);
  });

test("teams: nodes that have registered themselves sign in: they give up their rows, and one is listed", () => {
  const sage = new LoneSage();
  enroll(sage, ada);
  for (const node of [bea, cyd]) {
    sage.register(node);
    assert.deepEqual(signIn(sage, node, ada), [
      `store sage/admission/${named(node.id)}`,
      `welcome → ${named(node.id)}`,
    ]);
    sage.now += 1;
  }
  // A club still has the name under which the node came.
  enroll(sage, bea, "bea");
  sage.open();
  assert.deepEqual(
    sage.state.roster.members.map(({ id, team }) => [id, team]),
    [[bea.id, ada.id]],
  );
});

test("teams: a refused node is told to wait for a login only if it may have one", () => {
  const sage = new LoneSage();
  const maySignIn = (request) => (sage.register(dan, request), sage.sent("rejected").maySignIn);
  sage.register(bea);
  enroll(sage, ada);
  assert.deepEqual([{ displayName: "team" }, { displayName: "bea" }].map(maySignIn), [true, undefined]);
  sage.open();
  assert.deepEqual([{}, { role: "juror" }].map(maySignIn), [true, undefined]);
});

test("teams: a sign-in needs a team of the roster, and a proof that was made for this node", () => {
  const sage = new LoneSage();
  enroll(sage, ada);
  sage.register(cyd, { role: "guest" });
  sage.register(dan, { region: "roster" });
  for (const team of [cyd, dan, eve]) assert.deepEqual(signIn(sage, bea, team), []);
  assert.deepEqual(sage.register(bea, { team: proveTeamNode(sage.contest, eve.id, ada) }), []);
});

test("a sage's messages: the outcome says what was wrong with each", () => {
  const sage = new LoneSage();
  const request = sage.sign(ada, "contest-request", { nonce: new Uint8Array(16) });
  const signedBytes = (kind, length) => signMessage(ada, sage.contest, kind, new Uint8Array(length));
  const outcomeOf = (message, from) => {
    sage.receive(message, from);
    return `${sage.validity.outcome}: ${sage.validity.code}`;
  };
  assert.equal(outcomeOf(request), "accept: ok");
  assert.equal(outcomeOf(forged(request)), "reject: forged");
  assert.equal(outcomeOf({ ...request, kind: "heartbeat" }), "ignore: ignored");
  assert.equal(outcomeOf(sage.sign(ada, "goodbye", { index: -1 }), bea.id), "ignore: ignored");
  for (const kind of ["register", "authorities"]) assert.equal(outcomeOf(signedBytes(kind, 3)), "reject: malformed");
  const { bytesMax } = MESSAGES.register;
  assert.equal(outcomeOf(forged(signedBytes("register", bytesMax))), "reject: forged");
  assert.equal(outcomeOf(forged(signedBytes("register", bytesMax + 1))), "reject: malformed");
});
