/** What is encrypted for one team: the organizers' reasons, and everything that follows a reset of its login. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeBody, decodeMessage, STORED, toHex } from "../../../../protocol/model/index.ts";
import { knownKey, openGuest } from "../../../../src/guest-client/index.ts";
import { openedFiles, openedView } from "../../../../src/guest-client/secrets.ts";
import { seenBy, submissionOf } from "../../../../sessions/index.ts";
import { openWorld } from "../../../support/world/index.ts";
import { earlierSecretsOf } from "../../../../src/api/handlers/guest-drafts.ts";
import { newStorage } from "../../host/machine.ts";
import { RIGHT, startContest } from "./contest.ts";
import { snoop } from "./snoop.ts";

const ask = async (guest, name, request = {}) => await guest.ask(name, request, () => {});
const reasonsIn = ({ life }) => life.decisions?.map(({ type, reason }) => `${type}: ${reason}`);

test("reasons: only the team and the organizers can read why it got extra time or was disqualified", async (t) => {
  await openWorld(t);
  const contest = await startContest(t, "evaluators: organizers\nduration: 1h\n", 2);
  const { network, order, until, ledger, api } = contest;
  const guest = await contest.guestAt("p2");
  await contest.open();
  const p1 = network.node("p1").id;
  await order({ type: "extra-time", node: guest.id, extraMs: 60_000, reason: "dyslexia" });
  await order({ type: "extra-time", node: p1, extraMs: 60_000, reason: "a migraine" });
  await order({ type: "disqualify", node: p1, out: true, reason: "plagiarism" });
  await until("all have the log", () => ["p1", "p2"].every((name) => ledger(name).administration.disqualified.has(p1)));

  assert.deepEqual(reasonsIn(await ask(guest, "life")), ["extra-time: dyslexia"]);
  assert.deepEqual(reasonsIn(await api("p1").ask("life", {})), ["extra-time: a migraine", "disqualify: plagiarism"]);
  const { orders } = await api("sage").ask("orders", {});
  assert.deepEqual(
    orders.slice(0, 3).map(({ text }) => text),
    ["plagiarism", "a migraine", "dyslexia"],
  );
  assert.equal((await api("sage").ask("life", {})).life.disqualified[0].reason, "plagiarism");
  await contest.fetched("p2");
  const { text } = await snoop(network, contest.root, "p2", contest.received.get("p2"));
  assert.doesNotMatch(text, /dyslexia|migraine|plagiarism/);
  const lengths = ledger("p2").administration.orders.flatMap(
    ({ action }) => action.privateReason?.content.box.length ?? [],
  );
  assert.deepEqual([lengths.length, new Set(lengths).size], [3, 1]);
});

async function assertReads(guest, { submission, question, word }) {
  const view = (await ask(guest, "submission", { submission })).submission;
  const asked = (await ask(guest, "clarifications")).questions.find(({ id }) => id === question);
  const { files } = await ask(guest, "source", { submission });
  assert.deepEqual(
    [view.verdict, view.tests?.length, asked?.text, asked?.answers[0].text, files[0].text],
    ["AC", 1, `${word}?`, `${word}!`, `${RIGHT}# ${word}\n`],
  );
}

async function type({ guest, drafts }, name) {
  drafts.write(name, `${name} text`);
  assert.ok(await guest.sendDrafts(drafts));
}

test("reset: the old login opens no later draft, and the third login still opens all", async (t) => {
  await openWorld(t);
  const contest = await startContest(t, "evaluators: organizers\nduration: 1h\n", 1);
  const { until, ledger, api } = contest;
  const address = (await contest.guestAt("sage")).hostUrl;
  await api("sage").ask("import-roster", { files: [{ name: "list.csv", bytes: btoa("Name\nAda\n") }] });
  let login = (await api("sage").ask("roster", {})).teams.find(({ name }) => name === "Ada");
  await contest.open();
  const signIn = async (storage = newStorage()) => {
    const guest = await openGuest({ address, storage, checks: false });
    await guest.signIn(login.username, login.password);
    return { guest, drafts: guest.drafts(), storage };
  };
  const reset = async () => {
    const before = ledger("sage").administration.teams.get(login.id).login;
    login = (await api("sage").ask("roster-reset", { team: login.id })).team;
    await until("the reset is logged", () => ledger("sage").administration.teams.get(login.id).login !== before);
  };
  const NAMES = ["first", "second", "third", "unsent"];

  const first = await signIn();
  await type(first, "first");
  await reset();
  const second = await signIn();
  await type(second, "second");
  second.drafts.write("unsent", "unsent text");
  await reset();
  const third = await signIn(second.storage);
  third.drafts.merge(await third.guest.fetchDrafts());
  await type(third, "third");
  const held = await third.guest.fetchDrafts();
  const openedBy = ({ drafts }) => NAMES.filter((name) => drafts.readHeld(held, name).length > 0);
  assert.deepEqual([first, second].map(openedBy), [["first"], ["first", "second"]]);
  assert.deepEqual(
    NAMES.map((name) => third.drafts.read(name)),
    NAMES.map((name) => `${name} text`),
  );

  // A rival could put Ada's encrypted secret into a draft of her own.
  const rival = (await api("sage").ask("roster-add", { name: "Mallory" })).team;
  await api("sage").ask("roster-reset", { team: rival.id });
  const countFor = ({ id }) => earlierSecretsOf(contest.network.node("sage"), id, held).length;
  assert.deepEqual([login, rival].map(countFor), [1, 0]);
});

test("reset: the old login decrypts nothing that follows, and the new one reads what came before", async (t) => {
  await openWorld(t);
  const contest = await startContest(t, "evaluators: organizers\nduration: 1h\nscoreboard_freeze_duration: 1h\n", 2);
  const { network, order, until, ledger, api } = contest;
  const hosts = { sage: (await contest.guestAt("sage")).hostUrl, p2: (await contest.guestAt("p2")).hostUrl };
  await api("sage").ask("import-roster", { files: [{ name: "list.csv", bytes: btoa("Name\nAda\n") }] });
  let login = (await api("sage").ask("roster", {})).teams.find(({ name }) => name === "Ada");
  await contest.open();

  async function signIn(host) {
    const stored = new Map();
    const storage = {
      getItem: (name) => stored.get(name) ?? null,
      setItem: (name, text) => void stored.set(name, text),
      removeItem: (name) => void stored.delete(name),
    };
    const guest = await openGuest({ address: hosts[host], storage, checks: false });
    await guest.signIn(login.username, login.password);
    return guest;
  }

  async function reset() {
    const before = ledger("p2").administration.teams.get(login.id).login;
    login = (await api("sage").ask("roster-reset", { team: login.id })).team;
    await until("the reset is logged", () => ledger("p2").administration.teams.get(login.id).login !== before);
  }

  /** Ada submits and asks, and gets an answer and a message. */
  async function work(guest, word) {
    const program = { problem: "a", language: "python3", filename: "a.py", source: btoa(`${RIGHT}# ${word}\n`) };
    const { submission } = await ask(guest, "submit", program);
    const { id: question } = await ask(guest, "ask", { problem: null, text: `${word}?` });
    await until("the sage has the question", () => ledger("sage").administration.questions.has(question));
    await order({ type: "answer", question, toAll: false, quote: false, text: `${word}!` });
    await until(
      "the report is there",
      async () => (await ask(guest, "submission", { submission })).submission.tests !== null,
    );
    await until("the answer is there", () => ledger("p2").administration.questions.get(question)?.answers.length === 1);
    return { submission, question, word };
  }

  /** What a key opens of everything that a rival's node has, if that node hosts Ada. */
  async function openedWith(key, { submission, question }) {
    const { state, contest: id } = network.node("p2");
    const context = { key, contest: id, manifest: state.manifest };
    const record = (await network.records("p2")).find((each) => each.key.endsWith(STORED.body + submission));
    const { source, nonce } = decodeBody("submission", decodeMessage(record.value).body);
    const { verdict, tests } = openedView(context, submissionOf(seenBy(state, login.id), submission));
    const { content, answers } = ledger("p2").administration.questions.get(question);
    const files = await Promise.try(() =>
      openedFiles(context, { problem: "a", source: toHex(source), nonce: toHex(nonce) }),
    ).catch(() => null);
    const letters = [content, answers[0].content].map(({ box }) => key.box.open(box));
    return [files, verdict === "AC" || null, tests?.[0], ...letters].map((each) => each != null);
  }

  const stolen = await signIn("p2");
  const first = await work(stolen, "first");
  await reset();
  const renewed = await signIn("p2");
  const second = await work(renewed, "second");
  for (const each of [first, second]) await assertReads(renewed, each);
  const [oldKey, newKey] = [stolen, renewed].map((guest) => knownKey(guest.exportKey()));
  assert.deepEqual(await openedWith(newKey, second), [true, true, true, true, true]);
  assert.deepEqual(await openedWith(oldKey, second), [false, false, false, false, false]);

  await reset();
  const latest = await signIn("sage");
  for (const each of [first, second]) await assertReads(latest, each);
});
