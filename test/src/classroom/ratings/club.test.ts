/** The coach and the members see the same ratings, and only of rounds whose results are public. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { test } from "node:test";
import { openWorld } from "../../../support/world/index.ts";
import { command, contestFolder, guestAt, newStorage, programOf } from "../../host/machine.ts";

const GUESTS = "127.0.0.1:8080";

const ownOf = async (guest) =>
  (await guest.call("season")).season.ratings.rows.flatMap(({ name, curve, isOwn }) => (isOwn ? [[name, curve]] : []));

test("ratings: a club: a team's win rates its members once the scoreboard is revealed", async (t) => {
  const world = await openWorld(t);
  const laptop = world.machine("laptop");
  await command(laptop, "class", "new", "Tuesday", "--club");
  await writeFile(
    world.at("list.csv"),
    "name,members,password\nRed,Ada; Bo,red-secret\nAda,,ada-secret\nCy,,cy-secret\n",
  );
  await command(laptop, "class", "import", "Tuesday", world.at("list.csv"));
  const rules = "class: Tuesday\nevaluators: organizers\nscoreboard_freeze_duration: 5h\n";
  const folder = await contestFolder(world.at("one"), "One", rules);
  const { contest } = await laptop.start(["sage", folder, "--guests", GUESTS]);
  const signedIn = async (name) => {
    const guest = await guestAt(`http://${GUESTS}`, contest, newStorage());
    await guest.signIn(name, `${name.toLowerCase()}-secret`);
    return guest;
  };
  await world.settled();
  const [red, ada, cy] = [await signedIn("Red"), await signedIn("Ada"), await signedIn("Cy")];
  await laptop.open(contest);
  await world.settled();
  await red.call("submit", programOf("AC"));
  await cy.call("submit", programOf("WA"));
  await world.settled();
  await laptop.end(contest);
  await world.pass(5_000);
  const listed = async () => (await command(laptop, "gradebook", "Tuesday", "--ratings"))[0].rows;
  assert.deepEqual(await listed(), []);

  await command(laptop, "contest", "unfreeze");
  await world.pass(5_000);
  const rows = await listed();
  assert.deepEqual(
    rows.map(([place, name, rating]) => [place, name, Math.sign(rating - 1500)]),
    [
      [1, "Ada", 1],
      [1, "Bo", 1],
      [3, "Cy", -1],
    ],
  );
  assert.deepEqual(await ownOf(ada), [["Ada", [rows[0][2]]]]);
  assert.equal((await ownOf(red)).length, 2);

  // The round's log keeps the names that the members had then.
  const ratings = async () => (await listed()).map(([, name, rating]) => [name, rating]);
  const [best, worst] = [rows[0][2], rows[2][2]];
  await command(laptop, "class", "edit", "Ada", "--rename", "Ada King");
  await world.pass(5_000);
  assert.deepEqual(await ratings(), [
    ["Ada King", best],
    ["Bo", best],
    ["Cy", worst],
  ]);
  const grid = await laptop.ask(null, "practice-grid", { class: "Tuesday" });
  assert.equal(grid.rows.find(({ name }) => name === "Ada King").solved, 1);
  await command(laptop, "class", "erase", "Ada King", "--yes");
  await world.pass(5_000);
  assert.deepEqual(await ratings(), [
    ["Bo", best],
    ["Cy", worst],
  ]);
});
