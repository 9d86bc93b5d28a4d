/**
 * `scripts/with-cluster kubernetes node test/deployment/fleet/kubernetes.ts IMAGE.tar` follows docs/guides/fleet.md.
 */
import assert from "node:assert/strict";
import { appendFileSync } from "node:fs";
import path from "node:path";
import { run } from "../../support/command.ts";
import { writeTree } from "../../support/trees.ts";
import { CONTEST, Guests } from "./contest.ts";
import {
  assertAudited,
  assertNotDelayed,
  enterCopyOfExample,
  finalize,
  shell,
  until,
  untilJudges,
  untilJudgeWorks,
} from "./organizer.ts";

/** Seven pods must fit on a node with two cores. */
const SMALL_REQUESTS = `
patches:
  - target: { kind: StatefulSet|Deployment }
    patch: '[{ "op": "replace", "path": "/spec/template/spec/containers/0/resources/requests", "value": { "cpu": "200m", "memory": "256Mi" } }]'
`;

const kubectl = (command) => shell(`kubectl -n dikast ${command}`);
const dikast = (command) => kubectl(`exec sage-0 -- dikast ${command}`);
const rolledOut = (name) => kubectl(`rollout status ${name} --timeout 400s`);
const pods = async (selector) => JSON.parse(await kubectl(`get pods -l '${selector}' -o json`)).items;

async function changeJudges(command, count) {
  await kubectl(command);
  await rolledOut("deployment/judge");
  await until("the old pods are gone", async () => (await pods("app.kubernetes.io/name=judge")).length === count);
  await untilJudges(dikast, count);
}

async function deletePod(name) {
  await kubectl(`delete pod ${name}`);
  await kubectl(`wait pod/${name} --for create --timeout 60s`);
  await kubectl(`wait pod/${name} --for condition=Ready --timeout 400s`);
}

const image = path.resolve(process.argv[2]);
enterCopyOfExample();
appendFileSync("kustomization.yaml", SMALL_REQUESTS);
const packed = await run("contest", "pack", await writeTree("spring", CONTEST), "--out", "contest");
assert.equal(packed.code, 0, packed.stdout + packed.stderr);
await shell(`
  docker load --input '${image}'
  docker build --tag dikast-contest .
  docker save dikast dikast-contest | ctr -n k8s.io images import -
  openssl rand -hex 32 > judge.secret
  openssl rand -hex 32 > standby.secret
  kubectl apply -k .`);

const guests = new Guests();
try {
  for (const name of ["statefulset/sage", "statefulset/standby", "deployment/judge"]) await rolledOut(name);
  await guests.join(["http://guests.dikast.svc.cluster.local:8080"]);
  await dikast("contest start");
  await untilJudges(dikast, 1);
  await guests.keepSubmitting();

  const slowest = await guests.slowestDuringEach({
    quiet: () => {},
    "four judges": () => changeJudges("scale deployment/judge --replicas 4", 4),
    "a rolling restart": () => changeJudges("rollout restart deployment/judge", 4),
    "one judge": () => changeJudges("scale deployment/judge --replicas 1", 1),
    "deleting the sage's pod": () => deletePod("sage-0"),
    "deleting the standby's pod": () => deletePod("standby-0"),
  });
  await untilJudgeWorks((command) => kubectl(`exec deployment/judge -- ${command}`));
  await guests.finish();
  for (const { metadata, status } of await pods("app.kubernetes.io/name"))
    assert.equal(status.containerStatuses[0].restartCount, 0, `${metadata.name} has crashed or failed a probe`);
  assert.equal(await kubectl("get pdb organizers -o jsonpath='{.status.disruptionsAllowed}'"), "1");

  await finalize(dikast);
  await kubectl(
    `exec sage-0 -- node -e 'fs.createReadStream("/data/fleet.dikast-archive").pipe(process.stdout)' > fleet.dikast-archive`,
  );
  await assertAudited(guests);
  assertNotDelayed(slowest);
} catch (error) {
  for (const command of ["get pods", "events --types Warning", "logs -l app.kubernetes.io/name --prefix --tail 25"])
    console.error(await kubectl(command).catch(String));
  throw error;
} finally {
  guests.leave();
}
process.exit(0);
