/** Each reason for which a sage admits no one, beside the nearest request that it admits. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { hashOfText, MEMBERS_MAX, signMessage } from "../../protocol/model/index.ts";
import { proveTeamNode } from "../../protocol/model/messages/mandates.ts";
import { expiringToken, expiryOf } from "../../sage/expiring-token.ts";
import { merge } from "../../sage/registration.ts";
import { forged } from "../support/signers.ts";
import { A, ada, B, bea, BEGINS_AT, cyd, dan, eve, LoneSage } from "./lone-sage.ts";

const OPEN = { opensAt: null, closesAt: null, policy: "open", tokenHash: null, allowed: [], late: false };
const BY_TOKEN = { policy: "token", tokenHash: hashOfText("secret") };

const sageWith = (registration = {}, config = {}) =>
  new LoneSage({ manifest: { registration: { ...OPEN, ...registration } }, ...config });
const enroll = (sage, { id }) => sage.command({ type: "enroll", teams: [{ id, displayName: `team ${id.slice(-4)}` }] });
const ban = (sage, { id }) => sage.command({ type: "ban", node: id, reason: "" });
const forTeam = (sage, node, team) => ({ team: proveTeamNode(sage.contest, node.id, team) });

/** "admitted", "no answer", or the refusal's code and reason. */
function answerTo(sage, node, request = {}) {
  const effects = sage.register(node, request);
  if (effects.some((line) => line.startsWith("welcome"))) return "admitted";
  if (!effects.some((line) => line.startsWith("rejected"))) return "no answer";
  const { code, reason } = sage.sent("rejected");
  return `${code}: ${reason}`;
}

/** Admitting 100,000 nodes would take too long, so the map only claims to have them. */
function pretendAdmitted(sage, size) {
  Object.defineProperty(sage.state.admitted, "size", { value: size, configurable: true });
}

for (const [who, requestOf, refusal] of [
  ["a node", () => ({}), "full: the contest is full"],
  ["a team's node", (sage) => forTeam(sage, bea, ada), "no answer"],
] as const)
  test(`refusals: ${who} gets the last place, and none beyond it or beyond the member list's bytes`, () => {
    const sage = sageWith();
    enroll(sage, ada);
    Object.defineProperty(sage.state.space, "isFull", { value: true, configurable: true });
    assert.equal(answerTo(sage, bea, requestOf(sage)), refusal);
    delete sage.state.space.isFull;
    pretendAdmitted(sage, MEMBERS_MAX);
    assert.equal(answerTo(sage, bea, requestOf(sage)), refusal);
    pretendAdmitted(sage, MEMBERS_MAX - 1);
    assert.equal(answerTo(sage, bea, requestOf(sage)), "admitted");
  });

test("refusals: the organizer is told of each", () => {
  const sage = sageWith({ policy: "allow-list", allowed: [ada.id] });
  assert.equal(answerTo(sage, ada), "admitted");
  const reason = "this node is not on this contest's allow list; give the organizer its id: bea";
  assert.deepEqual(sage.register(bea), ["rejected → bea", `notice rejected bea not-allowed ${reason}`]);
});

test("refusals: a closed registration says since when, and only a node hears how to watch", () => {
  const sage = sageWith({ closesAt: BEGINS_AT });
  const since = `${new Date(BEGINS_AT).toISOString().slice(0, 10)}[^;]*`;
  assert.match(answerTo(sage, ada, { role: "guest" }), new RegExp(`^closed: registration is closed since ${since}$`));
  assert.match(answerTo(sage, ada), /; you can still watch with --role observer$/);

  const started = sageWith();
  started.register(ada);
  started.open();
  assert.equal(answerTo(started, bea, { role: "guest" }), "closed: registration is closed");
});

