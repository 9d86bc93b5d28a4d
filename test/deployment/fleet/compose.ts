/** `scripts/with-cluster compose node test/deployment/fleet/compose.ts IMAGE.tar` follows docs/guides/fleet.md. */
import assert from "node:assert/strict";
import path from "node:path";
import { writeTree } from "../../support/trees.ts";
import { CONTEST, Guests } from "./contest.ts";
import {
  assertAudited,
  assertNotDelayed,
  enterCopyOfExample,
  finalize,
  shell,
  untilJudges,
  untilJudgeWorks,
} from "./organizer.ts";

const compose = (command) => shell(`docker compose ${command}`);
const dikast = (command) => compose(`exec -T sage dikast ${command}`);
const up = (judges) => compose(`up --detach --wait --wait-timeout 400 --scale judge=${judges}`);

const image = path.resolve(process.argv[2]);
enterCopyOfExample();
await writeTree("contest", CONTEST);
await shell(`docker load --input '${image}'; echo DIKAST_HOST=10.77.0.1 > .env`);

const guests = new Guests();
try {
  await up(2);
  await guests.join(["http://10.77.0.1:8080", "http://10.77.0.1:8081"]);
  await dikast("contest start");
  await untilJudges(dikast, 2);
  await guests.keepSubmitting();
  const slowest = await guests.slowestDuringEach({
    quiet: () => {},
    "one judge": () => up(1),
    "stopping the sage": () => compose("stop sage"),
    "restarting the judge without the sage": () => compose("restart --no-deps judge"),
    "starting the sage": () => up(1),
  });
  await untilJudges(dikast, 1);
  await untilJudgeWorks((command) => compose(`exec -T judge ${command}`));
  await guests.finish();
  assert.equal((await shell("docker volume ls --quiet")).split("\n").length, 4, "judges leave no volumes");

  await finalize(dikast);
  await compose("cp sage:/data/fleet.dikast-archive .");
  await assertAudited(guests);
  assertNotDelayed(slowest);
} catch (error) {
  for (const command of ["ps --all", "logs --tail 25"]) console.error(await compose(command).catch(String));
  throw error;
} finally {
  guests.leave();
}
process.exit(0);
