/** A restored contest continues under a new key, in place of the machine whose backup it is. */
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { test } from "node:test";
import { forgottenIn } from "../../../../src/host/damage/index.ts";
import { isRestored, markRestored } from "../../../../src/host/restored.ts";
import { appoint, newMachine, withStore } from "../../../../src/host/takeover/appoint.ts";
import { continueRestored } from "../../../../src/host/takeover/from-backup.ts";
import { TAKEOVER_HANDLERS } from "../../../../src/host/takeover/operations.ts";
import { decodeBody, encodeBody, hashOf, STORED } from "../../../../protocol/model/index.ts";
import { keepOrganized } from "../../../../src/node/organizer/index.ts";
import { rememberPeer } from "../../../../src/node/runtime/index.ts";
import { signKeyReplacement, signStandby, signTakeover } from "../../../../sage/index.ts";
import { holderOf, MACHINE } from "../../../../src/node/store/index.ts";
import { secretKeyFor } from "../../../support/keys.ts";
import { hall, idOf, LOOPBACK, sageIn } from "./hall.ts";

async function continued(directory, organized, records = {}) {
  await keepOrganized(directory, organized);
  await withStore(directory, (store) =>
    store.write(Object.entries(records).map(([key, value]) => ({ key: MACHINE + key, value }))),
  );
  await markRestored(directory, 0);
  await continueRestored({ directory, role: "sage" });
  assert.deepEqual([isRestored(directory), await holderOf(directory)], [false, undefined]);
  return await sageIn(directory);
}

test("continuing: the claim outranks a takeover that only the peers know of, and a taken port is replaced", async (t) => {
  const { organized, directoryOf, start, apply, appointmentOf } = await hall(t);
  signTakeover({ ...appointmentOf("successor"), now: Date.now() + 1e9 }, null).forEach(apply);
  const member = await start("member");
  const directory = await directoryOf("laptop");
  await withStore(directory, (store) => rememberPeer(store, member.id, member.addresses));
  const {
    id,
    seats,
    organized: own,
  } = await continued(directory, { ...organized, listen: [...member.addresses, LOOPBACK] });
  assert.deepEqual(
    [seats.holderOf(idOf("laptop")), seats.wasSage(idOf("successor")), seats.chain.length],
    [id, true, 2],
  );
  assert.match(own.listen[0], /^\/ip4\/127.0.0.1\/tcp\/[1-9]/);
  assert.notEqual(own.listen[0], member.addresses[0]);
  assert.deepEqual([own.addresses, own.nodeKeys.length], [own.listen, 1]);
  await continueRestored({ directory, role: "sage" });
  assert.equal((await sageIn(directory)).id, id);
});

test("continuing: a standby's backup replaces that standby, and does not depose the laptop", async (t) => {
  const { organized, directoryOf, appointmentOf } = await hall(t);
  const directory = await directoryOf("other");
  const announce = ["/ip4/127.0.0.1/tcp/9"];
  await writeFile(`${directory}/resume.json`, JSON.stringify({ announce, listen: announce }));
  const { listen } = await newMachine({ listen: [LOOPBACK], announce });
  const authorities = [signStandby(appointmentOf("standby"), true)];
  const {
    id,
    seats,
    organized: own,
  } = await continued(directory, { ...organized, listen, authorities, nodeKeys: [secretKeyFor("standby")] });
  assert.deepEqual([seats.standbys(), seats.holderOf(idOf("laptop"))], [[id], idOf("laptop")]);
  assert.deepEqual(
    [own.listen, own.addresses, own.nodeKeys[1], seats.addressesOf(idOf("standby"))],
    [listen, announce, secretKeyFor("standby"), []],
  );
  assert.doesNotMatch(await readFile(`${directory}/resume.json`, "utf8"), /listen/);
});