test("refusals: registration is open from its first millisecond until just before its last", () => {
  const sage = sageWith({ opensAt: BEGINS_AT + 1, closesAt: BEGINS_AT + 3 });
  assert.match(answerTo(sage, ada), /^not-open-yet: registration opens at \d/);
  for (const node of [ada, bea]) {
    sage.now += 1;
    assert.equal(answerTo(sage, node), "admitted");
  }
  sage.now += 1;
  assert.match(answerTo(sage, cyd), /^closed: /);
});

test("refusals: a late joiner is admitted from the very start, and not while the sages still agree", () => {
  const alone = sageWith({ late: true });
  alone.register(ada);
  alone.open();
  alone.now += 1_999;
  assert.match(answerTo(alone, bea), /^not-open-yet: .* will then register automatically as a late joiner$/);
  assert.match(answerTo(alone, bea, { role: "guest" }), /^not-open-yet: .* starts; try again then$/);
  alone.now += 1;
  assert.equal(answerTo(alone, bea), "admitted");

  const partner = sageWith({ late: true }, { sages: [A, B] });
  partner.register(ada);
  partner.open();
  partner.now += 60_000;
  assert.match(answerTo(partner, bea), /^not-open-yet: registration is closed until the contest starts/);
  assert.equal(answerTo(partner, ada, { displayName: "renamed" }), "admitted");
});

test("refusals: a clock may be a minute behind", () => {
  const sage = sageWith();
  assert.equal(answerTo(sage, ada, { at: sage.now - 60_000 }), "admitted");
  assert.equal(answerTo(sage, bea, { at: sage.now - 60_001 }), "clock: your clock is 60 s off; set it and try again");
});

test("refusals: only the token itself or an invite that was made from it admits", () => {
  const invite = expiringToken("secret", BEGINS_AT + 1_000);
  const later = expiringToken("secret", BEGINS_AT + 9_000);
  const extended = `${later.split(".")[0]}.${invite.split(".")[1]}`;
  const wrong = [null, "", "Secret", "secret ", "null", expiringToken("other", BEGINS_AT + 1_000), extended];
  for (const token of wrong)
    assert.match(
      answerTo(sageWith(BY_TOKEN, { token: "secret" }), ada, { token }),
      /^wrong-token: the invite's/,
      token,
    );
  for (const token of ["secret", invite])
    assert.equal(answerTo(sageWith(BY_TOKEN, { token: "secret" }), ada, { token }), "admitted");

  // A sage that was not given the token can check only the token itself.
  const answers = ["secret", expiringToken("", BEGINS_AT + 1_000)].map((token) =>
    answerTo(sageWith(BY_TOKEN), ada, { token }),
  );
  assert.deepEqual(
    answers.map((answer) => answer.split(":")[0]),
    ["admitted", "wrong-token"],
  );
  const literal = sageWith({ ...BY_TOKEN, tokenHash: hashOfText("null") });
  assert.match(answerTo(literal, ada, { token: null }), /^wrong-token/);
});

test("expiring tokens: the form that releases have handed out is still made and read", () => {
  const released = "tro8w0.cc12f449bbd2b96e005add35d245fbd2";
  assert.equal(expiringToken("secret", 1_800_000_000_999), released);
  assert.equal(expiryOf("secret", released), 1_800_000_000_000);
});

test("refusals: a name is taken for everyone but its holder, and a look-alike names the holder", () => {
  const byToken = sageWith(BY_TOKEN);
  byToken.register(ada, { token: "secret" });
  assert.match(answerTo(byToken, bea, { token: "secret", displayName: "ada" }), /^name-taken/);

  const sage = sageWith();
  sage.register(ada, { displayName: "Bill" });
  sage.now += 1;
  assert.equal(answerTo(sage, ada, { displayName: "BILL" }), "admitted");
  assert.equal(
    answerTo(sage, bea, { displayName: "\u0412ILL" }),
    "name-taken: the name \u0412ILL looks too much like BILL, which is taken; choose another one with --name",
  );
});

