/** What a browser gets for its login, and which logins a reset or an erasure has replaced. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { codec, hashOfText } from "../../../protocol/model/index.ts";
import { loginRequest } from "../../../protocol/model/login.ts";
import {
  assertNotErased,
  hasLoginsAt,
  isReplacedLogin,
  latestLoginOf,
  unlock,
} from "../../../src/api/handlers/logins.ts";
import { idOfKey } from "../../../src/node/roster/records.ts";
import { TeamStore } from "../../../src/node/roster/store.ts";
import { guestNamed, joiningNode, memoryNode } from "../../support/memory-node.ts";

const LESSON = "name: Lesson\nevaluators: organizers\n";
const BEN = guestNamed("ben");
const LOGIN_KEY = "02".repeat(32);

const requestTo = (node, username, password) =>
  node.state.config.letterBox.seal(
    [node.id],
    codec.encode(loginRequest, { username, password, replyKey: new Uint8Array(32) }),
  );

test("unlocking: no organizer's machine responds: no logins are offered, and the error says so", async (t) => {
  const { node, settle } = await joiningNode(t);
  assert.equal(await settle(hasLoginsAt(node)), false);
  await assert.rejects(settle(unlock(node, null, requestTo(node, "ada", "guess"))), {
    code: "DIKAST_NO_SAGE",
    message: /organizer's machine is not responding/,
  });
});

test("unlocking: the organizer's answer reaches the browser as its keys, or as an error that says what to do", async (t) => {
  const { node, enroll } = await memoryNode(t, LESSON);
  assert.equal(await hasLoginsAt(node), false);
  await enroll("Ada");
  assert.equal(await hasLoginsAt(node), true);
  const signIn = (password) => unlock(node, null, requestTo(node, "ada", password));
  const { box } = await node.organizing.logins.signIn(requestTo(node, "ada", "Ada's password"));
  const unlocked = await signIn("Ada's password");
  assert.deepEqual([unlocked.from, [...unlocked.box]], ["organizer", [...box]]);
  for (let guess = 0; guess < 5; guess += 1)
    await assert.rejects(signIn("guess"), { code: "DIKAST_WRONG_LOGIN", message: /username or the password is wrong/ });
  await assert.rejects(signIn("guess"), {
    code: "DIKAST_LOGIN_LOCKED",
    message: "too many wrong passwords; try again in 30 seconds",
    details: { waitSeconds: 30 },
  });
});

test("unlocking: Ben has joined by name, Ada has a login, and the roster's changes do not reach the log", async (outer) => {
  const { node, start, call, until, resetLogin } = await memoryNode(outer, LESSON);
  await start({ Ben: BEN });
  await call("roster-edit", { teams: [BEN.id], name: "Benjamin" });
  const loggedAs = ({ id }) => node.state.live.ledger.administration.teams.get(id);
  assert.deepEqual([loggedAs(BEN) !== undefined, await hasLoginsAt(node)], [true, false]);
  const { team: ada } = await call("roster-add", { name: "Ada", username: "ada" });
  await until("the log has her", () => loggedAs(ada) !== undefined, 100);
  const areReplaced = ({ id }) => [undefined, idOfKey(LOGIN_KEY)].map((key) => isReplacedLogin(node, id, key));
  node.organizing.roster.stop();
  const store = new TeamStore(node.organizing.desk);
  const change = async ({ id }, fields) => await store.write([{ ...store.recordOf(id), ...fields }]);
  const changeLogin = async (fields) => await change(ada, { login: { ...store.recordOf(ada.id).login, ...fields } });

  await outer.test("an enrolled team in the log is enough to offer logins", async (t) => {
    t.mock.method(node.organizing.logins, "areOffered", async () => false);
    assert.equal(await hasLoginsAt(node), true);
  });

  await outer.test(
    "the log's vault is handed out, unless this machine knows that its password was reset",
    async (t) => {
      const { vault } = loggedAs(ada);
      const open = (locator = vault.locator) =>
        unlock(node, locator, requestTo(node, "ada", "guess")).catch(({ code }) => code);
      const unlocked = { from: "vault", box: vault.box };
      assert.deepEqual([await open(), await open(hashOfText("other"))], [unlocked, "DIKAST_WRONG_LOGIN"]);
      await change(ada, { name: "Ada L." });
      assert.deepEqual(await open(), unlocked, "a new name leaves the password as it is");
      await changeLogin({ password: "2222-3333-4444" });
      assert.equal(await open(), "DIKAST_WRONG_LOGIN");
      const { mock } = t.mock.property(loggedAs(ada), "revision", store.revisionOf(ada.id));
      assert.deepEqual(await open(), unlocked);
      mock.restore();
      t.mock.property(loggedAs(ada), "id", "a team that this machine has not heard of");
      assert.deepEqual(await open(), unlocked);
    },
  );

  await outer.test("a reset replaces the old login only at a machine that can still log it", async (t) => {
    for (const team of [ada, BEN]) assert.deepEqual(areReplaced(team), [false, false]);
    await changeLogin({ loginKey: LOGIN_KEY });
    assert.deepEqual(areReplaced(ada), [true, false]);
    t.mock.method(node.organizing, "organizers", () => []);
    assert.deepEqual(areReplaced(ada), [false, false]);
  });

  await outer.test("the key of a reset comes from this machine or from the log, whichever is newer", async (t) => {
    const { login } = await resetLogin(ada);
    await changeLogin({ loginKey: LOGIN_KEY });
    const { mock } = t.mock.property(loggedAs(ada), "revision");
    const latestWithLogAhead = (by) => {
      mock.mockImplementation(store.revisionOf(ada.id) + by);
      return latestLoginOf(node, ada.id);
    };
    assert.deepEqual([-1, 0, 1].map(latestWithLogAhead), [idOfKey(LOGIN_KEY), login.id, login.id]);
  });

  await outer.test("an erased contestant's key is refused, even if it never had a login", async () => {
    for (const team of [BEN.id, "unknown"]) assertNotErased(node, team);
    await change(BEN, { isErased: true });
    assert.equal(isReplacedLogin(node, BEN.id, undefined), true);
    assert.throws(() => assertNotErased(node, BEN.id), { code: "DIKAST_NOT_A_GUEST", message: /have erased/ });
  });
});
