/** What the organizer has decided and guests have seen outlasts a change of problems and the loss of a machine. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { test } from "node:test";
import { connectApi } from "../../../src/api/client/index.ts";
import { deliverAll } from "../../../src/guest-client/courier.ts";
import { GuestMemory } from "../../../src/guest-client/memory.ts";
import { openWorld } from "../../support/world/index.ts";
import { command, contestFolder, guestAt, newStorage, programOf, until } from "./machine.ts";

const [FIRST, SECOND] = ["127.0.0.1:8080", "127.0.0.1:8081"];

async function hosting(t, settings = "") {
  const world = await openWorld(t);
  const [laptop, spare] = [world.machine("laptop"), world.machine("spare")];
  const folder = await contestFolder(world.at("round"), "Round", `evaluators: organizers\n${settings}`);
  const sage = ["sage", folder, "--guests", FIRST, "--lead", "0"];
  const { contest, invite } = await laptop.start(sage);
  await command(laptop, "team", "add", "Ada", "--username", "ada", "--password", "correct-horse");
  const adaAt = async (address, at = contest, storage = newStorage()) => {
    const ada = await guestAt(`http://${address}`, at, storage);
    await until("Ada is signed in", () => ada.signIn("ada", "correct-horse"));
    return ada;
  };
  const addStandby = async () => {
    await spare.start(["join", (await laptop.call(contest, "standby-invite")).invite, "--guests", SECOND]);
    await world.settled();
  };
  /** The spare takes over with the recovery key, from a contestant's node. */
  const recoverFrom = async (node) => {
    await writeFile(world.at("key.txt"), (await laptop.ok("recovery-key")).stdout);
    const [, from] = /^address +(\S+)/m.exec((await node.ok("status", "--verbose")).stdout);
    await world.pass(2_000);
    await laptop.kill();
    await spare.start(["recover", world.at("key.txt"), "--from", from, "--guests", SECOND]);
  };
  return { world, laptop, spare, sage, contest, invite, adaAt, addStandby, recoverFrom };
}

const teamAt = async (machine) => JSON.stringify(await command(machine, "team", "list"));
const compileLogOf = async (guest, submission) =>
  (await guest.call("submission", { submission })).submission.compileLog;

test("change of problems: corrected addresses, a weight and a private answer are kept", async (t) => {
  const { world, laptop, sage, contest, adaAt } = await hosting(t, "login_addresses: [10.1.0.0/16]\n");
  await command(laptop, "team", "devices", "--addresses", "127.0.0.0/8");
  await command(laptop, "contest", "weight", "2");
  const ada = await adaAt(FIRST);
  for (const text of ["May I sit by the door?", "Is there lunch?"]) await ada.call("ask", { problem: null, text });
  const [{ id }] = (await laptop.call(contest, "clarifications")).questions;
  await laptop.ok("clarify", "answer", id, "Yes, seat 4.");

  const replace = async (file, text) => {
    await laptop.kill("SIGTERM");
    await writeFile(world.at("round", file), text);
    return (await laptop.start([...sage, "--replace"])).contest;
  };
  const second = await replace("sum/problem_statement/problem.en.tex", "\\problemname{Sum}\nAdd two integers.\n");
  assert.equal((await laptop.call(second, "devices")).addresses, "127.0.0.0/8");
  const yaml = "name: Round\nproblems: [sum]\nduration: 5h\nlogin_addresses: [127.0.0.0/16]\n";
  const third = await replace("contest.yaml", yaml);
  assert.equal((await laptop.call(third, "devices")).addresses, "127.0.0.0/16", "a new value in the file wins");

  await laptop.open(third);
  await world.settled();
  assert.equal((await laptop.call(third, "marks", {})).grades.weight, 2);
  const { notices } = await (await adaAt(FIRST, third)).call("clarifications");
  const [lunch, door] = notices.map(({ text }) => text).sort();
  assert.deepEqual([notices.length, door], [2, "May I sit by the door?\n\nYes, seat 4."]);
  assert.match(lunch, /^Is there lunch\?.*ask again/s);
});

test("reports: a standby was off while a guest submitted: it fetches her report before the sage is lost", async (t) => {
  const { world, laptop, spare, sage, contest, adaAt, addStandby } = await hosting(t);
  await addStandby();
  await laptop.open(contest);
  await world.settled();
  await spare.kill();
  const atLaptop = await adaAt(FIRST);
  const { submission } = await atLaptop.call("submit", programOf("CE"));
  await until("it is reported", () => compileLogOf(atLaptop, submission));
  // A restart drops the judge's copy, and the messages that wait for the standby.
  await laptop.kill("SIGTERM");
  await laptop.start(sage);

  await spare.start(["sage", "--guests", SECOND]);
  await world.settled();
  await world.pass(11_000);
  await laptop.kill();
  // Unlike opening the submission, the list never has the program run again.
  const ada = await adaAt(SECOND);
  const [listed] = (await ada.call("submissions", { of: ada.id, countMax: 5 })).submissions;
  assert.deepEqual([listed.submission, listed.compileLog], [submission, "fake: rejected"]);
});

