/** Work that waits in a browser is delivered no matter who is signed in, and can be saved to a file. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { allCopies, Copies } from "../../../src/guest-client/copies.ts";
import { deliverAll, queueLost } from "../../../src/guest-client/courier.ts";
import { nameIn } from "../../../src/guest-client/memory.ts";
import { UNREACHABLE } from "../../../src/guest-client/transport.ts";
import { undeliveredWork } from "../../../src/guest-client/undelivered.ts";
import { contest } from "../../support/signers.ts";
import { hallOf, KEY, newStore, refuse } from "./hall.ts";

/** Its message is its id. Without a problem, it is a question. */
function messageOf(id, signer, problem, sentAt = 1, refusal = null) {
  const view = problem === undefined ? null : { submitter: signer, problem, sentAt, refusal };
  return { id, message: btoa(id), view, signer };
}

function labOf(t) {
  const hall = hallOf(t, "home", "spare");
  const store = newStore();
  const { memory } = store;
  for (const host of [hall.home, hall.spare]) host.answer = () => ({ isLogged: true });
  function leave(...messages) {
    for (const each of messages) {
      memory.write(nameIn(contest, `unlogged/${each.id}`), JSON.stringify(each));
      memory.addTo(nameIn(contest, "unlogged"), each.id);
    }
  }
  return {
    ...hall,
    store,
    memory,
    leave,
    draft: (place, signed, state = "waiting") =>
      memory.write(`dikast/work/${contest}/${place}`, JSON.stringify({ signed, state })),
    copiesOf: (guest, id = contest) => new Copies(memory, () => `${id}/${guest}`),
    waiting: () => memory.unloggedIn(contest).map(({ id }) => id),
    deliver: (isHandled) => deliverAll("home", memory, isHandled),
  };
}

const idIn = ({ sealed }) => new TextDecoder().decode(sealed);
const sentTo = ({ asked }) =>
  asked
    .splice(0)
    .map(([operation, request]) => `${operation} ${request.sealed ? idIn(request) : request.drafts.join()}`);

test("courier: everyone's messages are delivered in their order, with a key of its own, and submissions are kept as copies", async (t) => {
  const { leave, deliver, home, waiting, memory, copiesOf, entered } = labOf(t);
  assert.deepEqual([await deliver(), entered], [false, []]);
  const older = { ...messageOf("first", "bob", "a", 1), signer: undefined };
  leave(
    messageOf("question", "ann"),
    messageOf("second", "ann", "a", 2),
    older,
    messageOf("refused", "ann", "a", 0, "no"),
  );
  memory.write(nameIn("another contest", "hosts"), "[]");
  assert.equal(await deliver(), true);
  assert.deepEqual([sentTo(home), waiting()], [["deliver first", "deliver second", "deliver question"], ["refused"]]);
  assert.deepEqual([home.key.text === KEY.text, home.wanted, home.device], [false, contest, memory.device()]);
  assert.deepEqual(
    allCopies(memory).map(({ owner }) => owner),
    [`${contest}/bob`, `${contest}/ann`],
  );
  assert.deepEqual([copiesOf("ann").contentOf("second"), await deliver()], [messageOf("second", "ann", "a", 2), false]);
});

test("courier: a failure holds back only later work of that author for that problem, and a refusal is recorded", async (t) => {
  const { leave, deliver, home, waiting, memory } = labOf(t);
  const answers = { lost: UNREACHABLE, why: UNREACHABLE, banned: "DIKAST_DISQUALIFIED", spam: "DIKAST_TOO_MANY" };
  home.answer = (_, request) =>
    answers[idIn(request)] ? refuse(answers[idIn(request)]) : { isLogged: idIn(request) !== "slow" };
  leave(
    messageOf("lost", "ann", "a"),
    messageOf("later", "ann", "a"),
    messageOf("slow", "ann", "b"),
    messageOf("banned", "bob", "a"),
  );
  leave(messageOf("why", "ann"), messageOf("spam", "ann"));
  await deliver();
  assert.deepEqual(
    sentTo(home),
    ["lost", "slow", "banned", "why", "spam"].map((id) => `deliver ${id}`),
  );
  assert.deepEqual([waiting(), allCopies(memory)], [["lost", "later", "slow", "banned", "why"], []]);
  assert.deepEqual(memory.unloggedIn(contest)[3], messageOf("banned", "bob", "a", 1, "refused: DIKAST_DISQUALIFIED"));
});

test("courier: a voucher goes along, but work from an individual window waits for its author", async (t) => {
  const { leave, deliver, home, waiting, copiesOf } = labOf(t);
  for (const [submission, startedAt] of [
    ["vouched", null],
    ["windowed", 0],
  ]) {
    leave(messageOf(submission, "ann", "a"));
    copiesOf("ann").add(submission, "{}");
    copiesOf("ann").addVoucher({ submission, at: 1, receipt: "signed", startedAt });
  }
  await deliver();
  assert.deepEqual([home.asked.map(([, { receipt }]) => receipt), waiting()], [["signed"], ["windowed"]]);
});

