/** Those who take part in a club's round become its members, and see its standings. */
import assert from "node:assert/strict";
import { mkdir } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { withVerifier } from "../../../src/node/roster/verifiers.ts";
import { toBase64 } from "../../../protocol/model/base64.ts";
import { sealPayload } from "../../../protocol/model/index.ts";
import { passwordOfKey } from "../../../protocol/model/login.ts";
import { saveGrades } from "../../../src/classroom/operations/contests.ts";
import { createClass, resetPerson } from "../../../src/classroom/store/editing/index.ts";
import {
  editRegistry,
  everyoneIn,
  GRADES_FILE,
  membersOf,
  personNamed,
  readRegistry,
  saveEdit,
} from "../../../src/classroom/store/index.ts";
import { admit } from "../../../src/classroom/store/club.ts";
import { contestIn, registered } from "../classroom/store/school.ts";
import { newKey, secretBytes } from "../../../src/guest-client/key.ts";
import { depositKey, unlockKey } from "../../../src/guest-client/login.ts";
import { inheritChoices } from "../../../src/host/round-choices.ts";
import { placeOfContest, saveMembership, SCHEDULE_FILE } from "../../../src/node/config/index.ts";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";

const YAML = "name: Round\nproblems: [sum]\nevaluators: organizers\nduration: 1m\n";
const NO_FREEZE = "scoreboard_freeze_duration: 0:00:00\n";

/** Ada has joined by name and solved the problem, and Bo is on the roster. The round has not ended. */
async function roundOf(t, settings = NO_FREEZE) {
  const room = await memoryNode(t, YAML + settings);
  const { node, dataDirectory: root, settle } = room;
  const sealed = (bytes) => toBase64(sealPayload(node.id, bytes, secretBytes));
  const visitor = await room.browserOf(guestNamed("visitor"));
  const host = { contest: { id: node.contest }, readers: () => [node.id], sealed, ask: visitor.call };
  const key = newKey();
  const ada = await room.browserOf({ ...key.signer, secret: key.secret });
  await ada.register("Ada");
  await depositKey(host, key);
  await room.enroll("Bo");
  await room.start();
  await room.judged(await ada.submit("// @FAKE@ sum\n"));

  return Object.assign(room, {
    ada,
    visitor,
    adaId: key.signer.id,
    password: passwordOfKey(node.contest, key.secret),
    signIn: async (name, password) => (await unlockKey(host, newKey(), name, password)).key.signer.id,
    logins: () => everyoneIn(readRegistry(root)).map(({ username, password }) => [username, password]),
    joinClass: async (kind) =>
      await settle(
        editRegistry(root, (registry) =>
          registry.contests.set(node.contest, createClass(registry, "Tuesday", kind).id),
        ),
      ),
    /** Writes what the host keeps beside a contest, and reads the standings as Ada. */
    async season() {
      await settle(
        saveMembership(root, { role: "sage", contest: node.contest, sages: [], token: null, name: "Round" }),
      );
      await settle(SCHEDULE_FILE.write(root, { startsAt: 0, endsAt: node.status().endsAt, isFinal: false }));
      await settle(saveGrades(node, false));
      await room.pass(3_000);
      return (await ada.call("season")).season;
    },
  });
}

const roundsOf = async (viewer) => (await viewer.call("season")).season.rounds.map(({ name }) => name);

async function finalize(room) {
  await room.passTo(70_000);
  await room.call("order", { wish: { type: "finalize" }, force: true });
  await room.until("it is final", () => room.node.status().final, 100);
}

test("club: a final round joins one: its people keep their logins, and a visitor who practises is no member", async (t) => {
  const room = await roundOf(t);
  await finalize(room);
  await (await room.browserOf(guestNamed("Friend"))).register("Friend");
  await room.joinClass("club");
  assert.deepEqual(room.logins(), [
    ["Ada", room.password],
    ["bo", withVerifier({ username: "bo", password: "Bo's password" }).password],
  ]);
  assert.equal(await room.signIn("ada", room.password), room.adaId);
  assert.deepEqual(
    (await room.season()).rows.map(({ name, total, isOwn }) => [name, total, isOwn]),
    [
      ["Ada", 1, true],
      ["Bo", 0, false],
    ],
  );
  await assert.rejects(room.visitor.call("season"), { code: "DIKAST_LOGIN_REFUSED" });
});

