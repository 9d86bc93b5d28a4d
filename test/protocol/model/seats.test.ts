/** Which transfers of a sage's seat are valid, and what the seats remember of those who have left. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { hashOfText, Seats } from "../../../protocol/model/index.ts";
import {
  ANN,
  BOB,
  CAT,
  contest,
  forged,
  idsOf,
  LOGIN,
  manifestWith,
  MEMBERS,
  RECOVERY_KEY,
  SAGE,
  sign,
  STANDBY,
  verifier,
} from "../ledger/support/log.ts";

const PARTNER = STANDBY;
const LIST = hashOfText("member list");
const HEAD = { index: 3, term: 0, hash: LIST };
const transfer = (signer, to, serial, more = {}) =>
  sign(signer, "authority", { seat: SAGE.id, serial, to: to.id, addresses: [], at: 0, roster: null, ...more });
const standby = (to, isStandby, serial, more = {}) =>
  transfer(RECOVERY_KEY, to, serial, { standby: isStandby, ...more });
const ofPartner = (signer, to, serial, more = {}) => transfer(signer, to, serial, { seat: PARTNER.id, ...more });

function seatsAfter(messages, overrides = {}) {
  const sages = [PARTNER, SAGE].map(({ id }) => ({ id, addresses: [`address of ${id}`] }));
  const seats = new Seats(manifestWith({ sages, ...overrides }));
  const apply = (message) => seats.apply(message, verifier, contest);
  for (const message of messages) assert.ok(apply(message));
  return { seats, apply };
}

test("seats: only the holder passes a seat on, to another node, with the next number", () => {
  const { seats, apply } = seatsAfter([]);
  const valid = transfer(SAGE, ANN, 1, { addresses: ["new"] });
  const invalid = [
    forged(valid),
    { ...valid, kind: "order" },
    { ...valid, body: Uint8Array.of(0) },
    transfer(BOB, ANN, 1),
    transfer(SAGE, ANN, 2),
    transfer(ANN, ANN, 1000, { seat: ANN.id }),
  ];
  assert.deepEqual([...invalid, valid, valid, transfer(ANN, ANN, 2)].map(apply), [
    ...Array(6).fill(false),
    true,
    false,
    false,
  ]);
  assert.deepEqual(
    [seats.seats, seats.holders(), seats.heldBy(ANN.id), seats.formerHolders(), seats.changes],
    [idsOf([SAGE, PARTNER]), idsOf([ANN, PARTNER]).sort(), [SAGE.id], [SAGE.id], []],
  );
  apply(transfer(ANN, SAGE, 2));
  assert.deepEqual(
    [ANN, SAGE, BOB].map(({ id }) => seats.addressesOf(id)),
    [["new"], [`address of ${SAGE.id}`], []],
  );
  assert.deepEqual(
    [seats.departureOf(SAGE.id), seats.departureOf(ANN.id), seats.wasRemoved(ANN.id)],
    [undefined, { at: 0, head: undefined, isReplaced: false }, false],
  );
});

test("seats: holders cannot use up the chain, because a hundred transfers end an epoch and the rest is for reclaims", () => {
  const { seats, apply } = seatsAfter([]);
  const passed = (owner, from) => {
    let count = 0;
    while (
      apply(
        transfer(count % 2 === 0 ? owner : ANN, count % 2 === 0 ? ANN : owner, from + count + 1, { seat: owner.id }),
      )
    )
      count += 1;
    return count;
  };
  assert.deepEqual([passed(SAGE, 0), passed(PARTNER, 0), apply(standby(BOB, true, 1))], [100, 92, false]);
  const claims = Array.from({ length: 65 }, (_, at) => apply(transfer(RECOVERY_KEY, BOB, 1000, { at })));
  assert.deepEqual(
    [claims.slice(63), apply(ofPartner(PARTNER, PARTNER, 1000)), seats.chain.length],
    [[true, false], false, 256],
  );
});

test("seats: a reclaim begins the next epoch, and earlier holders' votes then count only for the list that it names", () => {
  const { seats, apply } = seatsAfter([ofPartner(PARTNER, ANN, 1)]);
  assert.deepEqual(
    [
      seats.wasReclaimed(PARTNER.id),
      seats.lastReclaimed,
      seats.nextReclaim(PARTNER.id),
      seats.maySign("other", [ANN.id]),
    ],
    [false, null, 1000, true],
  );
  assert.deepEqual(
    [2, 1000, 1000].map((serial, at) => apply(ofPartner(PARTNER, PARTNER, serial, { roster: LIST, at }))),
    [false, true, false],
  );
  assert.deepEqual(
    [seats.wasReclaimed(PARTNER.id), seats.wasReclaimed(SAGE.id), seats.lastReclaimed, seats.nextReclaim(PARTNER.id)],
    [true, false, PARTNER.id, 2000],
  );
  assert.deepEqual(
    [seats.changes, seats.departureOf(ANN.id).isReplaced],
    [[{ type: "takeover", node: ANN.id, at: 1 }], true],
  );
  apply(ofPartner(PARTNER, BOB, 1001));
  assert.deepEqual(
    [seats.maySign(LIST, [ANN.id]), ...[ANN, PARTNER, BOB, CAT].map(({ id }) => seats.maySign("other", [id]))],
    [true, false, true, true, false],
  );
});

test("seats: one is enough since protocol 5, unless the manifest asks for a majority", () => {
  const acting = [{}, { sageMajority: true }, { protocol: 4 }].map((overrides) => {
    const { seats } = seatsAfter([], overrides);
    return [[], [SAGE], [SAGE, PARTNER]].map(
      (voters) => Number(seats.areMajority(idsOf(voters))) + Number(seats.maySign(LIST, idsOf(voters))),
    );
  });
  assert.deepEqual(acting, [
    [0, 2, 2],
    [0, 0, 2],
    [0, 0, 2],
  ]);
});

test("seats: there are at most five standbys, and of two messages with one number the removal counts", () => {
  const five = MEMBERS.slice(0, 5);
  const { seats, apply } = seatsAfter(five.toReversed().map((node) => standby(node, true, 1)));
  assert.deepEqual(
    [
      apply(standby(LOGIN, true, 1)),
      apply(standby(ANN, true, 2)),
      seats.standbys(),
      seats.heldBy(ANN.id),
      seats.changes.length,
    ],
    [false, true, idsOf(five), [SAGE.id], 5],
  );
  const isStandbyAfter = (message) => apply(message) && seats.isHolder(ANN.id);
  assert.deepEqual(
    [standby(ANN, false, 1), standby(ANN, false, 2), standby(ANN, true, 2, { at: 1 }), standby(ANN, true, 3)].map(
      isStandbyAfter,
    ),
    [true, false, false, true],
  );
  assert.deepEqual(
    [ANN, LOGIN].map(({ id }) => seats.nextStandbySerial(id)),
    [4, 1],
  );
});

test("seats: the latest claim to the organizer's seat wins, and it is a takeover unless a standby made it", () => {
  const { seats, apply } = seatsAfter([standby(CAT, true, 1)]);
  const holderAfter = ([to, at]) => apply(transfer(RECOVERY_KEY, to, 1000, { at })) && seats.holderOf(SAGE.id);
  assert.deepEqual(
    [
      [ANN, 5],
      [BOB, 5],
      [MEMBERS[3], 4],
      [CAT, 6],
    ].map(holderAfter),
    idsOf([ANN, BOB, BOB, CAT]),
  );
  assert.deepEqual(
    seats.changes.map(({ type, node, at }) => [type, node, at]),
    [
      ["standby", CAT.id, 0],
      ["takeover", SAGE.id, 5],
      ["takeover", ANN.id, 5],
      ["takeover", BOB.id, 4],
    ],
  );
  assert.deepEqual(
    [SAGE, MEMBERS[3], BOB].map(({ id }) => seats.departureOf(id)),
    [
      { at: 5, head: undefined, isReplaced: true },
      { at: 5, isReplaced: true },
      { at: 6, head: undefined, isReplaced: false },
    ],
  );
  assert.deepEqual(
    [
      seats.standbys(),
      seats.wasReclaimed(SAGE.id),
      seats.nextClaimAt(2),
      seats.nextClaimAt(9),
      apply(transfer(RECOVERY_KEY, ANN, 1001, { at: 9 })),
    ],
    [[], true, 7, 9, false],
  );
});

test("seats: a person's removal names the log's end since protocol 6, and what it accepts since protocol 7", () => {
  const removal = (more) => standby(ANN, false, 2, { at: 5, ...more });
  const valid = (protocol) =>
    [{}, { head: HEAD }, { accepts: [] }].map((more) =>
      seatsAfter([standby(ANN, true, 1)], { protocol }).apply(removal(more)),
    );
  assert.deepEqual([5, 6, 7].map(valid), [
    [true, false, false],
    [true, true, false],
    [true, true, true],
  ]);
  const { seats } = seatsAfter([
    standby(ANN, true, 1),
    removal({ head: HEAD, accepts: [LIST] }),
    transfer(RECOVERY_KEY, BOB, 1000, { at: 6, accepts: [] }),
  ]);
  assert.deepEqual(structuredClone([seats.departureOf(ANN.id), seats.changes[1]]), [
    { at: 5, head: HEAD, isReplaced: false, accepts: [LIST] },
    { type: "removal", node: ANN.id, at: 5 },
  ]);
  assert.deepEqual(
    [seats.wasRemoved(ANN.id), seats.wasRemoved(BOB.id), seats.departureOf(SAGE.id).isReplaced],
    [true, false, false],
  );
});

test("seats: a message is awaited for as long as it could still be applied", () => {
  const applied = transfer(SAGE, ANN, 1);
  const { seats, apply } = seatsAfter([applied]);
  const byNewKey = [transfer(LOGIN, BOB, 1, { standby: true }), transfer(LOGIN, BOB, 1000)];
  const awaited = [transfer(ANN, BOB, 2), transfer(BOB, CAT, 3), standby(BOB, true, 1), ...byNewKey];
  const settled = [
    applied,
    transfer(SAGE, BOB, 1),
    transfer(RECOVERY_KEY, BOB, 7),
    { ...applied, body: Uint8Array.of(0) },
  ];
  assert.deepEqual(
    [...awaited, ...settled].filter((message) => seats.awaits(message)),
    awaited,
  );
  const replacement = (more) => transfer(RECOVERY_KEY, CAT, 1000, { recoveryKey: LOGIN.id, ...more });
  assert.deepEqual(
    [replacement({ standby: true }), transfer(ANN, CAT, 2, { recoveryKey: LOGIN.id }), replacement({})].map(apply),
    [false, false, true],
  );
  assert.deepEqual(
    [standby(BOB, true, 1), transfer(RECOVERY_KEY, BOB, 2000), ...byNewKey].map((message) => seats.awaits(message)),
    [false, false, true, true],
  );
  assert.deepEqual(
    [
      seats.keyReplacements,
      seats.lastReclaimed,
      ...[SAGE, PARTNER, CAT].map(({ id }) => seats.mayReclaim(id)),
      seats.wasRemoved(ANN.id),
    ],
    [1, SAGE.id, false, true, false, true],
  );
});