test("takeover with the recovery key: balloons, printouts and compiler messages are kept", async (t) => {
  const { world, laptop, spare, contest, invite, adaAt, recoverFrom } = await hosting(t);
  const bob = world.machine("bob");
  await bob.start(["join", invite, "--name", "Bob"]);
  await laptop.open(contest);
  const storage = newStorage();
  const ada = await adaAt(FIRST, contest, storage);
  const { submission } = await ada.call("submit", programOf("CE"));
  await ada.call("submit", programOf("AC"));
  await ada.call("print", { title: "notes.txt", text: "a + b" });
  await world.settled();
  await laptop.call(contest, "tick-balloon", { team: ada.id, problem: "sum", isBrought: true, by: "Laura" });

  await recoverFrom(bob);
  await world.jump(70_000);
  await world.settled();
  assert.equal((await spare.call(contest, "balloons")).balloons[0].brought.by, "Laura");
  assert.equal((await spare.call(contest, "prints")).prints[0].title, "notes.txt");
  // Only the laptop had the report and the source. Ada's browser gives the source back.
  const again = await adaAt(SECOND);
  assert.equal(await compileLogOf(again, submission), null);
  await deliverAll(`http://${SECOND}`, new GuestMemory(storage));
  await world.settled();
  assert.equal(await compileLogOf(again, submission), "fake: rejected");
});

test("takeover before the start: someone who was banned stays out", async (t) => {
  const { world, laptop, spare, contest, invite, recoverFrom } = await hosting(t);
  const [bob, eve] = [world.machine("bob"), world.machine("eve")];
  await bob.start(["join", invite, "--name", "Bob"]);
  await eve.start(["join", invite, "--name", "Eve"]);
  await world.settled();
  await eve.kill();
  await laptop.ok("team", "ban", "Eve");

  await recoverFrom(bob);
  const { invite: later } = await spare.call(contest, "node");
  await eve.start(["join", later, "--name", "Eve"]);
  await world.pass(3_000);
  const api = await connectApi(spare.known(contest).directory);
  const { registrations } = await api.request({ type: "registrations" }).finally(() => api.close());
  assert.deepEqual(registrations.map(({ displayName, removed }) => [displayName, removed]).sort(), [
    ["Ada", false],
    ["Bob", false],
    ["Eve", true],
  ]);
});

test("takeover before the start: guests who joined by name stay registered, with their passwords", async (t) => {
  const { world, laptop, spare, contest, invite, recoverFrom } = await hosting(t);
  const bob = world.machine("bob");
  await bob.start(["join", invite, "--name", "Bob"]);
  const joined = async (name, isUnofficial = false) => {
    const storage = newStorage();
    const guest = await guestAt(`http://${FIRST}`, contest, storage);
    await guest.register(name, null, isUnofficial);
    await guest.makeLogin();
    return { id: guest.id, password: guest.password.peek(), storage };
  };
  const [gus, ida, eve] = [await joined("Gus"), await joined("Ida", true), await joined("Eve")];
  await laptop.ok("team", "ban", "Eve");
  await world.settled();

  await recoverFrom(bob);
  await world.settled();
  const signIn = async (name, { password }) => {
    const guest = await guestAt(`http://${SECOND}`, contest, newStorage());
    await guest.signIn(name, password);
    return guest.id;
  };
  const guests = async () => {
    const { teams } = await spare.call(contest, "roster");
    return teams.flatMap(({ name, unofficial }) => (name === "Bob" ? [] : [[name, unofficial]]));
  };
  const expected = Object.entries({ Ada: false, Gus: false, Ida: true });
  assert.deepEqual(await guests(), expected);
  const browser = await guestAt(`http://${SECOND}`, contest, gus.storage);
  await until("Gus's browser is recognized", async () => browser.name.peek() === "Gus");
  assert.equal(await signIn("Ida", ida), ida.id);
  await assert.rejects(signIn("Eve", eve), { code: "DIKAST_WRONG_LOGIN" });

  await world.until("the contest starts", async () => await spare.open(contest).then(() => true));
  await world.settled();
  assert.deepEqual(await guests(), expected);
  assert.equal(await signIn("Gus", gus), gus.id);
});

