import assert from "node:assert/strict";
import { test } from "node:test";
import { installedJdk } from "../../../sandbox/packs/recipes/jvm/jdk.ts";
import { readArchive, writeArchive } from "../../../sandbox/wasm/jvm/languages/class-archive.ts";
import { createResourceHost, Resources } from "../../../sandbox/wasm/jvm/languages/resources.ts";
import { writeFolder } from "../../support/folders.ts";

const FILES = new Map([
  ["a/B", Buffer.from("one")],
  ["a/C", Buffer.alloc(0)],
  ["a/é/D", Buffer.from("three")],
]);

test("class archive: written in any order: has the same bytes, and reads back", () => {
  const bytes = writeArchive(FILES);
  assert.deepEqual(writeArchive([...FILES].toReversed()), bytes);
  assert.deepEqual(readArchive(bytes), FILES);
});

test("class archive: cut inside an entry: is refused", () => {
  const bytes = writeArchive([["a/B", Buffer.from("one")]]);
  for (let length = 1; length < bytes.length; length++)
    assert.throws(() => readArchive(bytes.subarray(0, length)), { code: "DIKAST_SANDBOX_PACK" });
});

test("resources: a file, a folder and a missing name: contents, a listing and -1", () => {
  const { functions } = createResourceHost(new Resources(FILES));
  const read = (name) => {
    const memory = Buffer.alloc(64);
    const size = functions.resource(memory, 1, memory.write(name, 1), 32);
    return size < 0 ? size : memory.toString("utf8", 32, 32 + size);
  };
  assert.deepEqual(["a/B", "a/C", "a/", "b/", "a"].map(read), ["one", "", "B\nC", -1, -1]);
});

test("resources: a target outside the memory: nothing is written", () => {
  const memory = Buffer.from("a/B.");
  assert.equal(createResourceHost(new Resources(FILES)).functions.resource(memory, 0, 3, -2), 3);
  assert.equal(memory.toString(), "a/B.");
});

test("resources: a compiler that writes without end: the host stops keeping its results", () => {
  const host = createResourceHost();
  const memory = Buffer.alloc(2 ** 20);
  for (let i = 0; i < 100; i++) host.functions.result(memory, 0, memory.write(`${i}`), 0, memory.length);
  assert.equal(host.isOverfull, true);
  assert.ok(host.results.size <= 64);
});

test("building the Java pack: on other systems than x86-64 Linux: needs a JDK 21, and says so", async () => {
  await using current = await writeFolder({ release: 'IMPLEMENTOR="x"\r\nJAVA_VERSION="21.0.2"\r\n' });
  await using old = await writeFolder({ release: 'JAVA_VERSION="17.0.15"\n' });
  assert.equal(installedJdk("linux-x64", current.directory), undefined);
  assert.equal(installedJdk("darwin-arm64", current.directory), current.directory);
  for (const home of [undefined, "", old.directory, `${old.directory}/missing`])
    assert.throws(() => installedJdk("win32-x64", home), /on win32-x64 needs a JDK 21\. Set JAVA_HOME/);
});
