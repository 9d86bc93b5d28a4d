/** Practice reaches the coach, from nodes that were offline and from browsers. */
import assert from "node:assert/strict";
import { existsSync, globSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { attemptsOf, peopleWithPractice } from "../../../../src/classroom/practice/work-store.ts";
import { writeTree } from "../../../support/trees.ts";
import { openWorld } from "../../../support/world/index.ts";
import { command, guestAt, newStorage, SOURCES } from "../../host/machine.ts";
import { GUESTS, program, termIn } from "./term.ts";

const WEEK_MS = 7 * 24 * 3_600_000;
const namesFor = async (guest) => (await guest.call("practice-list")).list?.problems.map(({ name }) => name);
const listOf = async (machine) => JSON.parse((await machine.ok("practice", "--json")).stdout).problems;

test("practice: a term with a node and a browser: the coach's grid has what they solved in between", async (t) => {
  const world = await openWorld(t);
  const term = await termIn(world);
  const { coach } = term;
  const bob = world.machine("bob");

  // The first round is an ordinary contest. There is no club yet.
  const first = await term.announce("Tuesday 1", "Roads", { keywords: ["graphs"], settings: "", nodes: { Bob: bob } });
  const ada = await term.browser(first, "Ada");
  await coach.open(first.contest);
  await world.settled();
  await ada.call("submit", program("A", "AC"));
  await bob.call(first.contest, "submit", program("A", "WA"));
  await term.finish(first);
  await Promise.all([coach.kill("SIGTERM"), bob.kill("SIGTERM")]);

  // No machine is on.
  assert.deepEqual(await listOf(bob), [{ problem: "roads", name: "Roads", places: ["Tuesday 1 · A"], state: "tried" }]);
  assert.match((await bob.ok("practice", "roads")).stdout, /Add a and b/);
  assert.match((await bob.ok("practice", "roads", term.right)).stdout, /AC[^]*the organizer sees your practice/);

  await world.jump(WEEK_MS);
  await coach.start(["web"], "page");
  await coach.ask(null, "create-class", { name: "Tuesday", kind: "club" });
  await coach.ask(null, "group-contests", { only: { contest: first.contest, class: "Tuesday" } });
  const [coins] = await term.list("Week 2", { Coins: ["dp"], Trees: ["graphs"] });
  assert.deepEqual(await term.states(), { Ada: { Roads: "solved" }, Bob: { Roads: "tried" } });

  // The next round has a problem that is also on the list.
  const second = await term.announce("Tuesday 2", "Trees", { nodes: { Bob: bob } });
  await term.untilState("Bob", "Roads", "upsolved");
  assert.equal((await term.grid()).withheld, 1);

  const { people } = await coach.ask(null, "class-people", { class: "Tuesday" });
  const [adaId, bobId] = ["Ada", "Bob"].map((name) => people.find((each) => each.name === name).id);
  const { username, password } = people.find(({ id }) => id === adaId);
  const adaNow = await guestAt(`http://${GUESTS}`, second.contest, newStorage());
  await adaNow.signIn(username, password);
  assert.deepEqual(await namesFor(adaNow), ["Coins", "Roads"]);
  assert.match((await adaNow.call("practice-page", { problem: coins })).page.statements[0].html, /Add/);
  const repeated = { ...program(coins, "WA"), idempotencyKey: "once" };
  await Promise.all([adaNow.call("practice-submit", repeated), adaNow.call("practice-submit", repeated)]);
  await term.untilState("Ada", "Coins", "tried");
  const { attempts } = await adaNow.call("practice-attempts", { problem: coins });
  assert.deepEqual(
    attempts.map(({ verdict, failedTest }) => [verdict, failedTest]),
    [["WA", 1]],
  );

  // Someone who has only the round's code is not a member yet.
  const stranger = await term.browser(second, "Eve");
  assert.equal(await namesFor(stranger), undefined);
  await assert.rejects(stranger.call("practice-page", { problem: coins }), { code: "DIKAST_NOT_YOURS" });
  await assert.rejects(stranger.call("practice-submit", program(coins, "AC")), { code: "DIKAST_NOT_YOURS" });

  await coach.open(second.contest);
  await world.settled();
  await bob.call(second.contest, "submit", program("A", "AC"));
  await term.finish(second);
  // Upsolving in the round's own page goes through its log.
  await adaNow.call("submit", program("A", "AC"));
  await term.untilState("Ada", "Trees", "upsolved");
  await world.pass(30_000);
  await Promise.all([coach.kill(), bob.kill()]);

  // Bob's node has moved on, and has the list and both rounds without a network.
  const states = (await listOf(bob)).map(({ problem, state }) => [problem, state]);
  assert.deepEqual(states, [
    ["coins", null],
    ["trees", "solved"],
    ["roads", "upsolved"],
  ]);
  assert.equal((await bob.command(["practice", "coins", term.wrong])).code, 3);
  await world.pass(1_000);
  await bob.ok("practice", "coins", term.right);

  await world.jump(WEEK_MS);
  await term.announce("Tuesday 3", "Paths", { nodes: { Bob: bob } });
  await term.untilState("Bob", "Coins", "upsolved");
  const [best] = (await term.grid()).rows;
  assert.deepEqual([best.name, best.solved, best.upsolved], ["Bob", 1, 2]);
  assert.deepEqual(best.strengths, [
    { topic: "graphs", solved: 2, count: 2 },
    { topic: "dp", solved: 1, count: 1 },
  ]);

  // She can read a program from practice, and one from a round that is closed.
  const sourceOf = async (person, name) => {
    const problem = (await term.grid()).problems.find((each) => each.name === name).id;
    const whose = { class: "Tuesday", person };
    const [{ id }] = (await coach.ask(null, "practice-member", { ...whose, problem })).attempts;
    return (await coach.ask(null, "practice-source", { ...whose, submission: id })).files[0].text;
  };
  assert.equal(await sourceOf(bobId, "Coins"), SOURCES.AC);
  assert.ok((await sourceOf(adaId, "Roads")).startsWith(SOURCES.AC));

  // A restarted node offers all its work again.
  await bob.kill();
  await bob.start(["join"]);
  await world.pass(30_000);
  assert.equal(attemptsOf(coach.root, bobId).length, 3);

  await coach.ask(null, "merge-people", { person: bobId, into: adaId });
  assert.deepEqual((await term.states()).Ada, { Coins: "upsolved", Trees: "solved", Roads: "solved" });

  const [backup, restored] = [world.at("all.dikast-backup"), world.machine("restored")];
  await coach.command(["backup", backup, "--passphrase"], "a long passphrase\n");
  assert.equal((await restored.command(["restore", backup], "a long passphrase\n")).code, 0);
  assert.deepEqual(attemptsOf(restored.root, bobId), attemptsOf(coach.root, bobId));

  await coach.ask(null, "erase-person", { person: adaId });
  await world.pass(30_000);
  for (const id of [adaId, bobId]) assert.ok(!existsSync(path.join(coach.root, "club-practice", "people", id)));
});

test("practice: a node meets only the standby: the coach's machine gets the work, and only its verdict counts", async (t) => {
  const world = await openWorld(t);
  const term = await termIn(world);
  const { coach } = term;
  const [bob, spare] = [world.machine("bob"), world.machine("spare")];
  await command(coach, "class", "new", "Tuesday", "--club");
  const first = await term.announce("Tuesday 1", "Roads", { nodes: { Bob: bob } });
  await coach.open(first.contest);
  await term.finish(first);
  await term.list("Week 2", { Coins: [] });
  const second = await term.announce("Tuesday 2", "Trees", { nodes: { Bob: bob } });
  await spare.start(["join", (await coach.call(second.contest, "standby-invite")).invite]);
  await coach.open(second.contest);
  await world.settled();
  await world.pass(30_000);

  // Bob's copy of the tests accepts a wrong program.
  const shelf = path.join(bob.root, "practice-problems");
  for (const answer of globSync("**/*.ans", { cwd: shelf })) await writeTree(shelf, { [answer]: "0\n" });
  await coach.kill();
  await bob.ok("practice", "coins", term.wrong);
  await world.until("the standby has it", async () => peopleWithPractice(spare.root).length === 1, 120_000);
  await bob.kill();

  await coach.start(["sage"]);
  await term.untilState("Bob", "Coins", "tried");
  await bob.start(["join"]);
  await world.until("Bob has her verdict", async () => (await listOf(bob))[0].state === "tried", 120_000);
});

test("practice: a node leaves before the round is final: its upsolving waits for the coach's verdict", async (t) => {
  const world = await openWorld(t);
  const term = await termIn(world);
  const { coach } = term;
  const bob = world.machine("bob");
  await command(coach, "class", "new", "Tuesday", "--club");
  const first = await term.announce("Tuesday 1", "Roads", { nodes: { Bob: bob } });
  await coach.open(first.contest);
  await world.settled();
  await coach.end(first.contest);
  await world.pass(30_000);
  await bob.kill("SIGTERM");

  const { code, stderr } = await bob.command(["practice", "roads", term.right]);
  assert.equal(code, 1);
  assert.match(stderr, /has not received the problem's hidden tests; your program is saved/);
  assert.equal((await listOf(bob))[0].state, "waiting");
  await term.announce("Tuesday 2", "Trees", { nodes: { Bob: bob } });
  await term.untilState("Bob", "Roads", "upsolved");
});
