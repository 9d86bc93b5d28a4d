/** A club's other rounds reach a standby through the desk. */
import assert from "node:assert/strict";
import { mkdir, rm } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { hashOfText } from "../../../../protocol/model/index.ts";
import { createClass } from "../../../../src/classroom/store/editing/index.ts";
import {
  GRADES_FILE,
  readRegistry,
  roundsOfClub,
  saveEdit,
  SeasonSharing,
} from "../../../../src/classroom/store/index.ts";
import { saveMembership, SCHEDULE_FILE } from "../../../../src/node/config/index.ts";
import { LwwMap } from "../../../../src/node/desk/index.ts";
import { openWorld } from "../../../support/world/index.ts";

const MEMBERS = 3_000;
const CURRENT = hashOfText("Current");

function gradesOf(name, startsAt, micros) {
  const teams = Array.from({ length: MEMBERS }, (_, index) => ({
    team: `team ${index}`,
    name: `Member ${index}`,
    person: hashOfText(`person ${index}`).slice(0, 12),
    cells: [{ micros }],
    submissions: 1,
    penalty: index,
  }));
  const publicTeams = name === "Frozen" ? null : teams.slice(1).map(({ team }) => team);
  return { contest: hashOfText(name), name, startsAt, logAt: micros, problems: [{ maxMicros: 9 }], teams, publicTeams };
}

test("season sharing: a large club's rounds arrive whole, follow changes and deletions, and name no one", async (t) => {
  const world = await openWorld(t);
  let club;
  async function machine(self) {
    const [root, desk] = [world.at(self), LwwMap.unstored()];
    const add = async (name, grades) => {
      const [contest, directory] = [hashOfText(name), path.join(root, "contests", name)];
      await mkdir(directory, { recursive: true });
      await saveMembership(directory, { role: "sage", contest, sages: [], name });
      await saveEdit(root, (registry) => {
        club ??= createClass(registry, "Tuesday", "club");
        registry.contests.set(contest, club.id);
      });
      await SCHEDULE_FILE.write(directory, { startsAt: grades?.startsAt ?? null, endsAt: null, isFinal: !!grades });
      if (grades) await GRADES_FILE.write(directory, { isCurrent: true, grades });
      return directory;
    };
    const dataDirectory = await add("Current");
    const options = { contest: CURRENT, self, dataDirectory, desk, link: { club, root }, onError: assert.ifError };
    const sharing = new SeasonSharing({ ...options, shares: () => self === "laptop" });
    sharing.start();
    t.after(() => sharing.stop());
    return { desk, add, rounds: () => roundsOfClub(root, readRegistry(root), club.id).map(({ grades }) => grades) };
  }
  const [laptop, backup] = [await machine("laptop"), await machine("backup")];
  const send = async (part = (entries) => entries) => {
    await world.pass(11_000);
    await backup.desk.merge(part(laptop.desk.entries()));
    await world.pass(11_000);
    return backup.rounds().map(({ name, teams, publicTeams }) => [name, teams[0].cells[0].micros, publicTeams?.length]);
  };

  await laptop.add("First", gradesOf("First", 1, 5));
  const frozen = await laptop.add("Frozen", gradesOf("Frozen", 2, 6));
  const both = [
    ["First", 5, MEMBERS - 1],
    ["Frozen", 6, undefined],
  ];
  assert.deepEqual(await send(), both);
  assert.doesNotMatch(JSON.stringify(backup.rounds()), /Member/);
  assert.ok(JSON.stringify(laptop.desk.entries()).length < 2 * 30 * MEMBERS);

  await laptop.add("First", gradesOf("First", 1, 7));
  assert.deepEqual(await send((entries) => entries.filter(({ key }) => key.endsWith("/0"))), both);
  await rm(frozen, { recursive: true });
  assert.deepEqual(await send(), [["First", 7, MEMBERS - 1]]);
  assert.equal(laptop.rounds().length, 1);
});
