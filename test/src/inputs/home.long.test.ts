/** No request to the home page stops its process or spoils its data: contests, backups, classes and drafts. */
import assert from "node:assert/strict";
import { mkdir } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import * as v from "valibot";
import { planOf, resuming } from "../../../bin/commands/hosting/plans.ts";
import { homeOf } from "../../../bin/commands/web/home.ts";
import { otherTerminal } from "../../../bin/support/output.ts";
import { CONTEST_SETTINGS } from "../../../protocol/contest/settings/index.ts";
import { CLASS_OPERATIONS } from "../../../src/api/operations/classes.ts";
import { DRAFT_OPERATIONS } from "../../../src/api/operations/draft.ts";
import { FIRST_PAGE_OPERATIONS, HOME_OPERATIONS } from "../../../src/api/operations/home.ts";
import { absolutePath, nothing } from "../../../src/api/operations/schemas.ts";
import { Opener } from "../../../src/host/opener.ts";
import { loadSettings } from "../../../src/node/config/index.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { sized } from "../../support/forms.ts";
import { fc } from "../../support/properties.ts";
import { confineToLoopback } from "./loopback.ts";
import { contestIn, LOCAL, runOf } from "./running.ts";
import { arbitraryOf, describeInput, isRefusal, textsOfLength } from "./values.ts";

const REQUESTS = sized(5, 40);
/** These would download a language, or start other processes. */
const NOT_CONFINED = new Set(["add-language", "rehearse"]);
const SILENT = { isTerminal: false, write() {} };

const resume = async (contest, given) => await planOf(resuming(contest, given, { json: true }));

/** The home page of `dikast web`, without the process around it. */
async function openHome(root) {
  await mkdir(root, { recursive: true });
  const settings = await loadSettings({
    flags: { ...LOCAL, dataDirectory: root },
    environment: {},
    workingDirectory: root,
  });
  const runs = new Map();
  const failures = [];
  const host = {
    options: { root, settings, isKept: true, resume, onFailure: (error) => failures.push(error) },
    get runs() {
      return [...runs.values()];
    },
    runIn: (directory) => runs.get(directory),
    run(plan) {
      const run = runOf(plan, root);
      runs.set(run.directory, run);
      const forget = () => runs.get(run.directory) === run && runs.delete(run.directory);
      run.ended.then(forget, forget);
      return run;
    },
    end: (reason) => failures.push(reason),
    keep() {},
  };
  host.opener = new Opener(host);
  const home = homeOf(host, { json: true });
  return {
    failures,
    call: async (name, request = {}) => await otherTerminal.run(SILENT, async () => await home.call(name, request)),
    async [Symbol.asyncDispose]() {
      for (const run of host.runs) run.end("tested");
      await Promise.allSettled(host.runs.map(({ ended }) => ended));
      await home.close();
    },
  };
}

/** `known` has meaningful values by field. Every folder is inside `folder`, and no value names a host. */
function worldOf(folder, known) {
  const folders = ["contest", "contest/sum", "missing/a", "zoë #1, %", "a\0b", ...textsOfLength(300)];
  const inFolder = fc.constantFrom(...folders.map((name) => path.join(folder, name)));
  const lists = ["Name\nAda\nBob\n", `Name,Room\n${"語".repeat(60)},\u200b\n`];
  const byField = {
    bytes: lists.map((list) => Buffer.from(list).toString("base64")),
    source: [btoa("int a;")],
    submission: ["0".repeat(64)],
    ...known,
  };
  return {
    meaningful: (field) => byField[field] ?? [],
    confined: (field, schema) => {
      if (schema === absolutePath || (schema.type === "string" && ["folder", "directory"].includes(field)))
        return inFolder;
      if (["url", "announce"].includes(field)) return fc.constantFrom("", ",", "\n");
      return field === "port" ? fc.constantFrom(0, -1, 65_536) : undefined;
    },
  };
}

