/** `dikast export --feed` and `--contest-package`: from running nodes, and from the data of stopped ones. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { serveApi } from "../../../src/servers/socket/index.ts";
import { type ApiObject, endpointsOf, type FeedEvent, viewOf } from "../../../src/clics/index.ts";
import { readZip, SUBMISSION_ZIP } from "../../../problems/packages/archive/index.ts";
import { nameOf, schemaChecker } from "../../support/clics.ts";
import { dikast } from "../../support/in-process.ts";
import { eventful } from "../../support/eventful-contest.ts";
import { readingNode } from "../../support/memory-node.ts";
import { releasedSample } from "../../support/released.ts";

function judged(events: readonly FeedEvent[]): number {
  return events.filter(({ type }) => type === "judgements").length;
}

function eventsIn(text: string): readonly FeedEvent[] {
  return text
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line) as FeedEvent);
}

const [SAGE, PARTICIPANT] = ["made sage", "made 0"];

/** Returns the data directory of a node that has this log, and listens on its socket. */
async function serve(t, maker, reader): Promise<string> {
  const { node, dataDirectory } = await readingNode(t, maker, reader);
  const server = await serveApi({ node, dataDirectory, version: "1", onStop: () => undefined });
  t.after(async () => await server.close());
  return dataDirectory;
}

test("export --feed: a sage exports every verdict once the contest is finalized, and a participant only the public ones", async (t) => {
  const maker = eventful("icpc", "finalized");
  const exported = async (reader: string): Promise<readonly FeedEvent[]> => {
    const directory = await serve(t, maker, reader);
    const args = ["export", "--feed", "feed.ndjson", "--data-dir", directory, "--json"];
    const outcome = await dikast(args, { cwd: directory });
    assert.equal(outcome.exitCode, 0, outcome.stderr);
    const file = path.join(directory, "feed.ndjson");
    const text = await readFile(file, "utf8");
    const [told] = outcome.json;
    assert.deepEqual([told?.["bytes"], told?.["feed"]], [Buffer.byteLength(text), "2023-06"]);
    assert.deepEqual([told?.["frozen"], told?.["finalized"]], [reader !== SAGE, true]);
    return eventsIn(text);
  };
  const whole = await exported(SAGE);
  assert.equal(judged(whole), 15);
  assert.notEqual(whole.at(-1)?.data["end_of_updates"], null);
  // With an award in the feed the resolver would give no medals.
  assert.equal(
    whole.some(({ type }) => type === "awards"),
    false,
  );
  const open = await exported(PARTICIPANT);
  assert.equal(judged(open), 9);
  assert.equal(open.at(-1)?.data["end_of_updates"], null);
});

test("export --feed: from the data directory of a stopped node of a released version", async () => {
  using sample = releasedSample("85cd43f");
  const at = { cwd: sample.directory };
  const outcome = await dikast(["export", "--feed", "f", "--api-version", "2026-01", "--data-dir", "sage"], at);
  assert.equal(outcome.exitCode, 0, outcome.stderr);
  assert.match(outcome.stderr, /^these results are (not )?final, as of \d{4}-\d\d-\d\d [\d:]{8} UTC/m);
  const events = eventsIn(await readFile(path.join(sample.directory, "f"), "utf8"));
  assert.deepEqual(
    events.filter(({ type }) => type === "judgements").map(({ data }) => data["judgement_type_id"]),
    ["AC", "WA", "AC", "AC"],
  );
  const fault = schemaChecker("2026-01");
  for (const event of events) assert.equal(fault(nameOf(event.type), event.data), undefined);
});

test("export --contest-package: every endpoint, the feed, and a sage's sources in one new folder", async (t) => {
  const maker = eventful("icpc", "finalized");
  const packed = async (reader: string): Promise<string> => {
    const cwd = await serve(t, maker, reader);
    const args = ["export", "--contest-package", "spring", "--data-dir", cwd, "--json"];
    const { json, exitCode, stderr } = await dikast(args, { cwd });
    assert.equal(exitCode, 0, stderr);
    assert.deepEqual([json[0]?.["sources"], json[0]?.["frozen"]], reader === SAGE ? [15, false] : [0, true]);
    const again = await dikast(args, { cwd });
    assert.match(again.stderr, /spring is not empty/);
    return path.join(cwd, "spring");
  };
  const whole = await packed(SAGE);
  const read = async (name: string): Promise<unknown> => JSON.parse(await readFile(path.join(whole, name), "utf8"));
  const submissions = (await read("submissions.json")) as readonly ApiObject[];
  for (const { id, files } of submissions) {
    const [file] = files as readonly { readonly filename: string }[];
    const zip = await readFile(path.join(whole, "submissions", String(id), file?.filename ?? ""));
    assert.equal((await readZip(new Uint8Array(zip), SUBMISSION_ZIP)).size, 1);
  }
  assert.equal(eventsIn(await readFile(path.join(whole, "event-feed.ndjson"), "utf8")).at(-1)?.type, "state");
  const open = await packed(PARTICIPANT);
  assert.equal((JSON.parse(await readFile(path.join(open, "judgements.json"), "utf8")) as unknown[]).length, 9);
  const fault = schemaChecker("2023-06");
  assert.equal(fault("api_information", await read("api.json")), undefined);
  for (const endpoint of Object.keys(
    endpointsOf(viewOf({ ledger: maker.audit.ledger, at: maker.at, role: "admin", version: "2023-06" })),
  ))
    assert.equal(fault(endpoint, await read(`${endpoint}.json`)), undefined);
});
