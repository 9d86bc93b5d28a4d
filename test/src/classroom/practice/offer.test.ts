/** What members may practise, what they may send, and what the organizer's grid makes of it. */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { codec, hashOfText } from "../../../../protocol/model/index.ts";
import {
  editBank,
  editPracticeList,
  noteSent,
  placePackages,
  summaryIn,
} from "../../../../src/classroom/bank/index.ts";
import { callClassOperation } from "../../../../src/classroom/operations/operations.ts";
import { Coach } from "../../../../src/classroom/practice/coach.ts";
import { answer, MESSAGES } from "../../../../src/classroom/practice/exchange.ts";
import { gridOf, Membership } from "../../../../src/classroom/practice/index.ts";
import { offerOf } from "../../../../src/classroom/practice/offer.ts";
import { attemptsOf, PERSON_BYTES_MAX, WAITING_MAX } from "../../../../src/classroom/practice/work-store.ts";
import { signWork } from "../../../../src/classroom/practice/work.ts";
import { saveMembership } from "../../../../src/node/config/index.ts";
import { fastSigner } from "../../../../src/node/identity/index.ts";
import { folderStore } from "../../../../src/node/practice/index.ts";
import { FakeSandbox } from "../../../../sandbox/fake/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { secretKeyFor } from "../../../support/keys.ts";
import { writeTree } from "../../../support/trees.ts";
import { clubRig, packageFiles } from "../bank/rig.ts";

const UPCOMING = { startsAt: null, endsAt: null, isFinal: false };
const RUNNING = { endsAt: Number.MAX_SAFE_INTEGER, isFinal: false };
const EVERYTHING = { member: "", problem: "", group: "", topic: "", memberOffset: 0, problemOffset: 0 };
const [ADA, EVE, HOST] = ["ada", "eve", "host"].map((name) => fastSigner(secretKeyFor(name)));

/** Each answer is the sum of its input. */
const files = (folder, name) => packageFiles(folder, name, { tests: [parseInt(name, 36)] });

const sandbox = async () => new FakeSandbox();

async function rig(t) {
  const base = await clubRig(t);
  const { root, outside, club } = base;
  const call = async (name, request) => await callClassOperation({ options: { root } }, name, request);
  const drop = async (name) => {
    const directory = path.join(await writeTree(path.join(outside, "dropped", name), files("a", name)), "a");
    const ready = [{ directory, summary: await summaryIn(directory) }];
    return (await editBank(root, async (bank) => await placePackages(root, bank, ready, false)))[0].id;
  };
  const list = async (name) =>
    (await editPracticeList(root, club, "List", { add: [await drop(name)] })).problems.at(-1);
  const add = async (name) => (await call("add-person", { class: club, name })).person.id;
  const stopping = new AbortController();
  const newCoach = (signal = stopping.signal) => new Coach({ root, sandbox, signal });
  const work = (signer, problem, salt, source = new TextEncoder().encode("# @FAKE@ sum\n")) =>
    signWork(signer, {
      id: hashOfText(`${salt}`),
      club,
      problem,
      language: "python3",
      at: 1,
      files: [{ filename: "a.py", source }],
    });
  const offered = async () =>
    Array.from((await offerOf(root, club)).problems.values(), ({ name, sharesTests }) => [name, sharesTests]);
  return { ...base, call, drop, list, add, newCoach, work, offered };
}

test("practice: rounds in every stage: only finished ones are offered, and only published tests", async (t) => {
  const { hold, offered } = await rig(t);
  await hold("Secret", files("a", "Roads"));
  await hold("Published", files("a", "Coins"), { schedule: { testsGivenOut: { a: "published" } } });
  await hold("Running", files("a", "Trees"), { schedule: RUNNING });
  await hold("Upcoming", files("a", "Paths"), { schedule: UPCOMING });
  assert.deepEqual(await offered(), [
    ["Coins", true],
    ["Roads", false],
  ]);
});

test("practice: the next round has listed problems: a new one is kept back, and a known one stays without tests", async (t) => {
  const { root, club, hold, list, offered } = await rig(t);
  await noteSent(root, club, [await list("Known")], "statement");
  await list("New");
  await list("Other");
  await hold("Next", { ...files("a", "Known"), ...files("b", "New") }, { schedule: UPCOMING });
  assert.deepEqual(await offered(), [
    ["Known", false],
    ["Other", true],
  ]);
});

test("practice: the next round reuses an old problem: a member's catalog does not show it", async (t) => {
  const { club, hold, add, newCoach } = await rig(t);
  const ada = await add("Ada");
  await hold("Published", files("a", "Coins"), { schedule: { testsGivenOut: { a: "published" } } });
  const offered = async () => (await newCoach().catalogFor({ id: club, name: "" }, ada)).problems;
  const before = await offered();
  await hold("Next", files("a", "Coins"), { schedule: UPCOMING });
  assert.deepEqual(await offered(), before);
});