test("club: a visitor with an old round's code: she learns nothing about later rounds", async (t) => {
  const room = await roundOf(t);
  await finalize(room);
  const friend = await room.browserOf(guestNamed("Friend"));
  await friend.register("Friend");
  await room.joinClass("club");
  await room.season();

  const root = room.dataDirectory;
  const contest = "ab".repeat(32);
  const later = placeOfContest(root, contest);
  const saved = GRADES_FILE.read(root);
  const grades = { ...saved.grades, contest, name: "Later", startsAt: saved.grades.startsAt + 1 };
  await room.settle(mkdir(later, { recursive: true }));
  await room.settle(saveMembership(later, { role: "sage", contest, sages: [], token: null, name: "Later" }));
  await room.settle(SCHEDULE_FILE.write(later, { startsAt: 0, endsAt: 1, isFinal: true }));
  await room.settle(GRADES_FILE.write(later, { ...saved, grades }));
  await room.settle(editRegistry(root, ({ contests }) => contests.set(contest, contests.get(room.node.contest))));
  await room.pass(3_000);
  assert.deepEqual([await roundsOf(room.ada), await roundsOf(friend)], [["Round", "Later"], ["Round"]]);
});

test("club: a reset: her first round takes only the new password, and signs her old device out", async (t) => {
  const room = await roundOf(t);
  await finalize(room);
  await room.joinClass("club");
  await room.settle(
    editRegistry(room.dataDirectory, (registry) => resetPerson(registry, personNamed(registry, "Ada"), "pear-lamp-7")),
  );
  await assert.rejects(room.signIn("Ada", room.password), { code: "DIKAST_WRONG_LOGIN" });
  assert.equal(await room.signIn("Ada", "pear-lamp-7"), room.adaId);
  await assert.rejects(room.ada.call("season"), { code: "DIKAST_LOGIN_RESET" });
});

test("club: a round ends with a frozen scoreboard: it counts once it is revealed", async (t) => {
  const room = await roundOf(t, "scoreboard_freeze_duration: 0:00:20\n");
  await room.joinClass("club");
  assert.deepEqual([room.logins().length, (await room.season()).rows], [2, []]);
  await room.passTo(70_000);
  const { rows, hiddenRounds } = await room.season();
  assert.deepEqual([rows, hiddenRounds], [[], ["Round"]]);
  await finalize(room);
  await room.call("order", { wish: { type: "unfreeze" } });
  assert.equal((await room.season()).rows.length, 2);
});

test("club: someone joins by name: she is a member at once, with her own login, unless she is thrown out", async (t) => {
  const room = await memoryNode(t, YAML);
  const { node, dataDirectory: root, settle } = room;
  const club = await settle(saveEdit(root, (registry) => createClass(registry, "Tuesday", "club").id));
  await settle(editRegistry(root, ({ contests }) => contests.set(node.contest, club)));
  const sealed = (bytes) => toBase64(sealPayload(node.id, bytes, secretBytes));
  const { call } = await room.browserOf(guestNamed("visitor"));
  const host = { contest: { id: node.contest }, readers: () => [node.id], sealed, ask: call };
  const members = () => membersOf(readRegistry(root), club).map(({ name, password }) => [name, password]);
  async function join(name, waitMs) {
    const key = newKey();
    await (await room.browserOf({ ...key.signer, secret: key.secret })).register(name);
    await room.pass(waitMs);
    await depositKey(host, key);
    const password = passwordOfKey(node.contest, key.secret);
    await room.until(`${name} is a member`, () => members().some((each) => each[1] === password), 100);
    return { id: key.signer.id, login: [name, password] };
  }

  const [ada, bo, spam] = [await join("Ada", 0), await join("Bo", 1_000), await join("Spam", 0)];
  await room.call("ban", { node: spam.id, reason: "spam" });
  await room.until("the ban counts", () => members().length === 2, 100);
  await room.start();
  const cy = await join("Cy", 0);
  assert.deepEqual(members(), [ada.login, bo.login, cy.login]);
  assert.equal((await unlockKey(host, newKey(), ...bo.login)).key.signer.id, bo.id);
  assert.deepEqual(
    (await room.call("roster")).teams.map(({ id }) => id),
    [ada.id, bo.id, cy.id],
  );

  await settle(editRegistry(root, (registry) => resetPerson(registry, personNamed(registry, "Cy"), "pear-lamp-7")));
  await assert.rejects(unlockKey(host, newKey(), ...cy.login), { code: "DIKAST_WRONG_LOGIN" });
  assert.equal((await unlockKey(host, newKey(), "Cy", "pear-lamp-7")).key.signer.id, cy.id);
});

test("club: a class's contest admits no one, and shows no standings", async (t) => {
  const room = await roundOf(t);
  await finalize(room);
  await room.joinClass("class");
  assert.deepEqual([room.logins(), await room.season()], [[], null]);
});

test("club: a member with a node: no login takes her name in the next round, until she is given a password", async (t) => {
  const room = await roundOf(t);
  await finalize(room);
  await room.joinClass("club");
  const registry = readRegistry(room.dataDirectory);
  const ada = { ...personNamed(registry, "Ada"), hasNode: true };
  registry.people.set(ada.id, ada);
  const { follow } = contestIn(registry, [...registry.classes.keys()][0]);
  const names = async () => (await follow()).map(({ name }) => name);
  assert.deepEqual(await names(), ["Bo"]);
  resetPerson(registry, ada, "");
  assert.deepEqual(await names(), ["Ada", "Bo"]);
});

