import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { getPriority } from "node:os";
import { test } from "node:test";

const SCRIPT = `
import { readdirSync } from "node:fs";
import { getPriority } from "node:os";
import { lowerBackgroundPriority } from ${JSON.stringify(import.meta.resolve("../../../system/platform/index.ts"))};
lowerBackgroundPriority();
console.log(JSON.stringify([getPriority(), readdirSync("/proc/self/task").some((id) => getPriority(+id) >= 15)]));`;

const skip = process.platform !== "linux" && "only Linux sets a thread's priority this way";

test("V8's background threads give way; the main thread does not", { skip }, () => {
  const said = execFileSync(process.execPath, ["--input-type=module", "-e", SCRIPT], { encoding: "utf8" });
  assert.deepEqual(JSON.parse(said), [getPriority(), true]);
});
