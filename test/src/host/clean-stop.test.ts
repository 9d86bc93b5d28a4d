/** Processes get signals. The delays are checked in the simulator (`test/sim/stopping/`). */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { LOG_FILE } from "../../../src/node/config/load-settings.ts";
import { command, contestFolder, programOf } from "./machine.ts";
import { openWorld } from "../../support/world/index.ts";

const startsOf = ({ processes }) => processes[0].stdout().split('"evaluation-started"').length;

test("clean stop: a contest without secrets, with jurors and an invited judge", async (t) => {
  const world = await openWorld(t);
  const [sage, team, judge, ...jurors] = ["sage", "team", "judge", "one", "two"].map((name) => world.machine(name));
  const quiet = ["--web", "off", "--guests", "off"];
  const folder = await contestFolder(world.at("contest"), "Round");
  const { contest, invite } = await sage.start(["sage", "--contest", folder, "--lead", "1", "--slots", "0", ...quiet]);
  const [{ invite: judgesInvite }] = await command(sage, "judges", "invite");
  await Promise.all([
    team.start(["join", invite, ...quiet]),
    judge.start(["join", judgesInvite, "--name", "judge", ...quiet]),
    ...jurors.map((juror) => juror.start(["join", invite, "--role", "juror", ...quiet])),
  ]);
  const status = async (machine = sage) => (await machine.call(contest, "status")).status;
  const logOf = (machine) => readFileSync(path.join(machine.known(contest).directory, LOG_FILE), "utf8");
  const outcomeOf = (machine) =>
    JSON.parse(
      logOf(machine)
        .split("\n")
        .findLast((line) => line.includes("the hand-over has ended")),
    ).outcome;
  const judgeRow = async () => (await sage.call(contest, "judges")).judges.find(({ name }) => name === "judge");
  const occupyJudge = async (ms) => {
    const before = startsOf(judge);
    await team.call(contest, "submit", { ...programOf("AC"), source: btoa(`# @FAKE@ delay ${ms}\n# @FAKE@ sum\n`) });
    await world.until("the judge has begun", async () => startsOf(judge) > before);
  };
  await world.until("all are registered", async () => (await status()).registered === 3);
  await sage.open(contest);
  await world.until("the judge reports", async () => (await judgeRow()).slots > 0);
  await world.until("the team sees the start", async () => (await status(team)).phase === "running");

  await t.test("most of the council gets SIGTERM: it hands over to the sage", async () => {
    await Promise.all(jurors.map((juror) => juror.kill("SIGTERM")));
    assert.deepEqual(jurors.map(outcomeOf), ["done", "done"]);
  });

  await t.test("dikast stop at the only judge: it finishes its task, and leaves no row", async () => {
    await occupyJudge(1500);
    await command(judge, "stop");
    assert.equal(judge.known(contest).isRunning, false);
    assert.equal((await status()).judged, 1);
    await world.until("its row is gone", async () => (await judgeRow()) === undefined);
    await judge.kill();
  });

  await t.test("the judge comes back, and gets Ctrl-C twice: it does not wait for its task", async () => {
    const { running } = await judge.start(["join", ...quiet]);
    await occupyJudge(50_000);
    running.process.kill("SIGINT");
    await world.until("it says why it is still running", async () =>
      /Ctrl-C again/.test(running.stdout() + running.stderr()),
    );
    await judge.kill("SIGINT");
    assert.deepEqual([outcomeOf(judge), (await running.ended).code], ["skipped", 0]);
  });
});
