/** What holds for the contracts of all operations, and for the router that enforces them. */
import assert from "node:assert/strict";
import { globSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { runInNewContext } from "node:vm";
import { build } from "esbuild";
import * as v from "valibot";
import { implement, route } from "../../../src/api/operations/router.ts";
import { absolutePath } from "../../../src/api/operations/schemas.ts";
import { OPERATIONS } from "../../../src/api/operations/table.ts";

const FOLDER = path.resolve(import.meta.dirname, "../../../src/api/operations");
const FILES = globSync("*.ts", { cwd: FOLDER });

test("contracts: without Node's modules and globals: all of them load, and bring no handler", async () => {
  const contents = FILES.map((file, index) => `export * as file${index} from "./${file}";`).join("");
  const options = { bundle: true, write: false, metafile: true, platform: "browser", logLevel: "silent" };
  const { outputFiles, metafile } = await build({ ...options, stdin: { contents, resolveDir: FOLDER } });
  runInNewContext(outputFiles[0].text, { TextEncoder, TextDecoder });
  const handlers = Object.keys(metafile.inputs).filter((file) =>
    /src\/(api\/(handlers|live)|node|host|classroom\/(store|operations))\//.test(file),
  );
  assert.deepEqual(handlers, []);
});

test("contracts: the operations of the owner's page: no name has two contracts", async () => {
  const seen = new Map();
  // The guests' address and the process's socket have names of their own.
  for (const file of FILES.filter((each) => each !== "guests.ts" && each !== "process.ts")) {
    const exported = Object.entries(await import(pathToFileURL(path.join(FOLDER, file)).href));
    for (const [, table] of exported.filter(([name]) => name.endsWith("OPERATIONS")))
      for (const [name, contract] of Object.entries(table)) {
        assert.ok((seen.get(name) ?? contract) === contract, name);
        seen.set(name, contract);
      }
  }
  assert.ok(seen.has("submit") && seen.has("make"));
});

test("contracts: before a guest's window opens: only operations that hide the problems themselves are open", () => {
  const open = Object.entries(OPERATIONS).filter(
    ([, { allow, when }]) => allow.includes("guest") && when !== "window-open",
  );
  assert.equal(
    open
      .map(([name]) => name)
      .sort()
      .join(" "),
    "board board-filters board-part clarifications classroom disputable ghost-board life node peers practice practice-attempts practice-list practice-page practice-submit problems result-check result-notes rules season solutions-state standings status submissions test-detail upsolved usage venue",
  );
});

test("router: a request: its handler runs only if the caller may call it and the request is valid", async () => {
  const added = [];
  const routes = implement(
    { add: { request: v.object({ count: v.number() }), allow: ["organizer"] } },
    { add: ({ list }, { count }) => void list.push(count) },
  );
  const call = (roles, name, request) => route(routes, name, request, { roles, target: { list: added } });
  await assert.rejects(call(["owner"], "add", { count: 1 }), { code: "DIKAST_NOT_AN_ORGANIZER" });
  await assert.rejects(call(["guest"], "add", { count: 2 }), { message: 'there is no operation "add"' });
  await assert.rejects(call(["organizer"], "toString", {}), { message: 'there is no operation "toString"' });
  await assert.rejects(call(["organizer"], "add", { count: "3" }), { message: "`count` must be a number" });
  assert.deepEqual(await call(["organizer"], "add", { count: 4 }), { type: "done" });
  assert.deepEqual(added, [4]);
});

const withName = (length) => path.resolve("a".repeat(length), "b".repeat(length));

test("contracts: a path: a name in it has up to 255 characters", () => {
  assert.ok(v.is(absolutePath, withName(255)));
  assert.throws(() => v.parse(absolutePath, withName(256)), /a name of more than 255 characters/);
});
