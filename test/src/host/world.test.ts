/** The harness of whole machines: what a test can do to them, and a round of its intended size. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { stat, writeFile } from "node:fs/promises";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { withRegistryLocked } from "../../../src/classroom/store/index.ts";
import { delay } from "../../../system/clock/index.ts";
import { REAL } from "../../support/world/clock.ts";
import { openWorld } from "../../support/world/index.ts";
import { command, contestFolder, guestAt, newStorage, programOf } from "./machine.ts";

const WEEK_MS = 7 * 24 * 3_600_000;
const GUESTS = "127.0.0.1:8080";

async function withStandby(t) {
  const world = await openWorld(t);
  const [laptop, spare] = [world.machine("laptop"), world.machine("spare")];
  const folder = await contestFolder(world.at("round"), "Round", "evaluators: organizers\n");
  const { contest } = await laptop.start(["sage", folder, "--guests", GUESTS, "--lead", "0"]);
  await spare.start(["join", (await laptop.call(contest, "standby-invite")).invite]);
  await world.settled();
  const statusAt = async (machine) => (await machine.call(contest, "status")).status;
  return { world, laptop, spare, contest, statusAt };
}

test("world: a sage, a standby and 30 guests hold a round", async (t) => {
  const { world, laptop, spare, contest, statusAt } = await withStandby(t);
  const guests = await Promise.all(
    Array.from({ length: 30 }, async (_, index) => {
      const guest = await guestAt(`http://${GUESTS}`, contest, newStorage());
      await guest.register(`Guest ${index}`, null);
      return guest;
    }),
  );
  await laptop.open(contest);
  await world.settled();
  await Promise.all(guests.map((guest, index) => guest.call("submit", programOf("AC", index))));
  await world.settled();
  assert.deepEqual([(await statusAt(laptop)).judged, (await statusAt(spare)).judged], [30, 30]);
});

test("world: a file's time is that of the world's clock", async (t) => {
  const world = await openWorld(t);
  await world.jump(WEEK_MS);
  // A system's file times are coarse, so a write at once could still get the time before the jump.
  await world.outside(REAL.delay(20));
  await writeFile(world.at("file"), "text");
  assert.ok(Math.abs(Date.now() - (await stat(world.at("file"))).mtimeMs) < 60_000);
});

const NEEDS_SHELL = { skip: process.platform === "win32" && "needs a POSIX shell" };

test("world: time is paused until a program's output has arrived, even after its exit", NEEDS_SHELL, async (t) => {
  const world = await openWorld(t);
  setTimeout(() => {}, 1000);
  const { stdout } = await promisify(execFile)("sh", ["-c", "(sleep 0.2; echo late) &"]);
  assert.deepEqual([stdout, world.clock.elapsedMs], ["late\n", 0]);
});

test("world: a step runs timers until its condition holds, and fails when none is left", async (t) => {
  const world = await openWorld(t);
  const startedMs = Date.now();
  let rungAt;
  setTimeout(() => (rungAt = Date.now()), 90_000);
  assert.equal(await world.until("it rings", () => rungAt), startedMs + 90_000);
  await assert.rejects(
    world.until("it rings twice", () => assert.fail("only once")),
    /it rings twice: only once/,
  );
  assert.equal(Date.now(), rungAt);
});

test("world: a wait looks once after each event, and not after a machine's idle timers", async (t) => {
  const world = await openWorld(t);
  const [file, looks] = [world.at("file"), []];
  world.on("laptop", () => {
    setInterval(() => {}, 100);
    setTimeout(() => void writeFile(file, "text"), 30_050);
  });
  await world.until("it is written", async () => {
    looks.push(world.clock.elapsedMs);
    AbortSignal.timeout(500);
    return await stat(file);
  });
  assert.deepEqual(looks, [0, 30_050]);
});

test("world: a test cannot sleep", async (t) => {
  await openWorld(t);
  assert.throws(() => sleep(50), /does not sleep/);
  await assert.rejects(new Promise((resolve) => setTimeout(resolve, 50)), /does not sleep/);
});

test("world: a process that ends during an edit of its people blocks no other", async (t) => {
  const world = await openWorld(t);
  void world.on("laptop", async () => await withRegistryLocked(world.at("laptop"), () => delay(1000, process.exit())));
  await world.rest();
  assert.equal(await withRegistryLocked(world.at("spare"), async () => "edited"), "edited");
});

test("world: a machine is cut off, slowed down, stopped, killed and restarted, and a week passes", async (t) => {
  const { world, laptop, spare, contest, statusAt } = await withStandby(t);
  await command(laptop, "team", "add", "Bo");
  await world.settled();
  await laptop.open(contest);
  const announce = async (text) =>
    await laptop.call(contest, "order", { wish: { type: "notice", problem: null, text } });
  const heard = async () => (await spare.call(contest, "clarifications")).notices.length;

  world.cutOff(spare);
  await command(laptop, "team", "add", "Ada");
  await world.pass(3_000);
  assert.doesNotMatch((await spare.ok("team", "list")).stdout, /Ada/);
  world.heal();
  await world.settled();
  assert.match((await spare.ok("team", "list")).stdout, /Ada/);

  world.slowDown(spare, 1_000);
  const announcing = announce("slow");
  await world.pass(900);
  assert.equal(await heard(), 0);
  await announcing;
  await world.settled();
  assert.equal(await heard(), 1);
  world.slowDown(spare, 0);

  const [{ ended }] = spare.processes;
  await spare.kill();
  assert.equal((await ended).signal, "SIGKILL");
  await assert.rejects(statusAt(spare));
  await announce("missed");
  const { running } = await spare.start(["sage"]);
  await world.settled();
  assert.equal(await heard(), 2);

  await world.jump(WEEK_MS);
  await world.settled();
  assert.equal((await statusAt(laptop)).phase, "ended");
  await spare.kill("SIGTERM");
  assert.equal((await running.ended).code, 0);
  assert.equal((await spare.command(["no-such-command"])).code, 2);
});
