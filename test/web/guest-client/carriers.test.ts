/** A contestant's node that carries for a guest is a rival. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { signal } from "@preact/signals-core";
import { carriedEvent, onlyCarried } from "../../../src/guest-client/carriers.ts";
import { Hosts } from "../../../src/guest-client/hosts.ts";
import { GuestOutbox } from "../../../src/guest-client/outbox.ts";
import { takeStatus, takeSubmission } from "../../../src/guest-client/updates.ts";
import { hallOf, newStore, refuse, SAGE } from "./hall.ts";

const [ONE, TWO] = ["channel://one", "channel://two"];
const PROGRAM = { problem: "a", language: "python3", filename: "a.py", source: "" };

async function pageOf(t, ...names) {
  const hall = hallOf(t, "home", ONE, TWO, ...names);
  // Carriers have no address, and no host lists them.
  hall.home.invitation.others = hall.listed.slice(3);
  const store = newStore();
  const hosts = new Hosts("home", store, () => {});
  hosts.spares = { nodes: signal(["one", "two"]), fault: signal(undefined), sendTo: () => assert.fail, onOffered() {} };
  await hosts.connect();
  const failOver = async () => {
    hall.home.state = "off";
    hosts.disconnect();
    return await hosts.connect();
  };
  return { ...hall, store, hosts, failOver, outbox: new GuestOutbox(hosts, store) };
}

test("carriers: the host says nothing, and one carrier drops everything: the other has the submission after 3 s", async (t) => {
  const page = await pageOf(t);
  for (const silent of [page.home, page[ONE]]) silent.answer = () => new Promise(() => {});
  const submitted = page.outbox.submit(PROGRAM);
  await page.wait(2999);
  assert.deepEqual(page[TWO].asked, []);
  await page.wait(1);
  assert.deepEqual([page[ONE].asked[0][0], page[TWO].asked[0][0]], ["present", "present"]);
  assert.equal((await submitted).submission, page.store.unlogged()[0].id);
});

test("carriers: the host falls silent just before the end: they have the submission in time", async (t) => {
  const page = await pageOf(t);
  page.home.answer = () => new Promise(() => {});
  page.outbox.handle({ type: "status", status: { endsAt: Date.now() + 1000 } }, await page.hosts.connect());
  void page.outbox.submit(PROGRAM);
  await page.wait(1);
  assert.deepEqual([page[ONE].asked[0]?.[0], page[TWO].asked[0]?.[0]], ["present", "present"]);
});

test("carriers: the receipt comes in time: no rival sees the submission", async (t) => {
  const { outbox, store, wait, entered } = await pageOf(t);
  store.received((await outbox.submit(PROGRAM)).submission);
  await wait(60_000);
  assert.deepEqual(entered, ["home"]);
});

test("carriers: a refusal or an unproven receipt leaves the submission in the outbox, and the page takes the other one", async (t) => {
  const page = await pageOf(t);
  const { outbox, store, hosts, wait } = page;
  const carrier = await page.failOver();
  for (const each of [ONE, TWO]) page[each].answer = () => refuse("DIKAST_DISQUALIFIED");
  const { submission } = await outbox.submit(PROGRAM);
  await wait(1);
  let prove;
  const verdicts = { handle() {}, proveReceipt: (_id, onProven) => (prove = onProven) };
  takeSubmission(
    { store, verdicts, granter: { handle() {} }, account: { keeper: { compare() {} } } },
    { submission, receivedAt: 1 },
    carrier,
  );
  assert.deepEqual(
    store.unlogged().map(({ view }) => view.refusal),
    [null],
  );
  const before = (await hosts.connect()).address;
  await wait(15_000);
  assert.deepEqual(new Set([before, (await hosts.connect()).address]), new Set([ONE, TWO]));
  prove();
  assert.deepEqual(store.unlogged(), []);
});

test("carriers: the page comes back to its own host, and believes neither their keys nor their addresses", async (t) => {
  const page = await pageOf(t);
  const { hosts, store, home, wait } = page;
  page[ONE].invitation.others = [{ node: SAGE.id, addresses: ["forged"] }];
  const carrier = await page.failOver();
  assert.deepEqual(
    [hosts.state.value.name, hosts.status.value.others, store.hosts],
    ["carried", store.hosts, [page.listed[0]]],
  );
  takeStatus({ store, outbox: { useSourceKeys: assert.fail } }, { secrecy: { sourceKeys: { a: 9 } } }, carrier);
  const replaced = t.mock.fn();
  hosts.onReplaced(replaced);
  await wait(3000);
  home.state = "on";
  await wait(6000);
  assert.deepEqual([hosts.state.value.name, replaced.mock.callCount()], ["home", 1]);
});

test("hosts: a standby comes before any contestant, and a host that only claims to be one is not believed", async (t) => {
  const page = await pageOf(t, "rival", "standby");
  const { hosts, store, standby, rival } = page;
  store.saveHosts([
    { node: "rival", addresses: ["rival"] },
    { node: SAGE.id, addresses: ["standby"] },
  ]);
  for (const each of [standby, rival]) each.node = SAGE.id;
  assert.deepEqual([(await page.failOver()).address, hosts.state.value.name], ["standby", "standby"]);
  for (const each of [standby, page[ONE], page[TWO]]) each.state = "off";
  assert.deepEqual([(await page.failOver()).address, hosts.state.value.name], ["rival", "carried"]);
});

test("carriers: no password, draft or test run leaves the page, and no statement is asked for", async () => {
  const sent = [];
  const send = onlyCarried(
    async (url) => sent.push(url) && new Response(),
    () => false,
  );
  for (const name of ["login", "register", "save-drafts", "sealed-try", "problem-page", "run-kit", "present"])
    await send(`channel://one/guest/${name}?contest=c`, {});
  assert.deepEqual(sent, ["channel://one/guest/present?contest=c"]);
});

test("carriers: their events cannot move the page, sign the guest out or open a statement", () => {
  const hello = carriedEvent(
    { type: "hello", state: "first-page", base: "//rival", organizes: true, node: "x" },
    "ada",
  );
  assert.deepEqual([hello.state, hello.base, hello.organizes, hello.node], ["contest", undefined, undefined, "ada"]);
  for (const type of ["ended", "statements", "starting"]) assert.equal(carriedEvent({ type }, "ada"), undefined);
});
