/** A member is a member of the whole club: in every round, on any device, and at any of the organizer's machines. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { withAllReceipts } from "../../../src/guest-client/receipts.ts";
import { openWorld } from "../../support/world/index.ts";
import { command, contestFolder, guestAt, newStorage, programOf, until } from "./machine.ts";

const RULES = "registration: token\nevaluators: organizers\nscoreboard_freeze_duration: 0:00:00\n";
const [LAPTOP, SPARE] = ["127.0.0.1:8080", "127.0.0.1:8081"];
const WRONG = { code: "DIKAST_WRONG_LOGIN" };

const browser = async (contest, storage = newStorage(), address = LAPTOP) =>
  await guestAt(`http://${address}`, contest, storage);

async function signedIn(contest, { name, password }, address = LAPTOP) {
  const guest = await browser(contest, newStorage(), address);
  assert.equal(await guest.signIn(name, password), name);
  return guest;
}

async function joined({ contest, guests }, name) {
  const storage = newStorage();
  const guest = await browser(contest, storage);
  await guest.register(name, /token=(.+)/.exec(guests[0])[1]);
  await guest.makeLogin();
  return { guest, storage, name, password: guest.password.peek() };
}

const byName = ([a], [b]) => a.localeCompare(b);
const namesOn = async (guest) => (await guest.call("board")).board.rows.map(({ displayName }) => displayName);

const verdictsOf = async (guest) =>
  (await guest.call("submissions", { of: guest.id })).submissions.map((each) => each.verdict);

async function seasonOf(guest) {
  const { rounds, rows } = (await guest.call("season")).season;
  return [
    rounds.map(({ name, isElsewhere }) => (isElsewhere ? `(${name})` : name)),
    ...rows.map(({ name, points }) => [name, ...points]).sort(byName),
  ];
}

test("club: Ada joins in round 1, Dee in round 2, and a standby serves only round 2", async (t) => {
  const world = await openWorld(t);
  const [laptop, spare] = [world.machine("laptop"), world.machine("spare")];
  const hold = async (name, settings = "") =>
    await laptop.start(["sage", await contestFolder(world.at(name), name, RULES + settings), "--guests", LAPTOP]);
  const play = async ({ contest }, ...members) => {
    await laptop.open(contest);
    await world.settled();
    for (const { guest, name } of members) await guest.call("submit", programOf("AC", name));
    await world.settled();
    await laptop.end(contest);
    await world.pass(5_000);
  };
  const finalize = async ({ contest }) =>
    await until(
      "it is final",
      async () => await command(laptop, "contest", "finalize", "--force", "--contest", contest),
    );
  const reset = async (member) => {
    await command(laptop, "class", "reset", member.name, "--password", `${member.name}'s new password`);
    return { name: member.name, password: `${member.name}'s new password` };
  };

  const one = await hold("One");
  let ada = await joined(one, "Ada");
  await play(one, ada);
  await command(laptop, "class", "new", "Tuesday", "--club");
  await command(laptop, "class", "group", one.contest, "--to", "Tuesday", "--yes");
  const two = await hold("Two", "class: Tuesday\n");
  await spare.start(["join", (await laptop.call(two.contest, "standby-invite")).invite, "--guests", SPARE]);
  let dee = await joined(two, "Dee");
  await play(two, dee);
  await world.settled();

  // Her browser opens round 1 without being asked, and a stranger's does not.
  const visiting = await browser(one.contest, dee.storage);
  await assert.rejects(namesOn(visiting), { code: "DIKAST_LOGIN_REFUSED" });
  assert.equal(await visiting.signInAgain(), true);
  assert.deepEqual([visiting.name.peek(), await namesOn(visiting)], ["Dee", ["Ada"]]);
  assert.equal((await visiting.call("problem-page", { problem: "sum" })).page.id, "sum");
  await assert.rejects((await browser(one.contest)).signIn("Dee", ada.password), WRONG);

  // She can practise once that no longer gives her a row.
  await assert.rejects(visiting.call("submit", programOf("AC", 1)), { message: /only once it is final/ });
  await finalize(one);
  await visiting.call("submit", programOf("AC", 2));
  await world.settled();
  assert.deepEqual([await verdictsOf(visiting), await namesOn(visiting)], [["AC"], ["Ada"]]);
  const season = [
    ["One", "Two"],
    ["Ada", 1, null],
    ["Dee", null, 1],
  ];
  await world.pass(5_000);
  assert.deepEqual(await seasonOf(visiting), season);

  // Ada's check of the results and her receipts follow her to a new device.
  const newLaptop = await signedIn(one.contest, ada);
  const { check, evidence } = await newLaptop.call("result-check");
  const saved = await withAllReceipts(evidence, check, async () => await newLaptop.host());
  assert.deepEqual([check.receipts.length, saved.missing, saved.lines.length], [1, 0, evidence.length + 1]);

  // A reset signs both out of the final round, and they keep their work there.
  for (const [member, device] of [
    [ada, newLaptop],
    [dee, visiting],
  ]) {
    const renewed = await reset(member);
    await assert.rejects(namesOn(device), { code: "DIKAST_LOGIN_RESET" });
    await assert.rejects(signedIn(one.contest, member), WRONG);
    const guest = await signedIn(one.contest, renewed);
    await guest.call("submit", programOf("WA", member.name));
    await world.settled();
    assert.equal((await verdictsOf(guest)).length, 2);
    Object.assign(member, renewed);
  }

  // After a restart, round 1 opens for her although it is closed.
  await laptop.kill("SIGTERM");
  await world.jump(3 * 24 * 3_600_000);
  await laptop.start(["web"], "page");
  await world.pass(15_000);
  const returning = await signedIn(one.contest, dee);
  assert.deepEqual(await verdictsOf(returning), ["WA", "AC"]);

  // Someone who has left reads only the round that she was in.
  await command(laptop, "class", "move", "Dee", "--from", "Tuesday");
  await assert.rejects(namesOn(returning), { code: "DIKAST_LOGIN_RESET" });
  await assert.rejects(signedIn(one.contest, dee), WRONG);
  await signedIn(two.contest, dee);
  await command(laptop, "class", "add", "Tuesday", "Eve", "--username", "Eve", "--password", "plum-harbour-7");
  await world.settled();

  // The standby has round 1's results and lets a new member in, also alone and after a restart.
  await laptop.kill();
  await spare.kill();
  await spare.start(["sage", "--guests", SPARE]);
  await world.pass(15_000);
  assert.deepEqual(await seasonOf(await signedIn(two.contest, { name: "Eve", password: "plum-harbour-7" }, SPARE)), [
    ["(One)", "Two"],
    ...season.slice(1),
  ]);
  const [{ rows }] = await command(spare, "gradebook", "Tuesday");
  assert.deepEqual(rows.map((row) => row.slice(0, 4)).sort(byName), [
    ["Ada", 1, 0, 1],
    ["Dee", 0, 1, 1],
    ["Eve", "", "", 0],
  ]);
});
