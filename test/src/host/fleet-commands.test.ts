/** The commands of examples/fleet/, without containers. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { lineOf, start } from "../../support/command.ts";
import { run } from "../../support/in-process.ts";
import { eventually } from "../../support/eventually.ts";
import { writeTree } from "../../support/trees.ts";
import { openWorld } from "../../support/world/index.ts";
import { CONTEST } from "../../deployment/fleet/contest.ts";

const LONG_MS = 120_000;
const ENVIRONMENT = {
  DIKAST_SANDBOX: "fake",
  DIKAST_WEB: "off",
  DIKAST_WARM_UP: "on",
  DIKAST_LISTEN: "/ip4/127.0.0.1/tcp/0",
};

const stop = async (running) => {
  running.process.kill("SIGTERM");
  assert.equal((await running.ended).code, 0);
};

test("enrollment: a standby waits for the sage, restarts without it, and then enrolls a judge", async (t) => {
  const world = await openWorld(t);
  await writeTree(world.directory, { "s.secret": "s".repeat(32), "x.secret": "x".repeat(32) });
  const at = (name) => world.at(name);
  const started = [];
  const node = (name, ...args) => {
    started.push(start([...args, "--api", "0", "--json", "--data-dir", at(name)], ENVIRONMENT));
    return started.at(-1);
  };
  const ready = async (running) => {
    const line = await lineOf(running, "ready", LONG_MS);
    await eventually("it is ready", async () => (await fetch(new URL("readyz", line.api))).ok, LONG_MS);
    return line;
  };
  const sageAt = "/ip4/127.0.0.1/tcp/4001";
  const forJudges = ["--judge-secret-file", at("j.secret")];
  const startStandby = () => node("standby", "join", "--from", sageAt, "--secret-file", at("s.secret"), ...forJudges);

  const standby = startStandby();
  await eventually("the standby waits", () => /no sage answers.*waiting/.test(standby.stderr()), LONG_MS);
  const contest = await writeTree(at("contest"), CONTEST);
  const secrets = [...forJudges, "--standby-secret-file", at("s.secret")];
  const sage = node("sage", "sage", "--contest", contest, "--listen", sageAt, ...secrets);
  const before = await ready(standby);
  assert.equal(before.contest, (await ready(sage)).contest);

  const stranger = await node("stranger", "join", "--from", sageAt, "--secret-file", at("x.secret")).ended;
  assert.match(stranger.stdout + stranger.stderr, /does not accept .*x\.secret/);

  await Promise.all([stop(sage), stop(standby)]);
  const restarted = startStandby();
  const after = await ready(restarted);
  assert.equal(after.node, before.node);
  const from = `${sageAt},${after.addresses[0].replace(/\/p2p\/.*/, "")}`;
  const judge = await ready(node("judge", "join", "--from", from, "--secret-file", at("j.secret")));
  assert.match(started.at(-1).stderr(), /contestants will see this machine as/);
  assert.doesNotMatch(standby.stderr() + restarted.stderr(), /contestants will see/);
  const isApproved = async () => {
    const [{ judges }] = (await run("judges", "--json", "--data-dir", at("standby"))).lines;
    return judges.some((each) => each.node === judge.node && each.state === "planned");
  };
  await eventually("the judge is approved", isApproved, LONG_MS);

  // A sage that has lost its volume creates a new contest.
  await Promise.all([
    stop(restarted),
    ready(node("empty", "sage", "--contest", contest, "--listen", sageAt, ...secrets)),
  ]);
  assert.equal((await ready(startStandby())).contest, before.contest);
});

test("enrollment: the sage announces only an address that is out of reach: the one that answered is used", async (t) => {
  const world = await openWorld(t);
  await writeTree(world.directory, { secret: "j".repeat(32) });
  const at = (name) => world.at(name);
  const started = [];
  const [real, announced] = [4001, 4002].map((port) => `/ip4/127.0.0.1/tcp/${port}`);
  const contest = await writeTree(at("contest"), CONTEST);
  const sage = ["sage", "--contest", contest, "--listen", real, "--announce", announced];
  for (const [name, args] of Object.entries({
    sage: [...sage, "--judge-secret-file", at("secret")],
    judge: ["join", "--from", real, "--secret-file", at("secret"), "--api", "0"],
  }))
    started.push(start([...args, "--json", "--data-dir", at(name)], ENVIRONMENT));
  const { api } = await lineOf(started[1], "ready", LONG_MS);
  await eventually("the judge is ready", async () => (await fetch(new URL("readyz", api))).ok, LONG_MS);
});

test("enrollment: a standby says that it resumes only when it is started again", async (t) => {
  const world = await openWorld(t);
  await writeTree(world.directory, { secret: "s".repeat(32) });
  const at = (name) => world.at(name);
  const started = [];
  const node = (name, ...args) => started.push(start([...args, "--data-dir", at(name)], ENVIRONMENT));
  const sageAt = "/ip4/127.0.0.1/tcp/4001";
  const contest = await writeTree(at("contest"), CONTEST);
  node("sage", "sage", "--contest", contest, "--listen", sageAt, "--standby-secret-file", at("secret"));
  const greeting = async () => {
    node("standby", "join", "--from", sageAt, "--secret-file", at("secret"));
    const standby = started.at(-1);
    await eventually("the standby greets", () => standby.stdout().includes("This machine is a standby"), LONG_MS);
    await stop(standby);
    return standby.stdout();
  };
  assert.doesNotMatch(await greeting(), /Resuming/);
  assert.match(await greeting(), /^Resuming /m);
});
