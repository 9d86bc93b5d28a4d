/** The public library's names, and what its own functions do with bad input. Its examples run in test/install. */
import assert from "node:assert/strict";
import { truncateSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import * as library from "../../src/library/index.ts";
import { releasedSample } from "../support/released.ts";

test("library: it exports exactly the public names", () => {
  const names = "ApiError PackageError SandboxError audit connectApi createWasmSandbox readPackage runStudy simulate";
  assert.deepEqual(Object.keys(library), names.split(" "));
});

test("library: an audit: another contest and a cut file are results, and wrong arguments are errors", async () => {
  using sample = releasedSample("23db08c");
  const file = path.join(sample.directory, "contest.dikast-archive");
  const { contest } = await library.audit(file);
  assert.equal((await library.audit(file, { contest })).ok, true);
  assert.equal((await library.audit(file, { contest: "0".repeat(64) })).ok, false);
  await assert.rejects(library.audit(file, { contest: "spring" }), /64 hex digits/);
  await assert.rejects(library.audit(`${file}.absent`), { code: "ENOENT" });
  truncateSync(file, 5_000);
  assert.equal((await library.audit(file)).ok, false);
  assert.throws(() => library.simulate("1"), /whole number/);
});
