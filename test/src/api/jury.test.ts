/** The jury's view of submissions in a world, through the table, REST and the command line. */
import assert from "node:assert/strict";
import path from "node:path";
import { after, before, describe, test } from "node:test";
import { FakeSandbox } from "../../../sandbox/index.ts";
import { NodeService } from "../../../src/api/service/index.ts";
import { NodeBackend, serveTools, TokenBook } from "../../../src/servers/integrations/index.ts";
import { newToken } from "../../../src/servers/integrations/tokens/index.ts";
import { type ApiServer, serveApi } from "../../../src/servers/socket/index.ts";
import { get, onFailure } from "../servers/integrations/rig.ts";
import { start } from "../../support/command.ts";
import { dikast } from "../../support/in-process.ts";
import { eventually } from "../../support/eventually.ts";
import { type TemporaryFolder, writeFolder } from "../../support/folders.ts";
import { LiveNetwork } from "../../support/live-network.ts";
import { openWorld } from "../../support/world/index.ts";

describe("jury", () => {
  let folder: TemporaryFolder;
  let network: LiveNetwork;
  let socket: ApiServer;
  let sage: NodeService;
  const ids: string[] = [];
  const run = async (...args: string[]) => await dikast(["jury", ...args, "--data-dir", folder.directory]);
  const serviceOf = (name: string) => new NodeService({ node: network.node(name), dataDirectory: "", version: "1" });
  let world;

  before(async () => {
    world = await openWorld();
    folder = await writeFolder({
      "contest/sum/problem.yaml": "name: Sum\nlimits:\n  time_limit: 1\n",
      "contest/sum/problem_statement/problem.en.tex": "\\problemname{Sum}\nAdd.\n",
      "contest/sum/data/sample/1.in": "1 2\n",
      "contest/sum/data/sample/1.ans": "3\n",
      "contest/sum/data/secret/1.in": "20 22\n",
      "contest/sum/data/secret/1.ans": "42\n",
      "contest/sum/data/secret/2.in": "2 2\n",
      "contest/sum/data/secret/2.ans": "4\n",
    });
    const { directory } = folder;
    const contest = path.join(directory, "contest");
    network = await LiveNetwork.start({
      directory,
      contest,
      participants: 3,
      clusterSize: 3,
      sandbox: new FakeSandbox(),
    });
    socket = await serveApi({ node: network.node("sage"), dataDirectory: directory, version: "1", onStop: () => {} });
    sage = socket.service;
    for (const [name, text] of [
      ["p1", "print 4"],
      ["p1", "print 3"],
      ["p2", "sum"],
    ] as const) {
      const source = Buffer.from(`# @FAKE@ ${text}\nprint(sum(map(int, input().split())) % 97)\n`).toString("base64");
      const { submission } = await serviceOf(name).ask("submit", {
        problem: "A",
        language: "python3",
        filename: "a.py",
        source,
      });
      ids.push(submission);
      await eventually("the sage has its verdict", async () => {
        const { submissions } = await sage.ask("jury-submissions", { id: submission });
        return submissions[0]?.verdict != null;
      });
      // The verdict usually reaches the sage before the source does.
      const [{ files }, { tests }] = await Promise.all([
        sage.ask("jury-submission", { submission }),
        sage.ask("jury-tests", { submission }),
      ]);
      assert.ok(files.length > 0 && tests.length > 0);
    }
  });

  after(async () => {
    await socket?.close();
    await network?.stopAll();
    await folder?.[Symbol.asyncDispose]();
    await world?.close();
  });

  test("the list: each filter selects its submissions, newest first", async () => {
    for (const [filter, expected] of [
      [{}, [2, 1, 0]],
      [{ team: "P1" }, [1, 0]],
      [{ verdict: "AC", problem: "A" }, [2]],
      [{ verdict: "pending" }, []],
      [{ language: "cpp" }, []],
      [{ offset: 1, limit: 1 }, [1]],
    ] as const) {
      const { submissions } = await sage.ask("jury-submissions", filter);
      assert.deepEqual(
        submissions.map(({ submission }) => ids.indexOf(submission)),
        expected,
        JSON.stringify(filter),
      );
    }
  });

  test("a contestant's node: every jury operation is refused", async () => {
    for (const name of [
      "jury-submissions",
      "jury-submission",
      "jury-tests",
      "jury-test",
      "jury-similar",
      "jury-team",
      "jury-problem",
      "team-times",
    ])
      await assert.rejects(serviceOf("p1").call(name, { submission: ids[0], test: "secret/1" }), {
        code: "DIKAST_NOT_AN_ORGANIZER",
      });
  });

  test("the command: it shows the failed test with its difference, and the changes since the last attempt", async () => {
    const [listed, shown, diff] = [
      await run("--verdict", "ac"),
      await run(ids[1]?.slice(0, 8) ?? ""),
      await run(ids[1] ?? "", "--diff"),
    ];
    assert.match(listed.stdout, /^[0-9a-f]{8} +[\d:]+ +p2 +A \(Sum\) +python3 +AC\n$/, listed.stderr);
    assert.match(
      shown.stdout,
      /sample\/1 +AC.*\nsecret\/1 +WA[^]*input of secret\/1\n20 22\n[^]*line 1\n- 42\n\+ 3\n/,
      shown.stderr,
    );
    assert.match(diff.stdout, /\n-# @FAKE@ print 4\n\+# @FAKE@ print 3\n/);
  });

  test("the command: it overrides a verdict, follows the change, and shows summaries and similar solutions", async (t) => {
    const following = start(["jury", "--watch", "--data-dir", folder.directory]);
    t.after(() => following.process.kill());
    await eventually("it lists what there is", () => following.stdout().includes("p2"));
    const id = ids[0]?.slice(0, 8) ?? "";
    assert.match((await run(id, "--override", "ac")).stderr, /needs --reason/);
    assert.equal((await run(id, "--override", "ac", "--reason", "close enough")).stdout, "the result is overridden\n");
    await eventually("it reports the change", () => following.stdout().endsWith("AC (overridden)\n"));
    assert.equal((await sage.ask("jury-submissions", { verdict: "AC" })).total, 2);
    assert.match(
      (await run("--team", "P1", "-p", "A", "--summary")).stdout,
      /A \(Sum\) +solved in minute 0, 1 attempt\n[^]*2 solved it and 2 tried, of 3\n[^]*AC 2, WA 1/,
    );
    assert.match((await run(id, "--similar")).stdout, new RegExp(`^100% +${id} p1 +\\w{8} p2\\n`));
  });

  test("REST: a token with the scope jury reads a test and starts a rejudging", async (t) => {
    const backend = new NodeBackend({ node: network.node("sage"), service: sage, version: "1" });
    const server = await serveTools({
      address: "127.0.0.1",
      port: 0,
      backend,
      tokens: new TokenBook(folder.directory),
      onFailure,
    });
    t.after(async () => await server.close());
    const token = await newToken(
      folder.directory,
      { name: "jury", scopes: ["jury", "submit"], expiresAt: null },
      Date.now(),
    );
    const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
    const read = async (rest: string) => (await get(server, `rest/jury/submissions${rest}`, headers)).body;
    assert.partialDeepStrictEqual(await read("?team=p1&limit=1"), {
      total: 2,
      submissions: [{ id: ids[1], team: "p1" }],
    });
    assert.partialDeepStrictEqual(await read(`/${ids[1]}`), { previous: ids[0], files: [{ filename: "a.py" }] });
    assert.partialDeepStrictEqual(await read(`/${ids[1]}/tests`), {
      verdict: "WA",
      tests: [{ test: "secret/1" }],
      skipped: ["secret/2"],
    });
    assert.partialDeepStrictEqual(await read(`/${ids[1]}/tests/secret%2F1`), {
      input: "20 22\n",
      output: "3\n",
      expected: "42\n",
    });
    assert.partialDeepStrictEqual(await read(`/${ids[1]}/tests/none`), { code: 404 });
    const ask = async (rest: string, body?: object) => {
      const method = body === undefined ? "GET" : "POST";
      return await (
        await fetch(`${server.url}rest/jury/${rest}`, { method, headers, body: JSON.stringify(body) })
      ).json();
    };
    await ask(`submissions/${ids[2]}/overrides`, { verdict: "TLE", reason: "hard-coded" });
    assert.partialDeepStrictEqual(await read(`/${ids[2]}`), {
      verdict: "TLE",
      override: { reason: "hard-coded", judged_verdict: "AC" },
    });
    assert.partialDeepStrictEqual(await ask(`submissions/${ids[2]}/overrides`, { points: 5, reason: "x" }), {
      code: 400,
    });
    assert.partialDeepStrictEqual(await ask("results"), { unheard: [], late_submissions: { total: 0 }, outages: [] });
    for (const unknown of ["outages/00000000/rejections", "clocks/00000000/corrections"])
      assert.partialDeepStrictEqual(await ask(unknown, {}), { code: 404 });
    await ask("teams/p2/extra-time", { seconds: 600 });
    assert.partialDeepStrictEqual(await ask("teams/p2"), { extra_time: 600, problems: [{ solved: false }] });
    assert.equal((await ask("teams")).length, 3);
    assert.partialDeepStrictEqual(await ask("problems/A"), { id: "sum", submissions: 3, tried: 2 });
    assert.partialDeepStrictEqual(await ask("problems/A/similar"), { compared: 2, pairs: [{ similarity: 1 }] });
    assert.partialDeepStrictEqual(await ask("problems/Z/similar"), { code: 404 });
    const noWindow = await fetch(`${server.url}rest/start`, { method: "POST", headers });
    assert.match(await noWindow.text(), /no individual windows/);
    const started = await fetch(`${server.url}rest/jury/submissions/${ids[1]}/rejudgings`, { method: "POST", headers });
    assert.equal(started.status, 201);
    assert.partialDeepStrictEqual((await sage.ask("rejudgings", {})).rejudgings, [
      { submissions: 1, selection: { submission: ids[1] } },
    ]);
  });
});
