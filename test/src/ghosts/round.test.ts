/** A round against a real contest's scoreboard, as a browser, a node and a standby see it. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { test } from "node:test";
import { dikast } from "../../support/in-process.ts";
import { openWorld } from "../../support/world/index.ts";
import { contestFolder, guestAt, newStorage, programOf } from "../host/machine.ts";
import { REGIONAL } from "./regional.ts";

const GUESTS = "127.0.0.1:8080";
const MINUTE = 60_000;
const ALL = { from: 0, count: 10 };

/** Each row as `rank name result`. */
const rowsOf = ({ ghosts }) =>
  ghosts.part.board.rows.map(({ rank, displayName, isGhost, cells: [{ solved, pending, attempts }] }) =>
    [rank, `${isGhost ? "~" : ""}${displayName}`, solved ? "+" : pending > 0 ? "?" : `-${attempts}`].join(" "),
  );

test("ghosts: a round: they solve at their times, obey the freeze, and change no official rank", async (t) => {
  const world = await openWorld(t);
  const [laptop, spare, bo] = ["laptop", "spare", "bo"].map((name) => world.machine(name));
  const folder = await contestFolder(world.at("round"), "Round", "", {
    "contest.yaml": "name: Round\nproblems: [sum]\nduration: 1h\nscoreboard_freeze_duration: 10m\nregistration: open\n",
  });
  await writeFile(world.at("regional.dat"), REGIONAL);
  await dikast(["contest", "import", folder, "--standings", world.at("regional.dat")]);
  const { contest, invite } = await laptop.start(["sage", folder, "--guests", GUESTS, "--lead", "0"]);
  await spare.start(["join", (await laptop.call(contest, "standby-invite")).invite]);
  await bo.start(["join", invite, "--name", "Bo"]);
  const ada = await guestAt(`http://${GUESTS}`, contest, newStorage());
  await ada.register("Ada", null);
  await world.settled();
  assert.equal((await ada.call("ghost-board", ALL)).ghosts, null);

  await laptop.open(contest);
  await world.settled();
  assert.ok(rowsOf(await ada.call("ghost-board", ALL)).every((row) => row.endsWith(" -0")));

  await world.jump(4 * MINUTE);
  await world.pass(5_000);
  await ada.call("submit", programOf("AC"));
  await world.settled();
  const seen = await ada.call("ghost-board", ALL);
  assert.deepEqual(rowsOf(seen), ["1 ~Swift +", "2 Ada +", "3 Bo -0", "3 ~Steady -1"]);
  assert.deepEqual([seen.ghosts.rank, seen.ghosts.ranked], [2, 4]);
  assert.deepEqual(rowsOf(await bo.call(contest, "ghost-board", ALL)), rowsOf(seen));
  assert.match((await bo.ok("board")).stdout, /With the ghosts of Regional 2018: you are 3rd of 4/);
  const { rows } = (await ada.call("board", {})).board;
  assert.deepEqual(
    rows.map(({ rank, displayName, cells }) => [rank, displayName, cells[0].first]),
    [
      [1, "Ada", true],
      [2, "Bo", false],
    ],
  );

  await laptop.kill();
  await world.jump(52 * MINUTE);
  await world.pass(20_000);
  const steadyAt = async (machine) =>
    rowsOf(await machine.call(contest, "ghost-board", { ...ALL, full: true })).find((row) => row.includes("Steady"));
  assert.deepEqual([await steadyAt(bo), await steadyAt(spare)], ["3 ~Steady ?", "3 ~Steady +"]);
});
