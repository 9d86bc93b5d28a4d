/** An exam beside homework, in a world: every route of the guests and the jury, against every restriction. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { GUEST_OPERATIONS } from "../../../src/api/operations/guests.ts";
import { OPERATIONS } from "../../../src/api/operations/table.ts";
import { GuestService } from "../../../src/api/service/index.ts";
import { HostConnection } from "../../../src/guest-client/host.ts";
import { GuestMemory, openGuest } from "../../../src/guest-client/index.ts";
import { knownKey, newKey } from "../../../src/guest-client/key.ts";
import { serveGuests } from "../../../src/servers/guests/index.ts";
import { ScopedBackend } from "../../../src/servers/helpers/scoped-backend.ts";
import { RIGHT, startContest } from "../node/secrecy/contest.ts";
import { openWorld } from "../../support/world/index.ts";

const CLASS = "evaluators: organizers\npoints_per_test: true\nhide_scoreboard: true\n";
const EXAM = `${CLASS}exam: true\none_device: true\nfeedback: samples\n`;
const PROGRAM = { problem: "a", language: "python3", filename: "a.py", source: btoa(RIGHT), companions: [] };
const FAST = { burst: 10_000, perSecond: 1_000 };
const ROUTES = { ...OPERATIONS, ...GUEST_OPERATIONS };
const names = (text) => text.split(" ");
const routesOf = (...roles) =>
  Object.keys(ROUTES).filter((name) => ROUTES[name].allow.some((role) => roles.includes(role)));

// A new route for guests must be added to one of these lists. `events` is the stream.
const MOVING = names("leave-secret take-secret");
/** `deliver` and `save-drafts` check the author of what they carry (`devices-on-nodes.test.ts`). */
const ENTRANCE = [
  ...names("invitation enter login account register hosts carriers open-channel deliver save-drafts"),
  ...MOVING,
];
const OVERVIEW = [
  ...names("node status life problems rules board standings board-part board-filters peers submissions disputable"),
  ...names("practice classroom sealed-grades own-drafts compare-copies give-back sealed-source result-notes"),
  ...names(
    "pass-grants result-check ghost-board season solutions-state upsolved usage venue practice-attempts practice-list",
  ),
];
const PROBLEMS = [
  ...names("problem-page statement file run-kit sealed-try present submission test-detail failed-test clarifications"),
  ...names("network proof disputes verdict-proof log events solution solutions practice-page practice-submit"),
];
const EVERYTHING = [...OVERVIEW, ...PROBLEMS];
const FOR_ANY_KEY = [
  ...names("invitation enter login account register deliver save-drafts compare-copies give-back"),
  ...MOVING,
];
const FOR_MEMBERS = [...ENTRANCE, ...EVERYTHING].filter((name) => !FOR_ANY_KEY.includes(name));

/** Rights are checked before the request, so an invalid one tells whether it got through, and changes nothing. */
async function assertRefused(host, expected, reason) {
  const refused = [];
  for (const name of [...ENTRANCE, ...EVERYTHING]) {
    const stop = new AbortController();
    const asking = name === "events" ? host.listen(() => stop.abort(), stop.signal) : host.ask(name, 7);
    const error = await asking.catch((thrown) => thrown);
    if (reason.test(error?.message ?? "")) refused.push(name);
    else assert.ok(stop.signal.aborted || /must be an object/.test(error.message), `${name}: ${error?.message}`);
  }
  assert.deepEqual(refused, expected);
}

const assertOpen = async (host) => await assertRefused(host, [], /refused/);

async function serve(t, node, dataDirectory) {
  const desk = new GuestService({ node, dataDirectory, version: "1" });
  const client = { files: async () => ({ files: [] }) };
  const server = await serveGuests({
    address: "127.0.0.1",
    port: 0,
    client,
    desk,
    limits: { ofGuest: FAST, messagesOfGuest: FAST },
  });
  t.after(async () => await server.close());
  desk.open([`http://127.0.0.1:${server.port}`]);
  return desk.addresses[0];
}

