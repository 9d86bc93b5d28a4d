/** The REST API, and whether its OpenAPI file describes what the server does. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { Ajv2020 } from "ajv/dist/2020.js";
import type { SubmissionView } from "../../../../sessions/index.ts";
import { OPENAPI_FILE, ROUTES } from "../../../../src/servers/integrations/index.ts";
import { newToken, revokeToken } from "../../../../src/servers/integrations/tokens/index.ts";
import { openApiDocument } from "../../../../scripts/openapi.ts";
import { dikast } from "../../../support/in-process.ts";
import { eventful } from "../../../support/eventful-contest.ts";
import { eventually } from "../../../support/eventually.ts";
import { served } from "./rig.ts";
import { ID, NODE, TestService, VIEW } from "./test-service.ts";

interface Described {
  readonly security: readonly { readonly token: readonly string[] }[];
  readonly responses: Readonly<Record<string, { readonly content?: Readonly<Record<string, object>> }>>;
}

const DOCUMENT = JSON.parse(readFileSync(OPENAPI_FILE, "utf8")) as {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Described>>>>;
};
const SUBMISSION = { problem: "A", files: [{ filename: "sum.cpp", text: "int main() {}" }] };
const QUESTION = { text: "May it be zero?", problem: "A" };
/** By operation: what brings which answer, beyond what all have in common. */
const CASES: Readonly<Record<string, readonly (readonly [status: number, change: Partial<Sent>])[]>> = {
  "GET /status": [[200, {}]],
  "GET /problems": [[200, {}]],
  "GET /problems/{problem}": [
    [200, {}],
    [404, { fault: "DIKAST_UNKNOWN_PROBLEM" }],
    [409, { fault: "DIKAST_PROBLEM_SEALED" }],
  ],
  "GET /board": [
    [200, {}],
    [404, { hasBoard: false }],
  ],
  "GET /submissions": [
    [200, {}],
    [400, { query: "?limit=0" }],
  ],
  "POST /submissions": [
    [201, { body: SUBMISSION }],
    [400, { body: { problem: "A", files: [] } }],
    [400, { body: { problem: "A", files: [{ filename: "notes", text: "no program" }] } }],
    [400, { body: SUBMISSION, fault: "DIKAST_LANGUAGE_NOT_ALLOWED" }],
    [403, { body: SUBMISSION, fault: "DIKAST_DISQUALIFIED" }],
    [404, { body: SUBMISSION, fault: "DIKAST_UNKNOWN_PROBLEM" }],
    [409, { body: SUBMISSION, fault: "DIKAST_PAUSED" }],
    [413, { body: { ...SUBMISSION, more: "x".repeat(2 * 2 ** 20) } }],
    [415, { body: SUBMISSION, type: "text/plain" }],
    [429, { body: SUBMISSION, fault: "DIKAST_OUTBOX_FULL" }],
  ],
  "GET /submissions/{submission}": [
    [200, {}],
    [400, { fault: "DIKAST_API_MALFORMED" }],
    [404, { fault: "DIKAST_UNKNOWN_SUBMISSION" }],
  ],
  "GET /submissions/{submission}/events": [
    [200, {}],
    [400, { fault: "DIKAST_API_MALFORMED" }],
    [404, { fault: "DIKAST_UNKNOWN_SUBMISSION" }],
  ],
  "POST /start": [
    [201, { type: "" }],
    [400, { fault: "DIKAST_API_MALFORMED" }],
    [409, { fault: "DIKAST_NOT_JOINED" }],
  ],
  "GET /questions": [[200, {}]],
  "POST /questions": [
    [201, { body: QUESTION }],
    [400, { body: {} }],
    [404, { body: QUESTION, fault: "DIKAST_UNKNOWN_PROBLEM" }],
    [409, { body: QUESTION, fault: "DIKAST_NOT_JOINED" }],
    [413, { body: { ...QUESTION, more: "x".repeat(2 * 2 ** 20) } }],
    [415, { body: QUESTION, type: "text/plain" }],
    [429, { body: QUESTION, fault: "DIKAST_TOO_MANY" }],
  ],
};

interface Sent {
  readonly query: string;
  readonly body: object;
  readonly type: string;
  readonly fault: string;
  readonly hasBoard: boolean;
  readonly token: string | null;
}

test("rest: the OpenAPI file is what `node scripts/openapi.ts` generates", () => {
  assert.deepEqual(DOCUMENT, JSON.parse(JSON.stringify(openApiDocument())));
});

