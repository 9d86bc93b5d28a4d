/** An organizer's machine checks passwords, and limits wrong guesses. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { codec, toHex } from "../../../../protocol/model/index.ts";
import { loginRequest, teamSecrets } from "../../../../protocol/model/login.ts";
import { decryptDeterministic } from "../../../../protocol/model/secrecy.ts";
import { LwwMap } from "../../../../src/node/desk/index.ts";
import { Logins } from "../../../../src/node/roster/logins.ts";
import { defaultDetails, RETIRED } from "../../../../src/node/roster/records.ts";
import { TeamStore } from "../../../../src/node/roster/store.ts";
import { MemoryStore } from "../../../support/memory-store.ts";

const KEY = "01".repeat(32);
const LOGIN_KEY = "02".repeat(32);
const GENERATED = "k7mp-x2qa-9dne";

function teamWith(login = {}, id = "Ada") {
  const usual = { username: "ada", password: "crème", isGenerated: false, key: KEY, loginKey: null };
  return { id, name: id, ...defaultDetails(id, null), login: { ...usual, ...login } };
}

async function organizerWith(...teams) {
  const store = new TeamStore(new LwwMap(new MemoryStore(), () => {}));
  await store.write(teams);
  const clock = { ms: 1_000_000 };
  const options = { contest: "c", self: "sage", organizers: () => ["sage"], open: (box) => box, now: () => clock.ms };
  const logins = new Logins({ ...options, store });
  const replyKey = new Uint8Array(32).fill(7);
  const secretsIn = ({ box }) => codec.decode(teamSecrets, decryptDeterministic(replyKey, box), 1000);
  const ask = (password, username = "ada") =>
    logins.signIn(codec.encode(loginRequest, { username, password, replyKey }));
  /** The team's name, "wrong", or the seconds to wait. */
  async function signIn(password, username) {
    const answer = await ask(password, username);
    return answer.type === "accepted" ? secretsIn(answer).name : (answer.seconds ?? answer.type);
  }
  async function guess(count) {
    for (let each = 0; each < count; each += 1) assert.equal(await signIn("guess"), "wrong");
  }
  return { logins, store, clock, ask, secretsIn, signIn, guess };
}

/** The stored login, what is typed, and the answer. */
const ATTEMPTS = {
  "the right password": [{}, ["crème"], "Ada"],
  "spaces, capitals in the username and a decomposed accent": [{}, [" cre\u0300me ", " ADA"], "Ada"],
  "capitals in a chosen password": [{}, ["Crème"], "wrong"],
  "another username": [{}, ["crème", "ben"], "wrong"],
  "a generated password in capitals, without dashes": [{ password: GENERATED }, ["K7MPX2QA9DNE"], "Ada"],
  "no password for a generated one": [{ password: GENERATED }, [""], "wrong"],
  "a retired login": [{ issue: RETIRED }, ["crème"], "wrong"],
} as const;

for (const [name, [login, typed, expected]] of Object.entries(ATTEMPTS)) {
  test(`logins: ${name}: ${expected}`, async () => {
    assert.equal(await (await organizerWith(teamWith(login))).signIn(...typed), expected);
  });
}

test("logins: of two people with one username, the password's owner gets her keys under her pseudonym", async () => {
  const second = { ...teamWith({ password: "other", loginKey: LOGIN_KEY }, "Ada (2)"), pseudonym: "Pupil 1" };
  const { logins, ask, secretsIn } = await organizerWith(teamWith(), second);
  const { name, key, loginKey } = secretsIn(await ask("other"));
  assert.deepEqual([name, toHex(key), toHex(loginKey)], ["Pupil 1", KEY, LOGIN_KEY]);
  assert.deepEqual(await logins.signIn(Uint8Array.of(1)), { type: "wrong" });
});

test("logins: five wrong guesses are free, then there is one every 30 s, until the password is reset", async () => {
  const { store, clock, signIn, guess } = await organizerWith(teamWith());
  await guess(4);
  assert.equal(await signIn("crème"), "Ada");
  await guess(1);
  assert.equal(await signIn("crème"), 30);
  clock.ms += 29_999;
  assert.equal(await signIn("guess"), 1);
  clock.ms += 1;
  await guess(1);
  assert.equal(await signIn("guess"), 30);
  await store.write([teamWith({ password: "new" })]);
  assert.equal(await signIn("new"), "Ada");
});

test("logins: a rival's guesses do not lock out the owner of a generated password", async () => {
  const { signIn, guess } = await organizerWith(teamWith({ password: GENERATED, isGenerated: true }));
  await guess(5);
  assert.deepEqual([await signIn("guess"), await signIn(GENERATED)], [30, "Ada"]);
});

test("logins: they are offered as soon as a team has one", async () => {
  const { logins, store } = await organizerWith({ ...teamWith(), login: null });
  assert.equal(await logins.areOffered(), false);
  await store.write([teamWith()]);
  assert.equal(await logins.areOffered(), true);
});