test("practice: work for a running round's problem, or for one that no list has: it gets no verdict", async (t) => {
  const { root, club, hold, drop, list, add, newCoach, work } = await rig(t);
  const [ada, inRound, unlisted, listed] = [
    await add("Ada"),
    await list("Trees"),
    await drop("Later"),
    await list("Coins"),
  ];
  await noteSent(root, club, [inRound], "tests");
  await hold("Running", files("a", "Trees"), { schedule: RUNNING });
  const coach = newCoach();
  for (const problem of [inRound, unlisted, listed]) await coach.receive(club, ada, work(ADA, problem, problem));
  await coach.judge.idle();
  assert.deepEqual(
    attemptsOf(root, ada).map(({ verdict }) => verdict),
    [null, null, "AC"],
  );
  await assert.rejects(coach.handOut(club, unlisted, "statement"), { code: "DIKAST_UNKNOWN_PROBLEM" });
  await assert.rejects(coach.handOut(club, inRound, "tests"), { code: "DIKAST_UNKNOWN_PROBLEM" });
});

test("practice: the machine stops before it judges: the next process does, and the team's members get the credit", async (t) => {
  const { root, club, call, list, add, newCoach, work } = await rig(t);
  const [team, coins] = [await add("Owls"), await list("Coins")];
  await Promise.all(["Ada", "Bob"].map(add));
  await call("edit-person", { person: team, members: ["ada", "Someone Else"] });
  assert.equal(await newCoach(AbortSignal.abort()).receive(club, team, work(ADA, coins, 1)), "saved");
  const cells = async () =>
    Object.fromEntries((await gridOf(root, club, EVERYTHING)).rows.map((row) => [row.name, row.cells[0]]));
  assert.deepEqual(await cells(), { Owls: "waiting", Ada: "waiting", Bob: null });
  const { judge } = newCoach();
  judge.resume();
  await judge.idle();
  assert.deepEqual(await cells(), { Owls: "upsolved", Ada: "upsolved", Bob: null });
});

test("practice: a member's node: it can send only its own signed work, for itself, and within the limits", async (t) => {
  const { root, club, add, newCoach, work } = await rig(t);
  const [ada, eve] = [await add("Ada"), await add("Eve")];
  const coach = newCoach(AbortSignal.abort());
  const send = async (signed, member = eve) => {
    const body = codec.encode(MESSAGES.work.request, { person: ada, work: signed });
    const reply = await answer({ root, coach, club: { id: club }, peer: EVE.id, member }, "work", body);
    return codec.decode(MESSAGES.work.reply, reply, 100);
  };
  assert.equal(await send(work(ADA, "p", 0)), "refused");
  assert.equal(await send({ ...work(ADA, "p", 0), signer: EVE.id }), "refused");
  for (let count = 0; count < WAITING_MAX; count += 1) assert.equal(await send(work(EVE, "p", count)), "saved");
  assert.deepEqual([await send(work(EVE, "p", 0)), await send(work(EVE, "p", "more"))], ["saved", "later"]);
  assert.deepEqual([attemptsOf(root, ada).length, attemptsOf(root, eve).length], [0, WAITING_MAX]);

  const large = new Uint8Array(PERSON_BYTES_MAX / 8);
  const receipts = [];
  for (let count = 0; count < 8; count += 1) receipts.push(await send(work(EVE, "p", count, large), ada));
  assert.deepEqual(receipts.slice(-2), ["saved", "full"]);
});

test("practice: another organizer claims the club or its round, or 0.11.0 saved the work: nothing is sent", async (t) => {
  const root = await temporaryDirectory(t);
  const contest = hashOfText("round");
  await saveMembership(root, { role: "participant", contest, sages: [{ id: HOST.id, addresses: [] }], token: null });
  const [older, newer] = ["older", "newer"].map(hashOfText);
  const folder = folderStore(path.join(root, "upsolving"));
  const saved = { problem: "a", language: "python3", at: 1, result: null, files: [] };
  await folder.write(`${older}.json`, JSON.stringify({ ...saved, id: older }));
  await folder.write(`${newer}.json`, JSON.stringify({ ...saved, id: newer, mayBeSent: true }));
  const catalog = (id) => ({ club: { id, name: id }, rounds: [contest], problems: [], verdicts: [] });

  const [own, other] = [new Membership(root, "own"), new Membership(root, "other")];
  assert.ok(await own.accept(catalog("own"), [HOST.id, HOST.id]));
  assert.ok(!(await own.accept(catalog("own"), [EVE.id, EVE.id])));
  assert.ok(await other.accept(catalog("other"), [EVE.id, EVE.id]));
  assert.deepEqual(
    (await own.submissions()).map(({ id }) => id),
    [newer],
  );
  assert.deepEqual(await other.submissions(), []);
});
