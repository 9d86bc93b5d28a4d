/** Who is told to upgrade. `test/released/continuing.long.test.ts` has real nodes of the last release. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { hashOfText, PROTOCOL } from "../../../../protocol/model/index.ts";
import { peerIdOf } from "../../../../src/node/network/peer-ids.ts";
import { OtherVersions } from "../../../../src/node/readers/index.ts";
import { signerNamed } from "../../../support/signers.ts";

const idOf = (name) => signerNamed(name).id;
const OLDER = 2;

function nodeNamed(name) {
  const members = new Map(["ada", "bob"].map((displayName) => [idOf(displayName), { displayName }]));
  const live = { ledger: { maps: { members, guests: new Map() } } };
  const config = { sages: [idOf("sage")], signer: signerNamed(name) };
  const host = new EventTarget();
  const participant = { self: idOf(name), contest: hashOfText("contest"), config, live };
  const versions = new OtherVersions(host, { participant, seats: () => null });
  /** Returns the warning after a peer of this version has connected. */
  return (peer, version) => {
    const connection = { close: async () => {}, newStream: () => new Promise(() => {}) };
    const detail = { peerId: peerIdOf(idOf(peer)), protocols: [`/dikast/message/${version}`], connection };
    host.dispatchEvent(new CustomEvent("peer:identify", { detail }));
    return versions.warning() ?? "none";
  };
}

test("other versions: the organizer is told each name, until that machine is upgraded", () => {
  const meet = nodeNamed("sage");
  meet("bob", OLDER);
  assert.match(meet("ada", OLDER), /Ask these to upgrade: ada, bob\./);
  assert.match(meet("ada", PROTOCOL), /Ask these to upgrade: bob\./);
  assert.equal(meet("bob", PROTOCOL), "none");
});

test("other versions: a contestant learns which side is behind, and nothing from a stranger", () => {
  const meet = nodeNamed("ada");
  assert.deepEqual([meet("stranger", OLDER), meet("stranger", PROTOCOL + 1)], ["none", "none"]);
  assert.match(meet("sage", OLDER), /Ask the organizer to upgrade/);
  assert.match(meet("sage", PROTOCOL + 1), /Upgrade this machine/);
});
