/** Who gets the organizer's secrets and its seat. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { Seats } from "../../../../protocol/model/index.ts";
import { recoveryKeyFor } from "../../../../protocol/model/recovery-key.ts";
import { signStandby, signTakeover } from "../../../../sage/index.ts";
import { plainManifest, plainProblem } from "../../../../sim/contest/plain-manifest.ts";
import { fastSigner, fastVerifier } from "../../../../src/node/identity/index.ts";
import { Authority } from "../../../../src/node/runtime/authority.ts";
import { secretKeyFor } from "../../../support/keys.ts";
import { contest } from "../../../support/signers.ts";

const [SAGE, HEIR, STRANGER] = ["sage", "heir", "stranger"].map((name) => fastSigner(secretKeyFor(name)));
const RECOVERY_KEY = fastSigner(recoveryKeyFor(new Uint8Array(16), "sign"));

/** The authority at `signer`'s node. Its machine's answers to commands are in `replies`. */
function authorityAt(signer, { overrides = {}, live = null, replies = {} } = {}) {
  const manifest = plainManifest(SAGE.id, { recoveryKey: RECOVERY_KEY.id, ...overrides });
  const seats = new Seats(manifest);
  const appointment = { key: RECOVERY_KEY, contest, seats, seat: SAGE.id, to: HEIR.id, addresses: [], now: 1 };
  const apply = (message) => assert.ok(seats.apply(message, fastVerifier, contest));
  const options = {
    contest,
    signer,
    machine: { manifest: () => manifest, seats: () => seats, participant: { live } },
    command: async ({ type }) => replies[type] ?? { type: "failed", code: `was asked to ${type}` },
    addressesOf: () => [],
    desk: "desk",
    condition: () => "condition",
  };
  return {
    authority: new Authority(options, { seat: SAGE.id, problemKeys: "keys", secret: "beacon" }),
    seats,
    setStandby: (isStandby) => apply(signStandby(appointment, isStandby)),
    passSeat: () => signTakeover(appointment, null).forEach(apply),
  };
}

const LEVELS = [
  ["open tests", {}, false],
  ["secret tests", { evaluators: "organizers" }, true],
  ["final tests", { problems: [plainProblem("a"), plainProblem("b", { finalTests: {} })] }, true],
] as const;

for (const [level, overrides, hasSecrets] of LEVELS) {
  test(`authority: with ${level}, a contestant's node ${hasSecrets ? "cannot" : "can"} become the sage`, async () => {
    for (const role of ["participant", "juror"]) {
      const live = { ledger: { maps: { members: new Map([[HEIR.id, { role }]]) } } };
      const registrations = {
        type: "registrations",
        registrations: [
          { node: HEIR.id, role },
          { node: STRANGER.id, role: "participant" },
        ],
      };
      for (const known of [{ live }, { replies: { registrations } }]) {
        const { code } = await authorityAt(SAGE, { overrides, ...known }).authority.transferTo(HEIR.id);
        assert.equal(code, hasSecrets && role === "participant" ? "contestant" : "was asked to transfer");
      }
    }
  });
}

test("authority: only a current holder gets the keys and the desk, and only the seat's holder gets its secret", () => {
  const { authority, setStandby, passSeat } = authorityAt(SAGE);
  const givenTo = ({ id }) => {
    const credentials = authority.credentialsFor(id);
    return [credentials?.keys, credentials?.secret?.bytes, authority.deskFor(id), authority.conditionFor(id)].filter(
      Boolean,
    );
  };
  assert.deepEqual(givenTo(HEIR), []);
  setStandby(true);
  assert.deepEqual(givenTo(HEIR), ["keys", "desk", "condition"]);
  setStandby(false);
  assert.deepEqual(givenTo(HEIR), []);
  passSeat();
  assert.deepEqual([givenTo(HEIR), givenTo(STRANGER)], [["keys", "beacon", "desk", "condition"], []]);
});

test("authority: a seat is given back only to its owner, and only by its holder", async () => {
  const replies = { "give-back": { type: "transferred" } };
  const { authority, seats, passSeat } = authorityAt(HEIR, { replies });
  assert.equal(await authority.giveBackTo(SAGE.id), null);
  passSeat();
  assert.deepEqual([await authority.giveBackTo(SAGE.id), await authority.giveBackTo(STRANGER.id)], [seats.chain, null]);
  assert.equal(await authorityAt(SAGE, { replies }).authority.giveBackTo(SAGE.id), null);
});

test("authority: nothing is taken back by a stranger or the holder, and no one is removed without the recovery key", async () => {
  assert.match((await authorityAt(STRANGER).authority.takeBack(true)).reason, /not one of the contest's sages/);
  const { authority, setStandby } = authorityAt(SAGE);
  assert.match((await authority.takeBack(true)).reason, /already has its authority/);
  setStandby(true);
  assert.deepEqual([await authority.remove(HEIR.id), await authority.replaceRecoveryKey()], [false, false]);
});

test("seats: giving the seat to a new machine is a takeover, but giving it to the standby is not", () => {
  for (const isStandby of [false, true]) {
    const { seats, setStandby, passSeat } = authorityAt(SAGE);
    if (isStandby) setStandby(true);
    passSeat();
    assert.deepEqual(
      seats.changes.map(({ type }) => type),
      [isStandby ? "standby" : "takeover"],
    );
  }
});
