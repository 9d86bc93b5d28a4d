import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { assertPinned } from "../../scripts/release/image-libraries.ts";
import { temporaryDirectory } from "../support/directories.ts";

test("the image refuses a library that has the pinned name but other contents", async (t) => {
  const file = path.join(await temporaryDirectory(t), "libc6_1_amd64.deb");
  const pins = `${hash("sha256", "pinned")}  libc6_1_amd64.deb\n`;
  writeFileSync(file, "pinned");
  assertPinned(file, pins);
  writeFileSync(file, "changed");
  assert.throws(() => assertPinned(file, pins), /libc6_1_amd64.deb does not have a pinned hash/);
});
