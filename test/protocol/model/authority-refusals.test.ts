/** Each reason for which `Seats` refuses a standby, a transfer or a claim, beside the nearest message that it takes. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeBody, hashOfText, Seats, signMessage } from "../../../protocol/model/index.ts";
import { idealKeys } from "../../../sim/crypto/ideal.ts";

const keys = idealKeys(5);
const [SAGE, PARTNER, KEY, NEW_KEY, ANN, BOB, ...OTHERS] = Array.from({ length: 12 }, (_, index) => keys.signer(index));
const CONTEST = hashOfText("contest");
const HEAD = { index: 0, term: 0, hash: CONTEST };

function newSeats(more = {}) {
  const sages = [SAGE, PARTNER].map(({ id }) => ({ id, addresses: [] }));
  const seats = new Seats({ protocol: 7, organizer: SAGE.id, recoveryKey: KEY.id, sages, ...more });
  let at = 0;
  const sign = (signer, to, fields, kind = "authority") => {
    const value = { seat: SAGE.id, serial: 1, to: to.id, addresses: [], at: ++at, roster: null, ...fields };
    return signMessage(signer, CONTEST, kind, encodeBody("authority", value));
  };
  const apply = (message) => seats.apply(message, keys.verifier, CONTEST);
  const takes = (...parts) => apply(sign(...parts));
  /** Dismissals of a machine that was never a standby change nothing but the chain's length. */
  const fillTo = (length) => {
    while (seats.chain.length < Math.min(length, 192)) assert.ok(takes(KEY, OTHERS[5], { standby: false }));
    while (seats.chain.length < length) assert.ok(takes(KEY, SAGE, { serial: 1_000 }));
  };
  return { seats, sign, apply, takes, fillTo };
}

const STANDBY = { standby: true };
const OF_PARTNER = { seat: PARTNER.id };

test("authority: another kind, a broken body, a forged signature or a repetition: refused", () => {
  const { sign, apply } = newSeats();
  const message = sign(KEY, ANN, STANDBY);
  const broken = signMessage(KEY, CONTEST, "authority", Uint8Array.of(1));
  const forged = { ...sign(ANN, ANN, STANDBY), signer: KEY.id };
  const messages = [sign(KEY, ANN, STANDBY, "hello"), broken, forged, message, message];
  assert.deepEqual(messages.map(apply), [false, false, false, true, false]);
});

const CASES = [
  ["a standby, by the recovery key", [KEY, ANN, STANDBY], true],
  ["a standby, by the sage", [SAGE, ANN, STANDBY], false],
  ["a standby of a partner", [KEY, ANN, { ...STANDBY, ...OF_PARTNER }], false],
  ["a standby, in a contest without a recovery key", [KEY, ANN, STANDBY], false, { recoveryKey: undefined }],
  [
    "a removal that names the log's end, in protocol 6",
    [KEY, ANN, { standby: false, head: HEAD }],
    true,
    { protocol: 6 },
  ],
  ["the same in protocol 5", [KEY, ANN, { standby: false, head: HEAD }], false, { protocol: 5 }],
  ["a standby in protocol 5", [KEY, ANN, STANDBY], true, { protocol: 5 }],
  ["a removal that names facts", [KEY, ANN, { standby: false, accepts: [] }], true],
  ["the same in protocol 6", [KEY, ANN, { standby: false, accepts: [] }], false, { protocol: 6 }],
  ["a new recovery key, by the old one", [KEY, ANN, { serial: 1_000, recoveryKey: NEW_KEY.id }], true],
  ["the same in protocol 5", [KEY, ANN, { serial: 1_000, recoveryKey: NEW_KEY.id }], false, { protocol: 5 }],
  ["a new recovery key, by the sage", [SAGE, ANN, { recoveryKey: NEW_KEY.id }], false],
  ["a new recovery key with a standby", [KEY, ANN, { ...STANDBY, recoveryKey: NEW_KEY.id }], false],
  ["a claim, at the start of an epoch", [KEY, ANN, { serial: 1_000 }], true],
  ["a claim, within an epoch", [KEY, ANN, { serial: 1_001 }], false],
  ["a claim to a partner's seat", [KEY, ANN, { serial: 1_000, ...OF_PARTNER }], false],
  ["a partner's reclaim, at the start of an epoch", [PARTNER, PARTNER, { serial: 1_000, ...OF_PARTNER }], true],
  ["a partner's reclaim, within an epoch", [PARTNER, PARTNER, OF_PARTNER], false],
  ["a reclaim of a seat that does not exist", [ANN, ANN, { serial: 1_000, seat: ANN.id }], false],
  ["a transfer, by the holder", [SAGE, ANN, {}], true],
  ["a transfer, in a contest without a recovery key", [SAGE, ANN, {}], true, { recoveryKey: undefined }],
  ["a transfer, by a partner", [PARTNER, ANN, {}], false],
  ["a transfer that skips a serial", [SAGE, ANN, { serial: 2 }], false],
] as const;

