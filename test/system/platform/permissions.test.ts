import assert from "node:assert/strict";
import { chmod, stat, writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { restrictToOwner } from "../../../system/platform/index.ts";
import { temporaryDirectory } from "../../support/directories.ts";

const NO_MODES = process.platform === "win32" && "Windows has no file modes";

for (const [platform, mode] of [
  ["linux", 0o600],
  ["win32", 0o666],
] as const) {
  test(`a file that is open to all: ${platform}: its mode is ${mode.toString(8)}`, { skip: NO_MODES }, async (t) => {
    const file = path.join(await temporaryDirectory(t), "key");
    await writeFile(file, "");
    await chmod(file, 0o666);
    await restrictToOwner(file, platform);
    assert.equal((await stat(file)).mode & 0o777, mode);
  });
}
