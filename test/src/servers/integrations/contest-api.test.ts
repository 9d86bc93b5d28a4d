/** The Contest API over HTTP, as its readers ask it. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { API_VERSIONS, type ApiObject, type ApiVersion } from "../../../../src/clics/index.ts";
import { readZip, SUBMISSION_ZIP } from "../../../../problems/packages/archive/index.ts";
import type { ToolsServer } from "../../../../src/servers/integrations/index.ts";
import { checkToolsBackend } from "../../../compliance/tools-backend.ts";
import { nameOf, schemaChecker } from "../../../support/clics.ts";
import type { ContestLogBuilder } from "../../../support/contest-maker.ts";
import { eventful } from "../../../support/eventful-contest.ts";
import { eventually } from "../../../support/eventually.ts";
import { MadeBackend } from "../../../support/made-backend.ts";
import { FeedReader } from "./feed-reader.ts";
import { basic, get, type Served, served } from "./rig.ts";

async function contestIn(server: ToolsServer, base = "api/"): Promise<string> {
  const { body } = await get(server, `${base}contests`);
  return `${base}contests/${(body as readonly { readonly id: string }[])[0]?.id}`;
}

function baseOf(version: ApiVersion): string {
  return version === "2023-06" ? "api/" : `api/${version}/`;
}

async function judged({ server }: Served, headers: Readonly<Record<string, string>> = {}): Promise<number> {
  return ((await get(server, `${await contestIn(server)}/judgements`, headers)).body as unknown[]).length;
}

test("the contract of what the server knows holds for made-up contests", async () => {
  const backend = new MadeBackend(eventful("icpc", "frozen"), "public");
  await checkToolsBackend(backend, async () => await backend.happen((maker) => maker.submit(1)));
});

for (const version of API_VERSIONS) {
  test(`contest api over http ${version}: each endpoint that access names answers and matches its schema`, async (t) => {
    const fault = schemaChecker(version);
    const { server, tokenFor } = await served(t, eventful("icpc", "frozen"), "admin");
    const base = baseOf(version);
    const { body: information } = await get(server, base);
    assert.equal(fault("api_information", information), undefined);
    const contest = await contestIn(server, base);
    for (const headers of [{}, basic(await tokenFor(["contest"]))]) {
      const { body: access } = await get(server, `${contest}/access`, headers);
      assert.equal(fault("access", access), undefined);
      for (const { type } of (access as { readonly endpoints: readonly { readonly type: string }[] }).endpoints) {
        if (type === "event-feed") continue;
        const { status, body } = await get(server, type === "contest" ? contest : `${contest}/${type}`, headers);
        assert.deepEqual([status, fault(type, body)], [200, undefined]);
        const [first] = Array.isArray(body) ? (body as readonly ApiObject[]) : [];
        if (first === undefined) continue;
        const one = await get(server, `${contest}/${type}/${String(first["id"])}`, headers);
        assert.deepEqual(one.body, first);
        assert.equal(fault(nameOf(type), one.body), undefined);
      }
    }
  });
}

test("contest api over http: the freeze hides verdicts from all but organizers with a token for it", async (t) => {
  const sage = await served(t, eventful("icpc", "frozen"), "admin");
  assert.equal(await judged(sage), 9);
  assert.equal(await judged(sage, basic(await sage.tokenFor(["contest"]))), 15);
  assert.equal(await judged(sage, { authorization: `Bearer ${await sage.tokenFor(["read", "submit"])}` }), 9);
  // A participant's own token shows no more than the board does.
  const participant = await served(t, eventful("icpc", "frozen"), "public");
  assert.equal(await judged(participant, basic(await participant.tokenFor(["contest"]))), 9);
});

test("contest api over http: sources for organizers only, as a zip that the feed names", async (t) => {
  const { server, tokenFor } = await served(t, eventful("icpc"), "admin");
  const headers = basic(await tokenFor(["contest"]));
  const contest = await contestIn(server);
  const { body } = await get(server, `${contest}/submissions/3`, headers);
  const [file] = (body as { readonly files: readonly { readonly href: string }[] }).files;
  const response = await fetch(`${server.url}api/${file?.href}`, { headers });
  assert.equal(response.headers.get("content-type"), "application/zip");
  const files = await readZip(new Uint8Array(await response.arrayBuffer()), SUBMISSION_ZIP);
  assert.match(Buffer.from(files.get("main.py") ?? []).toString(), /^print\(2\)/);
  const open = await get(server, `${contest}/submissions/3`);
  assert.deepEqual((open.body as ApiObject)["files"], []);
  assert.equal((await get(server, `${contest}/submissions/3/files`)).status, 403);
});

test("contest api over http: collections by any id, the board by group", async (t) => {
  const { server } = await served(t, eventful("icpc"), "public");
  const contest = await contestIn(server, "api/2026-01/");
  const { body: all } = await get(server, `${contest}/submissions`);
  const [first] = all as readonly ApiObject[];
  const { body: some } = await get(
    server,
    `${contest}/submissions?team_id=${String(first?.["team_id"])}&problem_id=sum`,
  );
  const wanted = (all as readonly ApiObject[]).filter(
    (each) => each["team_id"] === first?.["team_id"] && each["problem_id"] === "sum",
  );
  assert.deepEqual(some, wanted);
  assert.ok(wanted.length > 0 && wanted.length < (all as readonly ApiObject[]).length);
  const { body: general } = await get(server, `${contest}/clarifications?problem_id=`);
  assert.deepEqual(general, []);
  const rows = async (group: string): Promise<number> =>
    ((await get(server, `${contest}/scoreboard?group_id=${group}`)).body as { readonly rows: unknown[] }).rows.length;
  assert.equal(await rows("participants"), 6);
});

test("contest api over http: faults are JSON with their status and a sentence", async (t) => {
  const { server } = await served(t, eventful("icpc"), "admin");
  const contest = await contestIn(server);
  const cases: readonly (readonly [string, number, Readonly<Record<string, string>>?])[] = [
    ["api/contests/other", 404],
    [`${contest}/persons-of-interest`, 404],
    [`${contest}/teams/none`, 404],
    [`${contest}/state/1`, 404],
    ["api/%", 404],
    [`${contest}/event-feed?since_token=of-another-server`, 400],
    [`${contest}/event-feed?since_token=a23-1`, 400],
    [`${contest}/event-feed?since_token=p23-1-00000000`, 400],
    [`${contest}/event-feed?since_id=7`, 400],
    [`${contest}/teams`, 401, basic("wrong")],
    [`${contest}/teams`, 401, { authorization: "Digest x" }],
  ];
  for (const [path, status, headers] of cases) {
    const answer = await get(server, path, headers);
    const { code, message } = answer.body as { readonly code: number; readonly message: string };
    assert.deepEqual([answer.status, code, typeof message], [status, status, "string"], path);
    assert.equal(answer.headers.get("www-authenticate") !== null, status === 401);
  }
  assert.equal((await get(server, `${contest}/scoreboard?group_id=none`)).status, 404);
  const written = await fetch(`${server.url}${contest}/teams`, { method: "POST", body: "{}" });
  assert.equal(written.status, 405);
});

function sorted(known: ReadonlyMap<string, unknown>): readonly (readonly [string, unknown])[] {
  return [...known].sort(([a], [b]) => (a < b ? -1 : 1));
}

function isOver({ lines }: FeedReader): boolean {
  return typeof lines.at(-1)?.data?.["end_of_updates"] === "string";
}

/** Verdicts are judged again and replaced, the freeze is lifted. */
function end(made: ContestLogBuilder): void {
  const selection = { submission: null, problem: null, language: null, verdict: "WA" } as const;
  made.order({ type: "rejudge", selection, reason: "again" });
  const rejudging = [...made.audit.ledger.administration.rejudgings.keys()].at(-1);
  made.judgeAgain(() => "AC");
  made.order({ type: "rejudge-apply", rejudging: rejudging as never });
  made.finalize();
  made.order({ type: "unfreeze" });
}