for (const [index, [what, parts, expected, manifest]] of CASES.entries())
  test(`authority: case ${index}, ${what}: ${expected ? "taken" : "refused"}`, () => {
    assert.equal(newSeats(manifest).takes(...parts), expected);
  });

test("authority: five standbys: a sixth is refused, but one of them can be renewed or removed", () => {
  const { takes } = newSeats();
  for (const node of OTHERS.slice(0, 5)) assert.ok(takes(KEY, node, STANDBY));
  assert.deepEqual([takes(KEY, ANN, STANDBY), takes(KEY, ANN, { standby: false })], [false, true]);
  assert.ok(takes(KEY, OTHERS[0], { ...STANDBY, serial: 2 }));
  assert.ok(takes(KEY, OTHERS[0], { standby: false, serial: 3 }));
  assert.ok(takes(KEY, BOB, STANDBY));
});

test("authority: a holder cannot pass the seat to itself, and an epoch has 100 transfers", () => {
  const { takes } = newSeats();
  assert.deepEqual([takes(SAGE, ANN, {}), takes(ANN, ANN, { serial: 2 })], [true, false]);
  for (let serial = 2; serial <= 101; serial += 1)
    assert.equal(takes(...(serial % 2 === 0 ? [ANN, BOB] : [BOB, ANN]), { serial }), serial <= 100);
});

test("authority: a partner's reclaim needs a new epoch, and a locked-out laptop cannot reclaim", () => {
  const { takes } = newSeats();
  const reclaims = [2_000, 2_000, 1_000, 3_000].map((serial) => takes(PARTNER, PARTNER, { serial, ...OF_PARTNER }));
  assert.deepEqual(reclaims, [true, false, false, true]);
  assert.ok(takes(SAGE, SAGE, { serial: 1_000 }));
  assert.ok(takes(KEY, ANN, { serial: 2_000, recoveryKey: NEW_KEY.id }));
  assert.deepEqual([takes(SAGE, SAGE, { serial: 3_000 }), takes(KEY, BOB, STANDBY)], [false, false]);
  assert.ok(takes(NEW_KEY, BOB, STANDBY));
});

for (const [what, parts, limit] of [
  ["a standby", [KEY, ANN, STANDBY], 192],
  ["a transfer", [PARTNER, ANN, OF_PARTNER], 192],
  ["a claim", [KEY, ANN, { serial: 2_000 }], 256],
  ["a partner's reclaim", [PARTNER, PARTNER, { serial: 1_000, ...OF_PARTNER }], 256],
] as const)
  test(`authority: ${what} can be message ${limit} of the chain, but no later one`, () => {
    for (const length of [limit - 1, limit]) {
      const { takes, fillTo } = newSeats();
      fillTo(length);
      assert.equal(takes(...parts), length < limit);
    }
  });