test("rest: the OpenAPI file and the server agree on every request, answer and fault", async (t) => {
  const maker = eventful("icpc");
  const service = new TestService(maker);
  service.view = { ...VIEW, phase: "settled", compileLog: "" };
  const { server, tokenFor } = await served(t, maker, "public", { service });
  const all = await tokenFor(["read", "submit"]);
  const none = await tokenFor(["contest"]);
  const ajv = new Ajv2020({ strict: false, formats: { "date-time": true, binary: true } });
  ajv.addSchema({ ...DOCUMENT, $id: "openapi" });
  const served_ = ROUTES.map(({ method, path, scope }) => `${method} ${path} ${scope}`);
  const described = Object.entries(DOCUMENT.paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, { security }]) => `${method.toUpperCase()} ${path} ${security[0]?.token[0]}`),
  );
  assert.deepEqual(served_.toSorted(), described.toSorted());
  // The jury's routes need a real node: test/src/api/jury.test.ts.
  for (const { method, path } of ROUTES.filter(({ scope }) => scope !== "jury")) {
    const operation = `${method} ${path}`;
    const seen = new Set<string>();
    const usual = CASES[operation]?.[0]?.[1] ?? {};
    const common: NonNullable<(typeof CASES)[string]> = [
      [401, { ...usual, token: null }],
      [403, { ...usual, token: none }],
      [429, { ...usual, fault: "DIKAST_API_BUSY" }],
    ];
    for (const [status, change] of [...(CASES[operation] ?? []), ...common]) {
      const { query = "", body, type = "application/json", fault, hasBoard = true, token = all } = change;
      Object.assign(service, { fault, hasBoard });
      const response = await fetch(`${server.url}rest${path.replace(/\{\w+\}/, ID)}${query}`, {
        method,
        headers: { ...(token === null ? {} : { authorization: `Bearer ${token}` }), "content-type": type },
        ...(body === undefined ? {} : { body: JSON.stringify(body) }),
      });
      const text = await response.text();
      assert.equal(response.status, status, `${operation} ${JSON.stringify(change).slice(0, 200)}: ${text}`);
      assert.equal(response.headers.has("retry-after"), status === 429);
      const content = DOCUMENT.paths[path]?.[method.toLowerCase()]?.responses[status]?.content ?? {};
      const [media = "application/json"] = Object.keys(content);
      assert.equal(response.headers.get("content-type"), media, `${operation} ${status}`);
      const owner = status < 400 ? ["paths", path, method.toLowerCase()] : ["components"];
      const pointer = [...owner, "responses", String(status), "content", media, "schema"];
      const place = pointer.map((part) => encodeURIComponent(part.replaceAll("/", "~1"))).join("/");
      const check = ajv.compile({ $ref: `openapi#/${place}` });
      assert.ok(check(JSON.parse(text)), `${operation} ${status}: ${ajv.errorsText(check.errors)}: ${text}`);
      seen.add(String(status));
    }
    const wanted = Object.keys(DOCUMENT.paths[path]?.[method.toLowerCase()]?.responses ?? {});
    assert.deepEqual([...seen].sort(), wanted.sort(), `${operation}: faults that are described and never come`);
  }
  const document = await fetch(`${server.url}rest/openapi.json`);
  assert.deepEqual(await document.json(), DOCUMENT);
  const refused = await fetch(`${server.url}rest/status`, { method: "DELETE" });
  assert.deepEqual([refused.status, refused.headers.get("allow")], [405, "GET"]);
});

test("rest: a form as curl sends it is submitted, and gets its position in the queue", async (t) => {
  const maker = eventful("icpc");
  const service = new TestService(maker);
  const { server, tokenFor } = await served(t, maker, "public", { service });
  const form = new FormData();
  form.set("problem", "A");
  form.append("file", new File(["int main() {}"], "sum.cpp"));
  form.append("file", new File(["#pragma once"], "graph.h"));
  const headers = { authorization: `Bearer ${await tokenFor(["submit"])}` };
  const response = await fetch(`${server.url}rest/submissions`, { method: "POST", headers, body: form });
  // Three verdicts are owed, and one submission is on its way.
  assert.deepEqual(await response.json(), { id: ID, place: 5 });
  assert.equal(response.headers.get("location"), `/rest/submissions/${ID}`);
  const { request } = service.asked.at(-1) ?? {};
  assert.deepEqual([request?.["language"], request?.["filename"]], ["cpp", "sum.cpp"]);
  const companions = [{ filename: "graph.h", source: Buffer.from("#pragma once").toString("base64") }];
  assert.deepEqual(request?.["companions"], companions);
});

