/**
 * Runs the part of release 0.11.0 in each plan of `upgrades.ts`, and records the disks that it leaves.
 *
 *     npm run tool -- test/released/record-upgrades.ts CHECKOUT
 */
import process from "node:process";
import { record } from "./simulated.ts";
import { PLANS, UPGRADES, worldOf } from "./upgrades.ts";

const recordings = {};
for (const plan of PLANS) {
  const { contest, world, saved, shown } = await worldOf(process.argv[2], plan);
  world.runUntil(Math.max(...plan.upgradedAt) * 1e6 + 1);
  const disks = world.hosts.map(({ disk }) => disk.read());
  const count = (prefix) => disks.flat().filter(([key]) => key.startsWith(`session/${prefix}`)).length;
  console.log(plan.name, Object.fromEntries(["log", "tail", "outbox", "letter"].map((each) => [each, count(each)])));
  recordings[plan.name] = { contest: contest.contest, disks, saved, shown };
}
record(UPGRADES, recordings);
