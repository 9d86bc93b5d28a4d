/** One person costs a host the same in any crowd. */
import assert from "node:assert/strict";
import { readFileSync, statSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { toBase64 } from "../../../protocol/model/base64.ts";
import { hashOfText, sealPayload } from "../../../protocol/model/index.ts";
import { generatePassword, passwordOfKey } from "../../../protocol/model/login.ts";
import { changePerson } from "../../../src/classroom/store/editing/index.ts";
import { editRegistry, personNamed, readRegistry } from "../../../src/classroom/store/index.ts";
import { newKey, secretBytes } from "../../../src/guest-client/key.ts";
import { depositKey, unlockKey } from "../../../src/guest-client/login.ts";
import { defaultDetails, idOfKey, TeamStore } from "../../../src/node/roster/index.ts";
import { visitorOf, withMail } from "../../support/mailed-links.ts";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";
import { school } from "../classroom/store/school.ts";

const [SMALL, LARGE] = [10, 410];

/** All lists of people are maps or sets, so any pass over them shows as steps of their iterators. */
async function stepsOf(work) {
  const iterators = [new Map(), new Set()].map((collection) => Object.getPrototypeOf(collection.keys()));
  const originals = iterators.map(({ next }) => next);
  let steps = 0;
  for (const [index, iterator] of iterators.entries())
    iterator.next = function () {
      steps += 1;
      return originals[index].call(this);
    };
  try {
    await work();
  } finally {
    for (const [index, iterator] of iterators.entries()) iterator.next = originals[index];
  }
  return steps;
}

/** Half of them are on the roster, and the others have joined by name. */
async function addCrowd({ node, settle }, size) {
  const store = new TeamStore(node.organizing.desk);
  const teams = Array.from({ length: size }, (_, index) => {
    const [name, key] = [`Team ${index}`, hashOfText(`crowd ${index}`)];
    const login = { username: name, password: generatePassword(secretBytes), isGenerated: false, key, loginKey: null };
    return { id: idOfKey(key), name, ...defaultDetails(name, null), login };
  });
  node.command({ type: "enroll", teams: teams.map(({ id, name }) => ({ id, displayName: name })) }, () => {});
  await settle(store.write(teams.slice(size / 2)));
  const joined = teams.slice(0, size / 2);
  await settle(
    Promise.all(joined.map(({ id, login }) => store.writeSelfMadeLogin(id, { ...login, isSelfMade: true }))),
  );
}

async function costsAmong(t, size) {
  const room = await memoryNode(t, "name: Club\nproblems: [sum]\nevaluators: organizers\nregistration: open\n");
  const { node, browserOf, pass, until } = room;
  await addCrowd(room, size);
  const { call } = await browserOf(guestNamed("visitor"));
  const sealed = (bytes) => toBase64(sealPayload(node.id, bytes, secretBytes));
  const host = { contest: { id: node.contest }, readers: () => [node.id], sealed, ask: call };

  async function costsOf(name) {
    const key = newKey();
    const signIn = async (password) => await unlockKey(host, newKey(), name, password);
    let browser;
    const events = {
      async registration() {
        await call("invitation");
        browser = await browserOf({ ...key.signer, secret: key.secret });
        await browser.register(name);
        await depositKey(host, key);
      },
      "sign-in": async () => await signIn(passwordOfKey(node.contest, key.secret)),
      "wrong password": async () => await assert.rejects(signIn("aaaa-bbbb-cccc"), { code: "DIKAST_WRONG_LOGIN" }),
      "the organizer's list of people after it": async () => {
        // Before the start, the rows' machines are looked up in all registrations.
        const limit = node.status().phase === "running" ? 5 : 0;
        assert.equal((await room.call("people", { search: name, limit })).matching, 1);
      },
      "an edit": async () => await room.call("roster-edit", { teams: [key.signer.id], organization: "Academy" }),
      async "a rename by name"() {
        const [{ id }] = (await room.call("roster", { named: [name.toLowerCase()] })).teams;
        await assert.rejects(room.call("roster-edit", { teams: [id], name: "team 1" }), { code: "DIKAST_NAME_TAKEN" });
        await room.call("roster-edit", { teams: [id], name: `${name} Lee` });
      },
      async visit() {
        if (node.status().phase === "running") await browser.call("problem-page", { problem: "sum" });
        await browser.call("hosts", { hasUndelivered: false, heardAt: Date.now(), isLeaving: true });
      },
      async "a new team, and its reset"() {
        const { team } = await room.call("roster-add", { name: `${name}'s sister` });
        await room.call("roster-reset", { team: team.id });
      },
    };
    const costs = {};
    // The time that passes covers what the node does in the background.
    for (const [event, work] of Object.entries(events))
      costs[event] = await stepsOf(async () => await work().then(async () => await pass(500)));
    // roster.csv has everyone, so it follows an edit later, the larger the roster is.
    await pass(5000);
    return costs;
  }

  // The first person of each stage pays for building the indexes.
  await pass(1000);
  await costsOf("Ann");
  const early = await costsOf("Bob");
  await room.start();
  // The whole roster goes into the log once, at a time that depends on the first election.
  await until("the log has the roster", () => node.state.live.ledger.administration.teams.size >= size / 2, 100);
  await pass(2000);
  await costsOf("Cat");
  const late = await costsOf("Dan");
  assert.equal(node.status().guests, size + 8);
  return { "before the start": early, "after the start": late };
}

async function mailedCostsAmong(t, size) {
  const room = await withMail(await memoryNode(t, "name: Open\nevaluators: organizers\nregistration: email\n"));
  const { node, guests, pass, settle, until } = room;
  const admit = async (_, index) =>
    await node.organizing.roster.admit({ name: `Team ${index}`, email: `t${index}@example.org` });
  await settle(Promise.all(Array.from({ length: size }, admit)));
  const visitor = await visitorOf(room);

  async function costsOf(name) {
    const address = `${name}@example.org`;
    const events = {
      async "registration by mail"() {
        await settle(guests.call("invitation", {}, { signal: t.signal, session: null }));
        await visitor.browserFor(await visitor.register(await visitor.linkFor(address), name));
      },
      reset: async () =>
        await visitor.browserFor(await visitor.ask({ type: "reset", link: await visitor.linkFor(address) })),
    };
    const costs = {};
    for (const [event, work] of Object.entries(events))
      costs[event] = await stepsOf(async () => await work().then(async () => await pass(500)));
    return costs;
  }

  await pass(1000);
  await costsOf("Ann");
  const early = await costsOf("Bob");
  await room.start();
  await until("the log has the roster", () => node.state.live.ledger.administration.teams.size >= size, 100);
  await pass(2000);
  await costsOf("Cat");
  return { "before the start": early, "after the start": await costsOf("Dan") };
}

test("a crowd: a registration, a sign-in, a wrong password and a visit do not read the others", async (t) => {
  await assertSameCosts(t, costsAmong);
});

test("a crowd: a registration and a reset by mail do not read the others", async (t) => {
  await assertSameCosts(t, mailedCostsAmong);
});

async function clubCostsAmong(t, size) {
  const room = await memoryNode(t, "name: Round\nproblems: [sum]\nevaluators: organizers\nregistration: open\n");
  const { node, browserOf, pass, settle, until, dataDirectory: root } = room;
  const edit = async (work) => await settle(editRegistry(root, work));
  await edit((registry) => {
    const { club, save } = school([], registry);
    save(club, ["Ann", "Bob", "Cat", "Dan", ...Array.from({ length: size }, (_, index) => `Member ${index}`)]);
    registry.contests.set(node.contest, club.id);
  });
  const { call } = await browserOf(guestNamed("visitor"));
  const sealed = (bytes) => toBase64(sealPayload(node.id, bytes, secretBytes));
  const host = { contest: { id: node.contest }, readers: () => [node.id], sealed, ask: call };

  async function costsOf(name) {
    const { id, username } = personNamed(readRegistry(root), name);
    const person = () => readRegistry(root).people.get(id);
    const team = () => node.organizing.roster.teamsOf(id)[0];
    const key = newKey();
    const events = {
      async rename() {
        await edit((registry) => changePerson(registry, personNamed(registry, name), { name: `${name} Lee` }));
        assert.equal(team().name, `${name} Lee`);
      },
      "an edit in the round": async () =>
        await room.call("roster-edit", { teams: [team().id], room: "1", country: "DEU" }),
      reset: async () => await room.call("roster-reset", { team: team().id, password: "" }),
      "sign-in": async () => await unlockKey(host, newKey(), username, person().password),
      async "a newcomer"() {
        await (await browserOf({ ...key.signer, secret: key.secret })).register(`New ${name}`);
        await depositKey(host, key);
        await until("she is a member", () => readRegistry(root).people.has(key.signer.id), 100);
      },
    };
    const costs = {};
    for (const [event, work] of Object.entries(events)) {
      const before = statSync(path.join(root, "people.jsonl"));
      costs[event] = await stepsOf(async () => await work().then(async () => await pass(250)));
      const after = statSync(path.join(root, "people.jsonl"));
      assert.ok(after.ino === before.ino && after.size - before.size < 2_000, `${event} adds only its lines`);
    }
    // The roster's copy follows all of these edits together.
    await pass(2_000);
    assert.match(readFileSync(path.join(root, "roster.csv"), "utf8"), new RegExp(person().password));
    return costs;
  }

  await pass(1000);
  await costsOf("Ann");
  const early = await costsOf("Bob");
  await room.start();
  await until("the log has the roster", () => node.state.live.ledger.administration.teams.size >= size, 100);
  await pass(2000);
  await costsOf("Cat");
  return { "before the start": early, "after the start": await costsOf("Dan") };
}

test("a crowd: an edit, a reset, a sign-in and a newcomer in a club do not read the other members", async (t) => {
  await assertSameCosts(t, clubCostsAmong);
});

async function assertSameCosts(t, measure) {
  const costs = new Map();
  for (const size of [SMALL, LARGE])
    await t.test(`among ${size}`, async (each) => void costs.set(size, await measure(each, size)));
  for (const [stage, events] of Object.entries(costs.get(LARGE)))
    for (const [event, steps] of Object.entries(events)) {
      const usual = costs.get(SMALL)[stage][event];
      // A single pass over half of the crowd would take twice this margin.
      assert.ok(steps - usual < (LARGE - SMALL) / 4, `${event} ${stage}: ${steps - usual} more steps`);
    }
}