/** Returns what went wrong. `prepare` runs before each operation, because earlier ones may have removed its subject. */
async function sendAll(home, table, folder, prepare) {
  const faults = [];
  for (const [name, { request: schema = nothing }] of Object.entries(table)) {
    if (NOT_CONFINED.has(name)) continue;
    const count = schema === nothing ? 1 : name === "set-setting" ? 10 * REQUESTS : REQUESTS;
    const requests = fc
      .sample(arbitraryOf(schema, worldOf(folder, await prepare())), 8 * count)
      .map((request) => JSON.parse(JSON.stringify(request)))
      .filter((request) => v.is(schema, request));
    assert.notEqual(requests.length, 0, `no request for ${name} is valid`);

    for (const request of requests.slice(0, count))
      await home.call(name, request).catch((error) => {
        if (!isRefusal(error)) faults.push(`${name} ${describeInput(request)}: ${error.stack.slice(0, 700)}`);
      });
  }
  return [...faults, ...home.failures.map(String)];
}

async function placesOf(t) {
  await confineToLoopback(t);
  const folder = await temporaryDirectory(t);
  return { folder, root: path.join(folder, "data"), contest: await contestIn(folder) };
}

test("inputs: every operation on classes: it answers or refuses, and the classes open afterwards", async (t) => {
  const { folder, root } = await placesOf(t);
  {
    await using home = await openHome(root);
    let count = 0;
    const faults = await sendAll(home, CLASS_OPERATIONS, folder, async () => {
      const { id } = (await home.call("create-class", { name: `Class ${count++}`, kind: "class" })).class;
      const people = [];
      for (const name of ["Ann", "Bob"]) people.push((await home.call("add-person", { class: id, name })).person.id);
      return { class: [id], classes: [id], from: [id], to: [id], person: people, into: people };
    });
    assert.ok(faults.length === 0, faults.join("\n"));
  }

  await using home = await openHome(root);
  const { classes } = await home.call("classes");
  assert.notEqual(classes.length, 0);
  for (const { id } of classes) await home.call("class-people", { class: id });
});

test("inputs: every operation on a draft: it answers or refuses, and the drafts open afterwards", async (t) => {
  const { folder, root, contest } = await placesOf(t);
  {
    await using home = await openHome(root);
    const faults = await sendAll(home, DRAFT_OPERATIONS, folder, async () => {
      await contestIn(folder);
      await home.call("make", { folder: contest });
      const { upload } = await home.call("upload-begin", { files: 1, bytes: 10 });
      const files = ["data/sample/1.in", "data/sample/1.ans"];
      return {
        problem: ["sum"],
        upload: [upload],
        key: Object.keys(CONTEST_SETTINGS),
        path: files,
        name: ["sum", "a.png"],
        images: ["a.png"],
      };
    });
    assert.ok(faults.length === 0, faults.join("\n"));
  }

  await using home = await openHome(root);
  for (const draft of (await home.call("drafts")).drafts) await home.call("make", { folder: draft.folder });
});

test("inputs: every operation on contests and backups: it answers or refuses, and a contest opens afterwards", async (t) => {
  const { folder, root, contest: source } = await placesOf(t);
  async function contestOn(home) {
    const stored = async () => (await home.call("contests")).earlier[0]?.contest;
    if ((await stored()) === undefined) {
      await home.call("make", { folder: source });
      await home.call("open-registration", { port: 0, announce: "" });
    }
    return await stored();
  }

  {
    await using home = await openHome(root);
    const table = { ...FIRST_PAGE_OPERATIONS, ...HOME_OPERATIONS };
    const faults = await sendAll(home, table, folder, async () => ({ contest: [await contestOn(home)] }));
    assert.ok(faults.length === 0, faults.join("\n"));
  }

  await using home = await openHome(root);
  assert.equal((await home.call("continue", { contest: await contestOn(home) })).type, "joined");
});
