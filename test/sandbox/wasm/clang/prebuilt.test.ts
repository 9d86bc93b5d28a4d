import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { hashOfFile } from "../../../../sandbox/wasm/host/node/compiler-files.ts";
import { prebuiltRuntime, prebuiltSites, prebuiltCalls } from "../../../../sandbox/wasm/clang/prebuilt.ts";
import { packRuntime } from "../../../../sandbox/wasm/clang/shipping.ts";
import { DiskCache } from "../../../../sandbox/wasm/interpreter/disk-cache.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { openInstallation } from "../../../../sandbox/wasm/clang/installation.ts";
import { countedVersion } from "../../../../sandbox/wasm/clang/llvm.ts";
import { prebuiltParts } from "../../../../sandbox/wasm/clang/toolchain.ts";
import { HEADER_FILE, RUNTIME_OBJECTS } from "../../../../sandbox/wasm/clang/sysroot.ts";

test("clang: shipped header and runtime: are those of this version (else run scripts/prebuild-runtime.ts)", async (t) => {
  const cache = new DiskCache(await temporaryDirectory(t));
  const installation = openInstallation(cache);
  const version = countedVersion(installation.llvmHash);
  assert.ok(prebuiltSites(version) && prebuiltCalls(version));
  assert.deepEqual([...prebuiltParts(installation, cache).keys()], [...RUNTIME_OBJECTS, HEADER_FILE]);
});

test("clang: shipped objects, another profile: none are used", () => {
  assert.equal(prebuiltRuntime("another").size, 0);
});

test("clang: packing: the same bytes for the same objects", () => {
  const objects = new Map([["a.o", Uint8Array.of(1, 2, 3)]]);
  assert.deepEqual(packRuntime("profile", objects), packRuntime("profile", objects));
});

const sha256 = (text: string): string => createHash("sha256").update(text).digest("hex");

test("clang: hash of a shipped file: remembered, and computed again for another content of the same length", async (t) => {
  const directory = await temporaryDirectory(t);
  const file = path.join(directory, "shipped");
  const cache = new DiskCache(path.join(directory, "cache"));
  writeFileSync(file, "one");
  assert.equal(hashOfFile(file, cache), sha256("one"));
  assert.equal(hashOfFile(file, cache), sha256("one"));
  writeFileSync(file, "two");
  assert.equal(hashOfFile(file, cache), sha256("two"));
});