test("two machines edit one team while apart: both edits stay, and a field that both changed is an open item", async (t) => {
  const { world, laptop, spare, addStandby } = await hosting(t);
  await command(laptop, "team", "edit", "Ada", "--email", "ada@example.org");
  await addStandby();
  world.cutOff(spare);
  world.setClock(spare, -20_000);
  await command(laptop, "team", "edit", "Ada", "--email", "", "--organization", "North");
  await command(spare, "team", "edit", "Ada", "--seat", "77", "--organization", "South");
  world.heal();
  await world.settled();

  assert.match(await teamAt(laptop), /"77"/);
  assert.doesNotMatch(await teamAt(spare), /ada@example/);
  const { items } = (await command(spare, "decide"))[0];
  const { id, text } = items.find(({ kind }) => kind === "conflicts");
  assert.match(text, /"organization" for Ada, and it is now "North" instead of "South"/);
  await command(spare, "decide", "--accept", id);
  await world.settled();
  assert.match(await teamAt(laptop), /South/);
  assert.doesNotMatch((await laptop.ok("decide")).stdout, /two machines/);
});

const changeStatement = async (folder) =>
  await writeFile(`${folder}/sum/problem_statement/problem.en.tex`, "\\problemname{Sum}\nAdd two integers.\n");

/** Destroys a machine right after a backup, and continues that on an empty one. */
async function restored(world, old, name) {
  const [machine, file] = [world.machine(name), world.at(`${name}.dikast-backup`)];
  const { key } = (await old.ok("backup", "--key", "--yes", "--json")).lines.at(-1);
  await old.ok("backup", file);
  await old.kill();
  assert.equal((await machine.command(["restore", file, "--continue"], `${key}\n`)).code, 0);
  await machine.start(["sage"]);
  return machine;
}

test("change of problems: the standby brings along what was saved there, and follows a restored laptop", async (t) => {
  const { world, laptop, spare, sage, addStandby } = await hosting(t, "login_addresses: [10.1.0.0/16]\n");
  await addStandby();
  await spare.ok("notice", "Bring a pencil.");
  await world.settled();
  world.cutOff(spare);
  await spare.ok("notice", "Bring an eraser.");
  await spare.ok("team", "edit", "Ada", "--seat", "77");
  await spare.ok("team", "devices", "--addresses", "10.2.0.0/16");
  await changeStatement(world.at("round"));
  const { contest } = await laptop.start([...sage, "--replace"]);
  const heir = await restored(world, laptop, "heir");

  world.heal();
  await world.until("the standby has followed", () => spare.known(contest)?.isRunning);
  await world.settled();
  assert.match(await teamAt(heir), /"77"/);
  assert.equal((await heir.call(contest, "devices")).addresses, "10.2.0.0/16");
  const { notices } = await heir.call(contest, "clarifications");
  assert.deepEqual(notices.map(({ text }) => text).sort(), ["Bring a pencil.", "Bring an eraser."]);
});

test("both machines are restored before they have met again: they find each other", async (t) => {
  const { world, laptop, spare, addStandby } = await hosting(t);
  await addStandby();
  world.cutOff(spare, world.machine("second"));
  const [first, second] = [await restored(world, laptop, "first"), await restored(world, spare, "second")];
  await second.ok("team", "edit", "Ada", "--seat", "77");

  world.heal();
  await world.until("the edit has arrived", async () => (await teamAt(first)).includes('"77"'));
});

test("change of problems: edits of teams stay, in a class and beside a roster.csv that was only touched", async (t) => {
  const world = await openWorld(t);
  const list = "Name,Username\nAda,ada\n";
  await writeFile(world.at("list.csv"), list);
  for (const [name, settings] of Object.entries({ lesson: "class: Tuesday\n", cup: "" })) {
    const laptop = world.machine(`${name}-laptop`);
    await laptop.ok("class", "new", "Tuesday");
    await laptop.ok("class", "import", "Tuesday", world.at("list.csv"));
    const folder = await contestFolder(world.at(name), name, settings, { "roster.csv": list });
    await laptop.start(["sage", folder]);
    await laptop.ok("team", "edit", "ada", "--seat", "77");
    await world.pass(1_000);
    await changeStatement(folder);
    await writeFile(`${folder}/roster.csv`, list);
    await laptop.start(["sage", folder, "--replace"]);
    assert.match(await teamAt(laptop), /"77"/, name);
    await laptop.kill();
  }
});

test("a club: someone whom the standby adds is no newcomer to the laptop, which first hears only her name", async (t) => {
  const world = await openWorld(t);
  const [laptop, spare] = [world.machine("laptop"), world.machine("spare")];
  await laptop.ok("class", "new", "Tuesday", "--club");
  const { contest } = await laptop.start(["sage", await contestFolder(world.at("round"), "Round", "class: Tuesday\n")]);
  await spare.start(["join", (await laptop.call(contest, "standby-invite")).invite]);
  await world.settled();
  await spare.ok("team", "add", "Gus", "--username", "gus");
  await world.pass(1_000);
  await world.settled();
  assert.match(await teamAt(laptop), /"gus"/);
});