async function browserAt(address) {
  const stored = new Map();
  const storage = {
    getItem: (name) => stored.get(name) ?? null,
    setItem: stored.set.bind(stored),
    removeItem: stored.delete.bind(stored),
  };
  return { guest: await openGuest({ address, storage, checks: false }), device: new GuestMemory(storage).device() };
}

async function signIn(address, name) {
  const { guest, device } = await browserAt(address);
  await guest.signIn(name, `secret of ${name}`);
  const key = knownKey(guest.exportKey());
  const enter = async (at = address, from = device) => await HostConnection.enter(at, () => key, null, from);
  return { id: guest.id, enter, host: await enter(), submit: async () => await guest.ask("submit", PROGRAM, () => {}) };
}

test("an exam: every route against every restriction", async (t) => {
  await openWorld(t);
  const hint = { "contest/a/attachments/hint.txt": "a hint" };
  const [exam, homework] = await Promise.all([
    startContest(t, EXAM, 1, hint),
    startContest(t, `${CLASS}individual_window: 1h\n`, 0),
  ]);
  const sage = exam.api("sage");
  for (const [contest, pupils] of [
    [exam, "ada ill"],
    [homework, "ada ill other"],
  ]) {
    for (const name of names(pupils))
      await contest.api("sage").ask("roster-add", { name, username: name, password: `secret of ${name}` });
    await contest.api("sage").ask("open-contest", {});
  }
  for (const { network, until } of [exam, homework])
    await until("it starts", () =>
      network
        .node("sage")
        .problems()
        .every(({ state }) => state === "open"),
    );
  const address = await serve(t, exam.network.node("sage"), exam.root);
  const homeworkAddress = await serve(t, homework.network.node("sage"), exam.root);
  const [ada, ill] = [await signIn(address, "ada"), await signIn(address, "ill")];
  const [adaAtHome, illAtHome] = [await signIn(homeworkAddress, "ada"), await signIn(homeworkAddress, "ill")];
  const stranger = await HostConnection.enter(address, newKey, null, "anywhere");
  const { folder } = (await ada.host.ask("problem-page", { problem: "a" })).page;
  const fileIn = async (name) =>
    await stranger.download(`/files/${name}/attachments/hint.txt`).then(
      () => 200,
      ({ code }) => ({ DIKAST_NOT_FOUND: 404, DIKAST_LOGIN_REFUSED: 403 })[code] ?? code,
    );
  const cellOf = async ({ id }) => (await sage.ask("marks", {})).grades.teams.find(({ team }) => team === id).cells[0];
  const runHiddenTests = async (pupil) =>
    await exam.until("the hidden tests have run", async () => {
      await sage.ask("run-final-tests", { problem: "a" }).catch(() => undefined);
      return (await cellOf(pupil)).micros === 100e6;
    });

  await t.test("a pupil at their place has the guests' routes, and no others", async () => {
    const allowed = [...routesOf("guest", "visitor"), "events"];
    assert.deepEqual(allowed.sort(), [...ENTRANCE, ...EVERYTHING].map(String).sort());
    await assertOpen(ada.host);
    for (const name of Object.keys(ROUTES).filter((each) => !allowed.includes(each)))
      await assert.rejects(ada.host.ask(name, 7), /there is no operation/, name);
    assert.equal(await fileIn(folder), 200);
  });

  await t.test("without a login", async () => {
    for (const name of routesOf("guest")) {
      const request = { method: "POST", body: "{}", headers: { "content-type": "application/json" } };
      assert.match(await (await fetch(`${address}/guest/${name}`, request)).text(), /DIKAST_GUEST_UNKNOWN/, name);
    }
    await assertRefused(stranger, FOR_MEMBERS, /sign in to see/);
    for (const name of ["a", "A", folder.replace(ada.id, ill.id)]) assert.equal(await fileIn(name), 404);
    await assert.rejects((await browserAt(address)).guest.register("Ada again", null), /only for the class list/);
  });

  await t.test("on another device, at another host, and from another address", async () => {
    await assertRefused(await ada.enter(address, "phone"), EVERYTHING, /another device/);
    const rival = await serve(t, exam.network.node("p1"), homework.root);
    await assertRefused(await ada.enter(rival), EVERYTHING, /organizers' address/);
    await sage.ask("set-login-addresses", { addresses: "192.0.2.0/24" });
    await assertRefused(ada.host, EVERYTHING, /network address/);
    assert.equal(await fileIn(folder), 403);
    await sage.ask("set-login-addresses", { addresses: "127.0.0.0/8" });
  });

  await t.test(
    "the homework is closed only to those who take the exam, and to others until they press Start",
    async () => {
      await assertRefused(adaAtHome.host, EVERYTHING, /while you take an exam/);
      const { host } = await signIn(homeworkAddress, "other");
      await assertOpen(host);
      const request = { problem: "a", id: "x", path: "x", submission: "0".repeat(64), sealed: "", from: 0 };
      for (const name of routesOf("guest").filter((each) => ROUTES[each].when === "window-open"))
        await assert.rejects(host.ask(name, request), /press Start first/, name);
    },
  );

  for (const scope of ["jury", "balloons", "printing"])
    await t.test(`a link for ${scope} reaches the router with its own role`, async () => {
      for (const name of Object.keys(ROUTES)) {
        const [allowed] = routesOf(`helper:${scope}`);
        // Swapping the name behind the link's own check leaves the decision to the router.
        const link = new ScopedBackend(
          { name: "Helper", scopes: [scope] },
          { call: async (_name, _request, hooks) => await sage.call(name, 7, hooks) },
        );
        const expected = routesOf(`helper:${scope}`).includes(name) ? /must be an object/ : /there is no operation/;
        await assert.rejects(link.call(allowed, {}, {}), expected, name);
        const former = exam.api("p1").call(name, 7, { roles: [`helper:${scope}`] });
        await assert.rejects(former, { code: "DIKAST_NOT_AN_ORGANIZER" }, name);
      }
    });

  await t.test(
    "after the end, the problems stay closed to strangers, to other nodes and to absent pupils",
    async () => {
      await ada.submit();
      await exam.until("it is submitted", async () => (await cellOf(ada)).awaits === "tests");
      await exam.end();
      await runHiddenTests(ada);
      await assertOpen(await ada.enter(address, "phone"));
      await assertOpen(adaAtHome.host);
      await assertRefused(stranger, FOR_MEMBERS, /sign in to see/);
      await assertRefused(ill.host, PROBLEMS, /later sitting/);
      assert.equal(await fileIn("a"), 404);
      assert.equal(exam.network.node("p1").state.problemKeys, null);
    },
  );

  await t.test("a later sitting has the same rules, and the same column", async () => {
    await sage.ask("reopen-time", { team: ill.id, fromNowMs: 600_000, reason: "" });
    await assertOpen(ill.host);
    await assertRefused(illAtHome.host, EVERYTHING, /while you take an exam/);
    await assertOpen(adaAtHome.host);
    await ill.submit();
    await exam.until(
      "the samples have run",
      () => exam.ledger("sage").submissions.size === 2 && exam.ledger("sage").pending.size === 0,
    );
    assert.deepEqual([await cellOf(ill), await cellOf(ada)], [{ micros: 0, awaits: "tests" }, { micros: 100e6 }]);
    const extraMs = Date.now() + 4000 - exam.network.node("sage").status().endsAt;
    await exam.order({ type: "extra-time", node: ill.id, extraMs, reason: "" });
    await runHiddenTests(ill);
  });

  await t.test("after a reset of the login", async () => {
    await sage.ask("roster-reset", { team: ada.id, password: "new" });
    await exam.until("the reset is logged", async () => (await fileIn(folder)) === 404);
    const withSession = [...ENTRANCE, ...EVERYTHING].filter((name) => !routesOf("visitor").includes(name));
    await assertRefused(ada.host, withSession, /reset/);
  });
});
