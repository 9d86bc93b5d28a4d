/** What a page is sent about the jury's decisions on another team. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { boardOf, newStandings, record, unpacked } from "../../../protocol/contest/index.ts";
import { toHex } from "../../../protocol/model/index.ts";
import { Decrypter } from "../../../src/guest-client/decrypting.ts";
import { knownKey } from "../../../src/guest-client/key.ts";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";

test("pages: a team has extra time and sanctions: a classmate is sent only their effects", async (t) => {
  const yaml = "name: Cup\nduration: 1m\nevaluators: organizers\n";
  const { node, service, call, start, browserOf, judged, passTo } = await memoryNode(t, yaml);
  const [Ann, Bob, Cat] = ["Ann", "Bob", "Cat"].map(guestNamed);
  await start({ Ann, Bob, Cat });
  const [ann, bob] = [await browserOf(Ann), await browserOf(Bob)];
  const order = async (wish) => await call("order", { wish: { ...wish, reason: `private-${wish.type}` } });
  const submission = await ann.submit("// @FAKE@ sum");
  await judged(submission);
  await order({ type: "override", submission, verdict: "WA" });
  await order({ type: "extra-time", node: Ann.id, extraMs: 654_321 });
  await order({ type: "adjust", node: Ann.id, pointsMicros: 0, penaltyMinutes: 5 });
  await order({ type: "disqualify", node: Cat.id, out: true });
  await passTo(70_000);
  await judged(await ann.submit("// @FAKE@ sum\n"));

  async function sentBy(ask, ...more) {
    const found = [];
    for (const name of ["life", "board", "standings", "submission", ...more]) {
      const text = JSON.stringify(await ask(name, { submission, from: 0, count: 10, of: Ann.id }));
      found.push(...(text.match(/private-\w+|654321/g) ?? []));
    }
    return [...new Set(found)].sort();
  }
  const own = ["654321", "private-adjust", "private-override"];
  const atNode = async (name, request) => await service.call(name, request);
  assert.deepEqual(await sentBy(bob.call, "board-part"), []);
  assert.deepEqual(await sentBy(ann.call, "board-part"), own);
  // The reason for extra time reaches her page encrypted, and only her key opens it.
  const life = await ann.call("life", {});
  const reasonFor = ({ secret }) => {
    const { decisions } = new Decrypter({ key: () => knownKey(toHex(secret)) }).life(life).life;
    return decisions.find(({ type }) => type === "extra-time").reason;
  };
  assert.deepEqual([Ann, Bob].map(reasonFor), ["private-extra-time", ""]);
  assert.deepEqual(await sentBy(atNode), [...own, "private-disqualify"].sort());

  const { packed } = await bob.call("standings", { packed: true });
  const fold = newStandings(packed.rules, packed.teams);
  for (const each of unpacked(packed)) record(fold, each);
  assert.partialDeepStrictEqual(boardOf(fold, null).rows[0], { team: Ann.id, solved: 1, penaltyMinutes: 26 });

  t.mock.getter(node.organizing, "isOrganizer", () => false);
  for (const name of ["life", "board", "submissions"]) {
    assert.doesNotMatch(JSON.stringify(await atNode(name, { of: Ann.id })), /private-/, name);
    assert.match(JSON.stringify(await call(name, { of: Ann.id })), /private-/, name);
  }
});

test("roster: an edit has a reason: only the edited team reads it, and a refused edit changes nothing", async (t) => {
  const { call, start, browserOf } = await memoryNode(t, "name: Cup\nduration: 1m\nevaluators: organizers\n");
  const [Ann, Bob, Cat] = ["Ann", "Bob", "Cat"].map(guestNamed);
  const edit = async (change) => await call("roster-edit", { teams: [Ann.id], ...change });
  await assert.rejects(edit({ hidden: true, reason: "too early" }), /only after the start/);
  await start({ Ann, Bob, Cat });
  await assert.rejects(edit({ reason: "for nothing" }), /needs a change/);
  await edit({ division: "Juniors", reason: " " });
  await edit({ unofficial: true, reason: "too old" });
  await edit({ teams: [Ann.id, Cat.id], hidden: true, reason: "the jury's accounts" });

  const { notices } = await call("clarifications", {});
  assert.deepEqual(
    notices.map(({ text }) => text.split("Reason: ")[1]),
    ["too old", "the jury's accounts"],
  );
  for (const [guest, audiences] of [
    [Ann, ["Ann", "2 teams"]],
    [Bob, []],
    [Cat, ["2 teams"]],
  ]) {
    const own = await (await browserOf(guest)).call("clarifications", {});
    assert.deepEqual(
      own.notices.map(({ audience }) => audience),
      audiences,
    );
  }
});
