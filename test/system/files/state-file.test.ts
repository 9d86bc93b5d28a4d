import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";
import * as v from "valibot";
import { fileErrorProblems } from "../../../scripts/tidy/file-errors.ts";
import { decodeState, encodeState, stateFile } from "../../../system/files/index.ts";

const SCHEMA = v.object({ port: v.number(), name: v.string() });
const VALUE = { port: 4711, name: "Zoë" };

async function written(t, options) {
  const directory = mkdtempSync(path.join(tmpdir(), "dikast-state-"));
  t.after(() => rmSync(directory, { recursive: true }));
  const state = stateFile("a.json", SCHEMA, options);
  await state.write(directory, VALUE);
  return { directory, state, file: path.join(directory, "a.json") };
}

test("state files: any changed bit, any cut, or a deleted file: the same value is read", async (t) => {
  const { directory, state, file } = await written(t);
  const bytes = readFileSync(file);
  for (let bit = 0; bit < bytes.length * 8; bit += 1) {
    writeFileSync(file, bytes.with(bit >> 3, bytes[bit >> 3] ^ (1 << (bit % 8))));
    assert.deepEqual(state.read(directory), VALUE, `bit ${bit}`);
  }
  for (let length = 0; length < bytes.length; length += 1) {
    writeFileSync(file, bytes.subarray(0, length));
    assert.deepEqual(state.read(directory), VALUE, `${length} bytes`);
  }
  rmSync(file);
  assert.deepEqual(state.read(directory), VALUE);
  state.remove(directory);
  assert.deepEqual([state.read(directory), readdirSync(directory)], [undefined, []]);
});

test("state files: no intact copy, an unreadable file, or a newer version: an error", async (t) => {
  const { directory, state, file } = await written(t, { damaged: (name) => new Error(`${name} is damaged`) });
  for (const each of [file, `${file}.spare`]) writeFileSync(each, '{"port":"none"}');
  assert.throws(() => state.read(directory), /a\.json is damaged/);
  writeFileSync(file, JSON.stringify({ fileChecksum: hash("sha256", '{"fileVersion":3}'), fileVersion: 3 }));
  assert.throws(() => state.read(directory), { code: "DIKAST_NEWER_FILE" });
  rmSync(file);
  mkdirSync(file);
  assert.throws(() => state.read(directory), { code: "EISDIR", message: /a\.json/ });
});

test("state files: written by an earlier release: objects and lists are read", async (t) => {
  const { directory, state, file } = await written(t);
  writeFileSync(file, '{"port":1,"name":"old"}');
  assert.deepEqual(state.read(directory), { port: 1, name: "old" });
  const list = stateFile("a.json", v.array(v.string()));
  writeFileSync(file, '["a"]');
  list.writeSync(directory, [...list.read(directory), "b"]);
  assert.deepEqual(list.read(directory), ["a", "b"]);
});

test("state files: one that grants access is deleted: the spare copy does not bring it back", async (t) => {
  const { directory, state, file } = await written(t, { grantsAccess: true });
  rmSync(file);
  assert.equal(state.read(directory), undefined);
});

test("the check of file errors: finds handlers that ignore the error of a read, and no others", () => {
  for (const [code, count] of [
    ["await readFile(join(a, b))\n.then(parse)\n.catch(() => undefined);", 1],
    ["await readdir(a).catch((): string[] => []);", 1],
    ["await stat(a).then(() => true, () => false);", 1],
    ["try { readFileSync(a); } catch {}", 1],
    ["await readFile(a).catch(ifMissing(undefined)); await rm(a).catch(() => undefined);", 0],
    ["readFileSync(a); try { JSON.parse(b); } catch {}", 0],
  ] as const)
    assert.equal(fileErrorProblems("src/a.ts", `import {} from "node:fs";\n${code}`).length, count, code);
});

test("state files: the file was deleted, and only a damaged spare copy is left: it is absent", async (t) => {
  const { directory, state, file } = await written(t, { damaged: () => new Error("damaged") });
  rmSync(file);
  writeFileSync(`${file}.spare`, "junk");
  assert.equal(state.read(directory), undefined);
});

test("state files: the checksum and the version come first, and the text may begin with a byte order mark", () => {
  const content = '{"fileVersion":1,"fileItems":[1]}';
  const text = `{"fileChecksum":"${hash("sha256", content)}",${content.slice(1)}\n`;
  assert.deepEqual(
    [encodeState([1]), decodeState(`\uFEFF${text}`, "a"), decodeState("null", "a")],
    [text, [1], undefined],
  );
  assert.deepEqual(decodeState(encodeState({ name: "\uFEFF" }), "a"), { name: "\uFEFF" });
});

test("state files: one without a spare is a single file that only its owner reads, and without an error damage is absence", async (t) => {
  const { directory, state, file } = await written(t, { hasSpare: false });
  const modes = [statSync(file).mode];
  state.writeSync(directory, VALUE);
  modes.push(statSync(file).mode);
  if (process.platform !== "win32") assert.deepEqual(modes, [0o100600, 0o100600]);
  writeFileSync(file, "junk");
  assert.deepEqual([readdirSync(directory), state.read(directory)], [["a.json"], undefined]);
});