test("continuing: without a recovery key, the seat's own key reclaims it for the stored member list", async (t) => {
  const {
    organized: { recoverySecret: _secret, ...organized },
    directoryOf,
  } = await hall(t);
  const roster = new Uint8Array(5);
  const votes = [{ sage: idOf("laptop"), signature: new Uint8Array(64) }];
  const { id, seats } = await continued(await directoryOf("laptop"), organized, {
    [STORED.roster]: encodeBody("roster", { roster, ballot: 0, votes }),
  });
  assert.deepEqual(
    [seats.holderOf(idOf("laptop")), decodeBody("authority", seats.chain[0].body).roster],
    [id, hashOf(roster)],
  );
});

test("continuing: the recovery key has been replaced: that contest alone stays read-only", async (t) => {
  const { organized, directoryOf, appointmentOf } = await hall(t);
  const directory = await directoryOf("laptop");
  const messages = [signKeyReplacement(appointmentOf("standby"), idOf("new key"))];
  await assert.rejects(continued(directory, organized, { [STORED.seats]: encodeBody("authorities", { messages }) }), {
    code: "DIKAST_RECOVERY_KEY",
  });
  const other = await directoryOf("other");
  await markRestored(other, 0);
  const contests = [
    { name: "Spring", role: "sage", directory },
    { role: "participant", directory: other },
    { name: "Autumn", role: "sage", directory },
  ];
  const opener = { contests: () => contests, summarizeAll() {}, resumeAll: t.mock.fn() };
  const continuing = TAKEOVER_HANDLERS["continue-restored"]({ host: { opener, runIn() {} } }, { contest: null });
  const { message } = await continuing.catch((error) => error);
  assert.deepEqual([isRestored(directory), isRestored(other), opener.resumeAll.mock.callCount()], [true, false, 1]);
  assert.match(message, /^Spring stays read-only.*Autumn stays read-only/);
});

test("appointing: there are at most five standbys, and a deposed holder does not become one again", async (t) => {
  const { organized, seats, directoryOf, apply, appointmentOf } = await hall(t);
  const directory = await directoryOf("new");
  const machine = await newMachine({ listen: [], announce: Array(9).fill("/ip4/127.0.0.1/tcp/9") });
  const appointAs = (role, change) => appoint(directory, machine, { role, organized, seats, ...change });
  const stranger = { organized: { ...organized, recoverySecret: undefined }, seatKey: secretKeyFor("stranger") };
  await assert.rejects(appointAs("holder", stranger), {
    code: "DIKAST_NO_AUTHORITY",
    message: /changed machines too often/,
  });
  for (const name of "abcde") apply(signStandby(appointmentOf(name), true));
  await assert.rejects(appointAs("standby"), { code: "DIKAST_NO_AUTHORITY", message: /already has 5 standbys/ });
  signTakeover(appointmentOf("a"), null).forEach(apply);
  await appointAs("standby");
  assert.equal(seats.nextStandbySerial(idOf("a")), 2);
  await appointAs("holder");
  assert.equal(seats.isHolder(idOf("a")), false);
});

test("continuing: the page stops and continues only restored contests, and a member checks what it has signed", async (t) => {
  const { directoryOf } = await hall(t);
  const contests = await Promise.all(
    ["a", "b", "c"].map(async (contest) => ({ contest, role: "participant", directory: await directoryOf(contest) })),
  );
  for (const { directory } of contests.slice(0, 2)) await markRestored(directory, 0);
  const steps = [];
  const host = {
    opener: {
      contests: () => contests,
      summarizeAll: () => steps.push("summarize"),
      resumeAll: () => steps.push("resume"),
    },
    runIn: (directory) =>
      directory.endsWith("b") ? undefined : { end: (why) => steps.push(why), ended: Promise.resolve() },
  };
  for (const [contest, restored] of [
    ["a", [false, true, false]],
    [null, [false, false, false]],
  ]) {
    await TAKEOVER_HANDLERS["continue-restored"]({ host }, { contest });
    assert.deepEqual(
      contests.map(({ directory }) => isRestored(directory)),
      restored,
    );
  }
  assert.deepEqual(steps, ["summarize", "continued", "resume", "summarize", "resume"]);
  assert.equal((await withStore(contests[0].directory, forgottenIn)).isAccepted, true);
});
