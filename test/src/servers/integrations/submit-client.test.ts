/** Submitting through the Contest API of a real node, as the specification and DOMjudge's client do it. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { buffer } from "node:stream/consumers";
import { after, before, describe, test } from "node:test";
import { promisify } from "node:util";
import { FakeSandbox } from "../../../../sandbox/index.ts";
import { NodeService } from "../../../../src/api/service/index.ts";
import { hashIdOf } from "../../../../src/clics/index.ts";
import { zipFiles } from "../../../../problems/packages/archive/index.ts";
import { NodeBackend, serveTools, TokenBook, type ToolsServer } from "../../../../src/servers/integrations/index.ts";
import { newToken } from "../../../../src/servers/integrations/tokens/index.ts";
import { schemaChecker } from "../../../support/clics.ts";
import { eventually } from "../../../support/eventually.ts";
import { type TemporaryFolder, writeFolder } from "../../../support/folders.ts";
import { LiveNetwork } from "../../../support/live-network.ts";
import { basic, get, onFailure } from "./rig.ts";
import { openWorld } from "../../../support/world/index.ts";

const CLIENT = process.env["DOMJUDGE_SUBMIT"];
const skip = CLIENT === undefined && "set DOMJUDGE_SUBMIT to the path of submit/submit in a checkout of DOMjudge";
const PROGRAM = "# @FAKE@ sum\n";

async function zipped(): Promise<object> {
  const files = ["helper.py", "main.py"].map((name) => ({ path: name, bytes: Buffer.from(PROGRAM) }));
  const data = (await buffer(zipFiles(files))).toString("base64");
  return { problem_id: "sum", language_id: "python3", entry_point: "main.py", files: [{ data }] };
}

describe("contest api: submitting", () => {
  let folder: TemporaryFolder;
  let network: LiveNetwork;
  let server: ToolsServer;
  let service: NodeService;
  let token: string;
  let url: string;
  let world;

  before(async () => {
    // DOMjudge's client is a real process, which cannot reach a world.
    if (CLIENT === undefined) world = await openWorld();
    folder = await writeFolder({
      "contest/sum/problem.yaml": "name: Sum\nlimits:\n  time_limit: 1\n",
      "contest/sum/problem_statement/problem.en.tex": "\\problemname{Sum}\nAdd.\n",
      "contest/sum/data/secret/1.in": "1 2\n",
      "contest/sum/data/secret/1.ans": "3\n",
      "a.py": PROGRAM,
      "a.c": "// @FAKE@ sum\n",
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
    const node = network.node("p1");
    service = new NodeService({ node, dataDirectory: directory, version: "1" });
    const backend = new NodeBackend({ node, service, version: "1" });
    server = await serveTools({ address: "127.0.0.1", port: 0, backend, tokens: new TokenBook(directory), onFailure });
    token = await newToken(directory, { name: "submit", scopes: ["submit"], expiresAt: null }, Date.now());
    await eventually("the contest is running", () => node.status().phase === "running");
    url = `${server.url}api/contests/${hashIdOf(node.contest)}/submissions`;
  });

  after(async () => {
    await server?.close();
    await network?.stopAll();
    await folder?.[Symbol.asyncDispose]();
    await world?.close();
  });

  async function post(body: object, headers = basic(token)): Promise<Response> {
    if (body instanceof FormData) return await fetch(url, { method: "POST", headers, body });
    const json = { ...headers, "content-type": "application/json" };
    return await fetch(url, { method: "POST", headers: json, body: JSON.stringify(body) });
  }

  async function newest(): Promise<readonly string[]> {
    const [view] = (await service.ask("submissions", { countMax: 1 })).submissions;
    const { files } = await service.ask("source", { submission: view?.submission ?? "" });
    return [view?.language ?? "", ...files.map(({ filename }) => filename)];
  }

  test("JSON with a zip: the entry point is the main file, and Location names the submission", async () => {
    const response = await post(await zipped());
    const body = (await response.json()) as { readonly id: string };
    assert.equal(response.status, 201, JSON.stringify(body));
    assert.equal(schemaChecker("2023-06")("submission", body), undefined);
    const stored = await get(server, response.headers.get("location")?.slice(1) ?? "");
    assert.partialDeepStrictEqual(stored.body, { id: body.id, problem_id: "sum" });
    assert.deepEqual(await newest(), ["python3", "main.py", "helper.py"]);
  });

  test("a form as DOMjudge's client sends it: the address that the client prints shows the verdict", async () => {
    const form = new FormData();
    form.set("problem", "sum");
    form.set("language", "python3");
    form.append("code[]", new File([PROGRAM], "a.py"));
    const { id } = (await (await post(form)).json()) as { readonly id: string };
    const result = async (): Promise<string> => await (await fetch(`${server.url}team/submission/${id}`)).text();
    await eventually("it is judged", async () => (await result()).startsWith(`Submission ${id}: AC`));
  });

  test("invalid requests: each is refused, and nothing is submitted", async () => {
    const [good, submitted] = [await zipped(), (await service.ask("submissions", {})).submissions.length];
    const statuses = [
      await post(good, {}),
      await post(good, { ...basic(token), origin: "https://example.org" }),
      await post({ ...good, team_id: "other" }),
      await post({ ...good, time: "2026-01-01T00:00:00Z" }),
      await post({ ...good, problem_id: "none" }),
      await post({ ...good, files: [{ data: "bm90IGEgemlw" }] }),
      await post({ ...good, files: [] }),
    ].map(({ status }) => status);
    assert.deepEqual(statuses, [401, 403, 403, 400, 404, 400, 400]);
    assert.equal((await service.ask("submissions", {})).submissions.length, submitted);
  });

  test("DOMjudge's own client: it submits and prints", { skip }, async () => {
    const netrc = path.join(folder.directory, "netrc");
    await writeFile(netrc, `machine 127.0.0.1 login team password ${token}\n`, { mode: 0o600 });
    const env = { PATH: process.env["PATH"], NETRC: netrc };
    const run = async (...args: string[]): Promise<string> =>
      (
        await promisify(execFile)("python3", [CLIENT ?? "", "-y", "-u", server.url, ...args], {
          cwd: folder.directory,
          env,
        })
      ).stdout;
    assert.match(await run("a.py"), /Submission received: id = s\d+, time = \d\d:\d\d:\d\d/);
    assert.deepEqual(await newest(), ["python3", "a.py"]);
    await run("a.c");
    assert.deepEqual(await newest(), ["c", "a.c"]);
    assert.match(await run("--print", "a.py"), /successful print job/);
    const sage = new NodeService({ node: network.node("sage"), dataDirectory: folder.directory, version: "1" });
    await eventually(
      "the organizer has the request",
      async () => (await sage.ask("prints", {})).prints[0]?.title === "a.py",
    );
  });
});