test("teams: a node that competes itself stays out, even after the team's earlier key was removed", () => {
  const sage = sageWith();
  for (const team of [ada, dan]) enroll(sage, team);
  sage.register(bea, { role: "juror" });
  assert.equal(answerTo(sage, cyd, forTeam(sage, cyd, dan)), "admitted");
  assert.equal(answerTo(sage, cyd, forTeam(sage, cyd, ada)), "no answer");
  ban(sage, dan);
  assert.equal(answerTo(sage, bea, forTeam(sage, bea, ada)), "no answer");
});

test("late joiners: an admission stands only if a present sage signed it after the start", () => {
  const sage = new LoneSage({ manifest: { registration: { ...OPEN, late: true }, recoveryKey: eve.id } });
  sage.register(ada);
  sage.register(dan, { role: "guest" });
  sage.register(cyd, { role: "guest" });
  sage.open();
  sage.now += 60_000;
  const { startsAt } = sage.state.roster;
  const isSignedAgain = (node) => sage.register(node).some((line) => line.startsWith("store"));
  assert.deepEqual([ada, cyd, dan].map(isSignedAgain), [false, false, false]);

  const appoint = (serial, standby) => {
    const appointment = { seat: A.id, serial, to: B.id, addresses: [], at: sage.now, roster: null, standby };
    sage.hear(B, "authorities", { messages: [sage.sign(eve, "authority", appointment)] });
  };
  appoint(1, true);
  sage.hear(B, "admissions", { messages: [sage.admission(B, bea, { at: startsAt })] });
  assert.equal(isSignedAgain(bea), false);
  appoint(2, false);
  assert.equal(isSignedAgain(bea), true);
});

test("admissions: the set takes a sage's admission or removal, or a node's own removal, and each only once", () => {
  const sage = new LoneSage({ sages: [A, B] });
  const takes = (message) => merge(sage.state, message);
  const signedAs = (kind, { body }) => signMessage(B, sage.contest, kind, body);
  const admission = sage.admission(B, ada);
  const removalBy = (signer, { id } = ada) => sage.sign(signer, "removal", { node: id, at: sage.now, reason: "" });
  const refused = [
    sage.admission(ada, ada),
    forged(admission),
    removalBy(bea),
    forged(removalBy(B)),
    signedAs("hello", admission),
    signedAs("hello", removalBy(B)),
    signedAs("admission", removalBy(B)),
    signedAs("removal", admission),
  ];
  for (const [index, message] of refused.entries()) assert.equal(takes(message), false, `message ${index}`);
  for (const message of [admission, removalBy(B), removalBy(bea, bea)])
    assert.deepEqual([takes(message), takes(message)], [true, false]);
});

test("admissions: a node cannot admit itself or ban another in the sage's own name", () => {
  const sage = new LoneSage({ sages: [A, B] });
  sage.hear(ada, "admissions", { messages: [{ ...sage.admission(ada, ada), signer: A.id }] });
  assert.deepEqual(sage.registrations(), []);

  sage.register(bea);
  const removal = sage.sign(B, "removal", { node: bea.id, at: sage.now, reason: "" });
  sage.hear(B, "admissions", { messages: [{ ...removal, signer: A.id }] });
  sage.receive({ ...removal, signer: A.id }, ada.id);
  assert.deepEqual(sage.validity, { outcome: "reject", code: "forged" });
  assert.equal(answerTo(sage, bea), "admitted");
});

test("admissions: a node presents something else as its admission: nothing happens", () => {
  const sage = new LoneSage({ sages: [A, B] });
  const { body } = sage.admission(B, ada);
  for (const message of [
    signMessage(B, sage.contest, "admission", Uint8Array.of(1)),
    signMessage(B, sage.contest, "hello", body),
  ])
    assert.deepEqual(sage.hear(ada, "admissions", { messages: [message] }), []);
});

test("refusals: no one joins a division that the contest does not have", () => {
  const sage = sageWith();
  assert.equal(
    answerTo(sage, ada, { division: "Europe" }),
    "not-allowed: this contest has no divisions to choose from",
  );
});
