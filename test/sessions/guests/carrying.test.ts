/** Nodes tell each other that they take channels from browsers. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { carriersOf, carriesGuests, carryGuests, onCarrying } from "../../../sessions/guests/carrying.ts";
import { hostsOf, REPORT_INTERVAL_MS, serveGuests, SILENT_MS_MAX } from "../../../sessions/guests/hosts.ts";
import { ANN, BOB, CAT, JUDGE, SAGE, STANDBY, STRANGER } from "../../protocol/ledger/support/log.ts";
import { bodyOf, loggedNode } from "../support/logged-node.ts";

const announce = (m, { id }, more = {}) => onCarrying(m, { at: m.now, isOn: true, admission: null, ...more }, id).code;

const carries = (guests, isOrganizer, registration = {}) =>
  carriesGuests({ guests, isOrganizer, manifest: { registration } });

test("carrying: every node does by default, unless it declines or the contest limits its logins", () => {
  assert.deepEqual([carries("default", false), carries("off", false), carries("off", true)], [true, false, false]);
  for (const limit of [{ exam: true }, { oneDevice: true }, { loginAddresses: "192.0.2.0/24" }])
    assert.deepEqual([carries("on", false, limit), carries("default", true, limit)], [false, true]);
});

test("carrying: a node announces that it begins and that it stops", () => {
  const { m, take } = loggedNode(ANN);
  serveGuests(m, ["http://192.0.2.1"]);
  take("publish");
  for (const isOn of [true, true, false]) carryGuests(m, isOn);
  assert.deepEqual(
    take("publish").map(({ message }) => bodyOf(message).isOn),
    [true, false],
  );
});

test("carriers: the organizer's machines come first, guests spread over the rest, and none is listed as a host", () => {
  const { m } = loggedNode(ANN);
  for (const node of [BOB, CAT, SAGE]) announce(m, node);
  assert.equal(announce(m, STRANGER), "stranger");
  const lists = Array.from({ length: 20 }, (_, guest) => carriersOf(m, String(guest)));
  assert.deepEqual(new Set(lists.map(([first]) => first)), new Set([SAGE.id]));
  assert.deepEqual(new Set(lists.map(([, second]) => second)), new Set([BOB.id, CAT.id]));
  assert.deepEqual(hostsOf(m), []);
  announce(m, BOB, { at: m.now + 1, isOn: false });
  assert.deepEqual(carriersOf(m), [SAGE.id, CAT.id]);

  assert.deepEqual(carriersOf(Object.create(m, { now: { value: m.now + 61_000 } })), []);
});

test("carriers: a standby that the organizer has removed is not offered to guests, however often it announces", () => {
  const { m, log } = loggedNode(ANN);
  for (const node of [STANDBY, JUDGE]) log.addStandby(node);
  for (const node of [STANDBY, JUDGE]) announce(m, node);
  assert.deepEqual(carriersOf(m).toSorted(), [STANDBY.id, JUDGE.id]);
  log.at(1).removeStandby();
  for (const node of [STANDBY, JUDGE]) announce(m, node);
  assert.deepEqual(carriersOf(m), [JUDGE.id]);
});

test("carriers: an announcement counts if it is another node's, and newer than the last believable one", () => {
  const { m } = loggedNode(ANN);
  const after = (node, ...offsets) => offsets.map((ms) => announce(m, node, { at: m.now + ms }));
  assert.deepEqual(after(ANN, 0), ["known"]);
  assert.deepEqual(after(BOB, 0, 0, -1, 1), ["ok", "known", "known", "ok"]);
  assert.deepEqual(after(CAT, REPORT_INTERVAL_MS, 0, REPORT_INTERVAL_MS + 1, 0), ["ok", "known", "ok", "ok"]);
  m.manifest = null;
  assert.deepEqual(after(SAGE, 0), ["no-manifest-yet"]);
});

test("carriers: one stays listed for exactly as long as a host may be silent", () => {
  const { m, log } = loggedNode(ANN);
  m.joining.seats = null;
  announce(m, BOB);
  log.now += SILENT_MS_MAX;
  assert.deepEqual(carriersOf(m), [BOB.id]);
  log.now += 1;
  assert.deepEqual(carriersOf(m), []);
});

test("carriers: the 32 lowest ids are kept, and the organizer's machines beside them", () => {
  const { m, live } = loggedNode(ANN);
  const nodes = Array.from({ length: 34 }, (_, index) => ({ id: `0${String(index).padStart(2, "0")}` }));
  for (const { id } of nodes) live.ledger.maps.members.set(id, {});
  const listed = () => carriersOf(m).toSorted();
  const ids = (from, to) => nodes.slice(from, to).map(({ id }) => id);

  for (const node of nodes.slice(1, 33)) assert.equal(announce(m, node), "ok");
  assert.equal(announce(m, nodes[32], { at: m.now + 1 }), "ok");
  assert.deepEqual([announce(m, nodes[33]), listed()], ["too-many", ids(1, 33)]);
  assert.deepEqual([announce(m, nodes[0]), listed()], ["ok", ids(0, 32)]);
  assert.deepEqual([announce(m, SAGE), listed()], ["ok", [...ids(0, 32), SAGE.id]]);
});