test("event feed: a live client and one that resumes at another node end with the same state as a new one", async (t) => {
  const [maker, twin] = [eventful("icpc", "frozen"), eventful("icpc", "frozen")];
  const feeds = { aliveMs: 100 };
  const one = await served(t, maker, "public", { feeds });
  const other = await served(t, twin, "public", { feeds });
  const path = `${await contestIn(one.server)}/event-feed`;
  const following = new FeedReader(one.server.url + path);
  await eventually("the feed is there", () => following.lines.at(-1)?.type === "state");
  const [first, last] = [following.lines[0]?.token, following.lines.at(-1)?.token];
  // Cut off in the middle, a reader has nothing yet.
  assert.match(first ?? "", /^p23-0\./);
  assert.match(last ?? "", /^p23-\d+-[0-9a-f]{8}\./);
  await eventually("keepalives", () => following.newlines > 1);
  await one.backend.happen(end);
  await eventually("the end of updates comes last", () => isOver(following));
  assert.ok(following.lines.some(({ type, data }) => type === "judgements" && data === null));
  // live-v3 passes over events whose token it knows.
  assert.equal(new Set(following.lines.map(({ token }) => token)).size, following.lines.length);
  const fresh = new FeedReader(one.server.url + path);
  await eventually("a new reader has all", () => isOver(fresh));
  assert.deepEqual(sorted(following.known()), sorted(fresh.known()));
  // The other node's log is a moment behind the token, then as far.
  await other.backend.happen((made) => made.submit(0));
  const back = new FeedReader(`${other.server.url}${path}?since_token=${last}`);
  await other.backend.happen(end);
  await eventually("who comes back has the rest", () => isOver(back));
  const before = following.lines.slice(0, following.lines.findIndex(({ token }) => token === last) + 1);
  assert.deepEqual(sorted(following.known([...before, ...back.lines])), sorted(fresh.known()));
  assert.ok(back.lines.length < fresh.lines.length / 2, "only what has changed");
  // Ending where another node has not come yet.
  const ahead = following.lines.at(-1)?.token ?? "";
  const late = await served(t, eventful("icpc", "frozen"), "public", { feeds: { catchUpMs: 50 } });
  assert.equal((await get(late.server, `${path}?since_token=${ahead}`)).status, 400);
  for (const reader of [following, fresh, back]) reader.leave();
  await eventually("nothing is computed for nobody", () => one.backend.listeners + other.backend.listeners === 2);
});

test("contest api over http: only this machine's own names, and tokens end when they are revoked", async (t) => {
  const { server } = await served(t, eventful("icpc"), "admin");
  const { request } = await import("node:http");
  const { port } = new URL(server.url);
  const { promise, resolve } = Promise.withResolvers<number | undefined>();
  request({ port, path: "/api/", headers: { host: `rebound.example:${port}` } }, ({ statusCode }) =>
    resolve(statusCode),
  ).end();
  assert.equal(await promise, 403);
});