test("club: a member with a node: her name waits for her key, until she is given a password", async (t) => {
  const room = await memoryNode(t, YAML);
  const [bob, eve] = [guestNamed("Bob"), guestNamed("Eve")];
  const edit = async (work) => await room.settle(editRegistry(room.dataDirectory, work));
  await edit((registry) => {
    const { id } = createClass(registry, "Tuesday", "club");
    registry.contests.set(room.node.contest, id);
    for (const [name, { id: person }] of Object.entries({ Bob: bob, Eve: eve }))
      admit(registry, id, "earlier", { team: registered(person, name), person, isNode: true });
  });
  const stranger = await room.browserOf(guestNamed("stranger"));
  for (const name of ["Bob", "bob"])
    await assert.rejects(stranger.register(name), { code: "DIKAST_REJECTED_NAME_TAKEN", message: /member's node/ });
  assert.equal((await (await room.browserOf(bob)).register("Bob")).name, "Bob");

  await edit((registry) => resetPerson(registry, personNamed(registry, "Eve"), ""));
  assert.ok((await room.call("roster")).teams.some(({ name, username }) => name === "Eve" && username === "Eve"));
});

test("club: the next round: it takes over balloons, printing and mail once", async (t) => {
  const [last, next] = [await memoryNode(t, YAML), await memoryNode(t, `${YAML}balloons: false\n`)];
  const root = last.dataDirectory;
  await last.settle(saveMembership(root, { role: "sage", contest: last.node.contest, sages: [], token: null }));
  const server = {
    server: "127.0.0.1:1",
    from: "club@example.org",
    username: "club",
    password: "secret",
    perMinute: 7,
  };
  const { venue, mail } = last.node.organizing;
  await last.settle(
    Promise.all([venue.set("balloons", true, ""), venue.set("printing", false, ""), mail.configure(server)]),
  );

  const host = { options: { root }, opener: { withNode: async (_round, use) => await use(last.node) } };
  const { organizing } = next.node;
  const start = async () =>
    await next.settle(
      inheritChoices(host, { organizing, organized: { previousRound: last.node.contest } }, next.dataDirectory),
    );
  await start();
  assert.deepEqual(await organizing.venue.services(), { balloons: true, printing: false });
  assert.deepEqual(organizing.mail.settings, server);
  await next.settle(organizing.mail.turnOff());
  await start();
  assert.equal(organizing.mail.isOn, false);
});

for (const [situation, settings, own, expected] of [
  ["it has no STUN server yet: it takes over the last round's", "balloons: false", undefined, "stun.example.org:3478"],
  ["the organizer has already declined a STUN server: it gets none", "balloons: false", "", ""],
  ["it is a lesson: it gets no STUN server", "points_per_test: true", undefined, undefined],
])
  test(`club: the next round: ${String(situation)}`, async (t) => {
    const [last, next] = [await memoryNode(t, YAML), await memoryNode(t, `${YAML}${settings}\n`)];
    for (const { settle, dataDirectory, node } of [last, next]) {
      const source = path.join(dataDirectory, "source");
      await settle(
        saveMembership(dataDirectory, { role: "sage", contest: node.contest, sages: [], token: null, source }),
      );
    }
    const root = last.dataDirectory;
    await last.settle(last.node.organizing.desk.setting("stun").set("stun.example.org:3478"));
    const { organizing } = next.node;
    if (own !== undefined) await next.settle(organizing.desk.setting("stun").set(own));

    const host = { options: { root }, opener: { withNode: async (_round, use) => await use(last.node) } };
    await next.settle(
      inheritChoices(host, { organizing, organized: { previousRound: last.node.contest } }, next.dataDirectory),
    );
    assert.equal(organizing.desk.setting("stun").get(), expected);
  });

test("club: a member's node registers for another club's round: it stays, and then joins that club too", async (t) => {
  const room = await roundOf(t);
  await finalize(room);
  await room.joinClass("club");
  const registry = readRegistry(room.dataDirectory);
  const other = createClass(registry, "Friday", "club");
  const team = registered(room.adaId, "Ada");
  const round = contestIn(registry, other.id, { hasStarted: false });
  round.strangers.push(team);
  assert.deepEqual([await round.follow(), round.store.hasDropped(team.id)], [[], false]);
  admit(registry, other.id, "other", { team, person: team.id, isNode: true });
  assert.deepEqual(Object.keys(personNamed(registry, "Ada").places), [...registry.classes.keys()].sort());
});