test("courier: it tries the contest's other hosts, and keeps everything while none answers", async (t) => {
  const { leave, deliver, home, spare, store, listed, entered, waiting } = labOf(t);
  leave(messageOf("one", "ann", "a"));
  home.state = "off";
  assert.deepEqual([await deliver(), entered.splice(0), waiting()], [true, ["home"], ["one"]]);
  store.saveHosts(listed);
  assert.deepEqual([await deliver(), entered, sentTo(spare)], [true, ["home", "spare"], ["deliver one"]]);
});

const isHandled = (id, guest) => id === contest && guest === "cy";

test("courier: drafts go to a host that keeps them, author by author, unless an open page sends them", async (t) => {
  const { draft, leave, deliver, home } = labOf(t);
  for (const place of ["ann/x", "bob/x", "ann/y", "cy/x"]) draft(place, place);
  leave(messageOf("one", "cy", "a"));
  assert.deepEqual([await deliver(isHandled), sentTo(home)], [true, []]);
  home.invitation.keepsDrafts = true;
  home.answer = () => refuse(UNREACHABLE);
  assert.deepEqual([await deliver(isHandled), sentTo(home)], [true, ["save-drafts ann/x,ann/y", "save-drafts bob/x"]]);
  home.answer = () => ({});
  assert.deepEqual([await deliver(isHandled), await deliver(isHandled)], [true, false]);
});

test("courier: a restored host is asked about the copies of those who have signed out, and gets back what it lacks", async (t) => {
  const { copiesOf, leave, memory, home, entered } = labOf(t);
  await queueLost("home", memory, contest);
  assert.deepEqual(entered, []);
  for (const id of ["lost", "kept", "refused", "windowed", "source"])
    copiesOf("ann").add(id, JSON.stringify(messageOf(id, "ann", "a")));
  copiesOf("ann").add("unreadable", "");
  copiesOf("ann").add(null);
  copiesOf("ann").addVoucher({ submission: "windowed", at: 1, startedAt: 0 });
  copiesOf("ann").addVoucher({ submission: "lost", at: 7 });
  copiesOf("bob").add("signed in", "{}");
  copiesOf("ann", "another contest").add("elsewhere", "{}");
  const refused = messageOf("refused", "ann", "a", 1, "no");
  leave(refused);
  home.answer = () => ({ missing: ["lost", "refused", "unreadable"], sources: ["source"] });
  await queueLost("home", memory, contest, "bob");
  const copies = ["lost", "kept", "refused", "source", "unreadable"].map((submission) => ({
    submission,
    at: submission === "lost" ? 7 : null,
  }));
  assert.deepEqual([home.asked.shift(), sentTo(home)], [["compare-copies", { copies }], ["deliver source"]]);
  assert.deepEqual(memory.list(nameIn(contest, "unlogged")), ["refused", "lost"]);
  assert.deepEqual(memory.unloggedIn(contest), [refused, messageOf("lost", "ann", "a")]);
});

test("undelivered work: the file has one guest's waiting submissions in their order, and her waiting programs", (t) => {
  const { leave, draft, memory } = labOf(t);
  leave(messageOf("second", "ann", "a", 2), messageOf("first", "ann", "b", 1), messageOf("question", "ann"));
  leave(messageOf("refused", "ann", "a", 3, "no"), messageOf("his", "bob", "a"));
  for (const place of ["ann/dikast/draft/a", "ann/dikast/collected/b", "ann/dikast/theme", "bob/dikast/draft/a"])
    draft(place, place);
  draft("ann/dikast/draft/c", "saved", "saved");
  assert.deepEqual(undeliveredWork(memory, contest, "ann"), {
    type: "dikast-work",
    contest,
    device: memory.device(),
    submissions: [btoa("first"), btoa("second")],
    drafts: ["ann/dikast/draft/a", "ann/dikast/collected/b"],
  });
});

test("copies: they are stored under the names of earlier releases, up to 250,000 characters each and a million in all", (t) => {
  const { copiesOf, memory } = labOf(t);
  const [ann, bob] = [copiesOf("ann"), copiesOf("bob")];
  const kept = () => allCopies(memory).map(({ submission }) => submission);
  for (const copies of [ann, ann, bob]) copies.add(null);
  ann.addVoucher({ submission: null, at: 3 });
  ann.add("one", "[1]");
  assert.deepEqual(JSON.parse(memory.read("dikast/guest-copies")), [
    { owner: `${contest}/ann`, submission: null, at: 3, characters: 0 },
    { owner: `${contest}/bob`, submission: null, at: null, characters: 0 },
    { owner: `${contest}/ann`, submission: "one", at: null, characters: 3 },
  ]);
  assert.deepEqual(memory.names("dikast/guest-copies/"), ["dikast/guest-copies/one"]);
  for (const id of "abcd") ann.add(id, "x".repeat(250_000));
  ann.add("huge", "x".repeat(250_001));
  ann.free(1_000_001);
  assert.deepEqual(kept(), ["a", "b", "c", "d"]);
  ann.free(250_000);
  assert.deepEqual(kept(), ["b", "c", "d"]);
  ann.free(750_000);
  assert.deepEqual([kept(), memory.names("dikast/guest-copies/")], [[], []]);
});
