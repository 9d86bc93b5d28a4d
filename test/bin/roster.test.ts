/** The roster's commands and REST routes, and a login from a contestant's own node. */
import assert from "node:assert/strict";
import { readFile, stat } from "node:fs/promises";
import { test } from "node:test";
import { lineOf, start } from "../support/command.ts";
import { eventually } from "../support/eventually.ts";
import { run } from "../support/in-process.ts";
import { connectApi } from "../../src/api/client/index.ts";
import { publicYaml } from "../support/public-settings.ts";
import { writeTree } from "../support/trees.ts";
import { openWorld } from "../support/world/index.ts";

const FILES = {
  "contest/contest.yaml": publicYaml("name: Club\nproblems: [sum]\nevaluators: organizers\n"),
  "contest/roster.csv": "Name,Class\nAda,9a\n",
  "contest/sum/problem.yaml": "name: Sum\nlimits:\n  time_limit: 1\n",
  "contest/sum/problem_statement/problem.en.tex": "\\problemname{Sum}\nAdd $a$ and $b$.\n",
  "contest/sum/data/sample/1.in": "1 2\n",
  "contest/sum/data/sample/1.ans": "3\n",
  "contest/sum/data/secret/1.in": "20 22\n",
  "contest/sum/data/secret/1.ans": "42\n",
  "teams.tsv": "File_Version\t2\n1\t1001\t3\t<Bit> Flippers\tNorthfield\tNU\tUSA\tINST-1\n",
  "accounts.tsv": "accounts\t1\nteam\t<Bit> Flippers\tteam001\tpear-lamp-7\n",
  "a.py": "# @FAKE@ sum\n",
};

test("dikast team, dikast login and /rest/jury/roster", async (t) => {
  const world = await openWorld(t);
  await writeTree(world.directory, FILES);
  const at = (name) => world.at(name);
  const nodes = [];
  const startNode = async (name, ...args) => {
    const flags = ["--json", "--no-open", "--web", "off"];
    nodes.push(start([...args, ...flags, "--data-dir", at(name)]));
    return await lineOf(nodes.at(-1), "ready");
  };
  const command = async (name, args) => await run(...args, "--data-dir", at(name));
  const login = async (password) => {
    const running = start(["login", "team001", "--data-dir", at("own")]);
    running.process.stdin.end(password);
    return await running.ended;
  };
  const sage = async (...args) => {
    const ran = await command("sage", args);
    assert.equal(ran.code, 0, ran.stderr);
    return ran;
  };
  const api = "127.0.0.1:8080";
  const { invite } = await startNode(
    "sage",
    "sage",
    "--contest",
    at("contest"),
    "--guests",
    "127.0.0.1:0",
    "--api",
    api,
  );
  const [{ token }] = (await sage("token", "new", "script", "--scope", "read", "jury", "--json")).lines;
  const rest = async (route, body) => {
    const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
    const response = await fetch(`http://${api}/rest${route}`, {
      headers,
      ...(body && { method: "POST", body: JSON.stringify(body) }),
    });
    return { status: response.status, body: await response.json() };
  };

  assert.match((await sage("team", "import", at("teams.tsv"), "--dry-run")).stdout, /would add 1 team and update 0/);
  await sage("team", "import", at("teams.tsv"), at("accounts.tsv"));
  await sage("team", "edit", "team001", "ada", "--category", "Open");
  assert.match((await sage("team", "add", "Coach", "--unofficial")).stdout, /^Coach: username coach, password \w{4}-/);
  const listed = (await sage("team")).stdout;
  assert.match(listed, /<Bit> Flippers +team001 +Open +Northfield +USA/);
  assert.doesNotMatch(listed, /pear/);
  assert.match((await sage("team", "cards", "--out", at("cards.html"))).stderr, /\d cards? ha\w+ no password/);
  assert.match(
    await readFile(at("cards.html"), "utf8"),
    /&lt;Bit&gt; Flippers.*http:\/\/127\.0\.0\.1:\d+<.*team001.*your own/,
  );
  assert.equal((await stat(at("cards.html"))).mode & 0o077, 0);

  const files = [{ name: "more.csv", bytes: btoa("Name;School\nBo;Southfield\n") }];
  assert.deepEqual((await rest("/jury/roster/preview", { files })).body.columns, ["person", "organization"]);
  assert.equal((await rest("/jury/roster/imports", { files })).body.added, 1);
  const teams = (await rest("/jury/roster")).body;
  const routeOf = (name) => `/jury/roster/teams/${teams.find((team) => team.name === name).id}`;
  assert.equal((await rest(routeOf("Bo"), { name: "\u0410da" })).status, 409);
  assert.deepEqual((await rest(routeOf("Bo"), { members: ["Bo Li"] })).body.members, ["Bo Li"]);
  assert.equal((await rest(`${routeOf("Bo")}/remove`, {})).status, 201);
  assert.equal((await rest(routeOf("Bo"), { category: "x" })).status, 404);

  await startNode("own", "join", invite, "--role", "observer");
  assert.match((await login("pear-lamp-7\n")).stdout, /signed in as <Bit> Flippers/);
  await sage("contest", "start");
  await eventually("the contest runs", async () => (await rest("/status")).body.phase === "running", 30_000);
  const submit = async () => await command("own", ["submit", at("a.py"), "--problem", "A", "--watch"]);
  const accepted = await submit();
  assert.equal(accepted.code, 0, accepted.stdout + accepted.stderr);

  const socket = await connectApi(at("own"));
  // The node's page follows these events.
  for await (const event of socket.stream({ type: "events" }))
    if (event.type === "hello" && routeOf("<Bit> Flippers").endsWith(event.node)) break;
  socket.close();

  const { password } = (await rest(`${routeOf("<Bit> Flippers")}/reset`, {})).body;
  assert.match((await submit()).stderr, /have reset this login/);
  assert.equal((await login(password)).code, 0);
  // The login survives a restart of the node.
  nodes.at(-1).process.kill("SIGINT");
  await nodes.at(-1).ended;
  await startNode("own", "join");
  assert.match((await command("own", ["submissions"])).stdout, /Accepted|AC/);
  const { rank, name, category, organization, solved } = (await rest("/board")).body.rows[0];
  assert.deepEqual([rank, name, category, organization, solved], [1, "<Bit> Flippers", "Open", "Northfield", 1]);
});

test("a contest without guest access says how to turn it on", async (t) => {
  const world = await openWorld(t);
  await writeTree(world.directory, FILES);
  const at = (name) => world.at(name);
  const flags = ["--no-open", "--web", "off"];
  const sage = start(["sage", "--contest", at("contest"), ...flags, "--data-dir", at("sage")]);
  await eventually("the sage is ready", () => sage.stdout().includes("dikast contest start"), 60_000);
  assert.match(sage.stdout(), /only have a browser, add --guests/);
  const cards = await start(["team", "cards", "--out", at("cards.html"), "--data-dir", at("sage")]).ended;
  assert.equal(cards.code, 1);
  assert.match(cards.stderr, /turn on guest access on its Invite page, or give --address/);
});
