/** A contest with a roster is peer-to-peer: whole machines, and only the command line. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { lineOf, start } from "../support/command.ts";
import { eventually } from "../support/eventually.ts";
import { run } from "../support/in-process.ts";
import { publicYaml } from "../support/public-settings.ts";
import { writeTree } from "../support/trees.ts";
import { openWorld } from "../support/world/index.ts";

const TEAMS = ["ada", "bo", "cy"];
const FILES = {
  "contest/contest.yaml": publicYaml("name: Club\nproblems: [sum]\nregistration: token\n"),
  "contest/roster.csv": `Name,Username,Password\n${TEAMS.map((name) => `Team ${name},${name},pear-${name}-7\n`).join("")}`,
  "contest/sum/problem.yaml": "name: Sum\nlimits:\n  time_limit: 1\n",
  "contest/sum/problem_statement/problem.en.tex": "\\problemname{Sum}\nAdd $a$ and $b$.\n",
  "contest/sum/data/sample/1.in": "1 2\n",
  "contest/sum/data/sample/1.ans": "3\n",
  "contest/sum/data/secret/1.in": "20 22\n",
  "contest/sum/data/secret/1.ans": "42\n",
  "a.py": "# @FAKE@ sum\n",
};

test("teams that sign in on their own nodes judge each other while the organizer's machine is off", async (t) => {
  const world = await openWorld(t);
  await writeTree(world.directory, FILES);
  const at = (name) => world.at(name);
  const nodes = new Map();
  const startNode = async (name, ...args) => {
    const flags = ["--json", "--no-open", "--web", "off"];
    nodes.set(name, start([...args, ...flags, "--data-dir", at(name)]));
    return await lineOf(nodes.get(name), "ready");
  };
  const command = async (name, args) => {
    const ran = await run(...args, "--data-dir", at(name));
    assert.equal(ran.code, 0, ran.stdout + ran.stderr);
    return ran;
  };
  const signIn = async (name, team = name) => {
    const login = start(["login", team, "--data-dir", at(name)]);
    login.process.stdin.end(`pear-${team}-7\n`);
    const { code, stdout, stderr } = await login.ended;
    assert.equal(code, 0, stdout + stderr);
    return stdout;
  };
  const statusOf = async (name) => (await command(name, ["status", "--json"])).lines[0];
  const awaitSeat = async (name, wanted) =>
    await eventually(`${name} is ${wanted}`, async () => (await statusOf(name)).node.teamSeat === wanted, 60_000);

  const { invite } = await startNode("sage", "sage", "--contest", at("contest"), "--guests", "127.0.0.1:0");
  await Promise.all([...TEAMS, "laptop"].map((name) => startNode(name, "join", invite, "--role", "observer")));
  // Two teams get their mandates in the roster, and the third in the log.
  for (const said of await Promise.all([signIn("ada"), signIn("bo")]))
    assert.match(said, /^signed in as Team \w+\nthis node will judge and vote for your team/);
  await command("sage", ["contest", "start"]);
  await Promise.all([awaitSeat("ada", "holder"), awaitSeat("bo", "holder")]);
  await Promise.all([signIn("cy"), signIn("laptop", "ada")]);
  await awaitSeat("laptop", "taken");
  await eventually(
    "the teams' nodes form the council and a cluster",
    async () => {
      const { peers } = (await command("sage", ["peers", "--json"])).lines[0];
      return peers.filter(({ onCouncil, cluster }) => onCouncil && cluster === 0).length === TEAMS.length;
    },
    60_000,
  );
  assert.match((await command("sage", ["status"])).stdout, /registered +3: Team ada, Team bo, Team cy\n/);
  assert.match((await command("bo", ["status"])).stdout, /registered +3: /);
  assert.match((await command("sage", ["registration", "list"])).stdout, /team's node.*\n3 registered\n/s);

  nodes.get("sage").process.kill("SIGKILL");
  await nodes.get("sage").ended;
  for (const name of ["ada", "laptop"]) await command(name, ["submit", at("a.py"), "--problem", "A", "--watch"]);
  const board = (await command("bo", ["board"])).stdout;
  assert.deepEqual(board.match(/Team \w+/g), ["Team ada", "Team bo", "Team cy"], board);
  assert.match(
    (await command("cy", ["status", "--verbose"])).stdout,
    /2 judged.*team +this node judges and votes for your team/s,
  );
});