test("rest: a submission's stream has each change and ends with the verdict", async (t) => {
  const maker = eventful("icpc");
  const service = new TestService(maker);
  const { server, backend, tokenFor } = await served(t, maker, "public", { service });
  const headers = { authorization: `Bearer ${await tokenFor(["read"])}` };
  const response = await fetch(`${server.url}rest/submissions/${ID}/events`, { headers });
  await eventually("somebody listens", () => backend.listeners === 2);
  const reader = response.body?.getReader();
  const next = async (): Promise<unknown> => {
    const { value } = (await reader?.read()) ?? {};
    return value === undefined ? undefined : JSON.parse(Buffer.from(value).toString("utf8"));
  };
  const short = async (): Promise<readonly unknown[]> => {
    const { state, completed, total, time, memory, verdict } = (await next()) as Record<string, unknown>;
    return [state, completed, total, time, memory, verdict];
  };
  assert.deepEqual(await short(), ["waiting", 0, null, null, null, null]);
  const change = async (view: Partial<SubmissionView>): Promise<void> => {
    service.view = { ...service.view, ...view };
    await backend.happen(() => undefined);
  };
  await change({ phase: "assigned", progress: { done: 3, total: 12 } });
  assert.deepEqual(await short(), ["judging", 3, 12, null, null, null]);
  const judged = { testsDone: 12, costMax: 4500, memoryBytesMax: 1024, compileLog: "" };
  await change({ phase: "settled", progress: null, verdict: "AC", ...judged });
  assert.deepEqual(await short(), ["judged", 12, 12, 1.5, 1024, "AC"]);
  assert.equal(await next(), undefined);
  assert.equal(backend.listeners, 1);
});

test("rest: the contest's pause between submissions is reported before anything is submitted", async (t) => {
  const maker = eventful("icpc");
  const service = new TestService(maker);
  const { server, tokenFor } = await served(t, maker, "public", { service });
  const { ledger } = maker.audit;
  (ledger.basis.manifest.rules as { submissionIntervalMs: number }).submissionIntervalMs = 60_000;
  ledger.limits.lastAt.set(NODE as never, (maker.at - 20_500) as never);
  const headers = { authorization: `Bearer ${await tokenFor(["submit"])}`, "content-type": "application/json" };
  const body = JSON.stringify(SUBMISSION);
  const response = await fetch(`${server.url}rest/submissions`, { method: "POST", headers, body });
  assert.deepEqual([response.status, response.headers.get("retry-after")], [429, "40"]);
  assert.equal(
    service.asked.some(({ name }) => name === "submit"),
    false,
  );
});

test("rest: a client over its rate limit gets Retry-After; others are served", async (t) => {
  const maker = eventful("icpc");
  const pace = { burst: 3, perSecond: 0.5 };
  const { server, tokenFor } = await served(t, maker, "public", { service: new TestService(maker), pace });
  const [eager, other] = [await tokenFor(["read"]), await tokenFor(["read", "submit"])];
  const ask = async (token: string): Promise<readonly [number, string | null]> => {
    const response = await fetch(`${server.url}rest/status`, { headers: { authorization: `Bearer ${token}` } });
    return [response.status, response.headers.get("retry-after")];
  };
  const answers = [await ask(eager), await ask(eager), await ask(eager), await ask(eager)];
  assert.deepEqual(
    answers.slice(0, 3),
    [1, 2, 3].map(() => [200, null]),
  );
  assert.deepEqual(answers[3], [429, "2"]);
  assert.deepEqual(await ask(other), [200, null]);
  // Guessing tokens is rate-limited too.
  for (let guess = 0; guess < 3; guess += 1) assert.equal((await ask(`guess${guess}`))[0], 401);
  assert.equal((await ask("guess"))[0], 429);
});

test("dikast token: a new token works at once, until it is revoked or expires", async (t) => {
  const { server, directory, tokenFor } = await served(t, eventful("icpc"), "public", {
    service: new TestService(eventful("icpc")),
  });
  const status = async (token: string): Promise<number> =>
    (await fetch(`${server.url}rest/status`, { headers: { authorization: `Bearer ${token}` } })).status;
  const made = await dikast(["token", "new", "my editor", "--scope", "read,submit", "--data-dir", directory]);
  const token = made.stdout.trim();
  assert.equal(await status(token), 200);
  const scopes = ["read"] as const;
  assert.equal(await status(await newToken(directory, { name: "short", scopes, expiresAt: 1 }, 0)), 401);
  await assert.rejects(
    newToken(directory, { name: "my editor", scopes, expiresAt: null }, 1),
    /"my editor" already exists/,
  );
  const kept = readFileSync(path.join(directory, "tokens.json"), "utf8");
  assert.ok(kept.includes("my editor") && !kept.includes(token));
  await assert.rejects(
    newToken(`${directory}/none`, { name: "lost", scopes, expiresAt: null }, 1),
    /start a node there/,
  );
  const other = await tokenFor(["read"]);
  assert.deepEqual(
    [await revokeToken(directory, "my editor"), await revokeToken(directory, "my editor")],
    [true, false],
  );
  assert.deepEqual([await status(token), await status(other)], [401, 200]);
});
