import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { test } from "node:test";
import { workerScript } from "../../../sandbox/browser/serving/worker-script.ts";
import { FRAME_SCRIPT, SANDBOX_SCRIPT_SOURCES } from "../../../protocol/model/sandbox-frame.ts";

test("browser sandbox: the policy allows the frame's script", () => {
  assert.ok(SANDBOX_SCRIPT_SOURCES.includes(`'sha256-${hash("sha256", FRAME_SCRIPT, "base64")}'`));
});

test("browser sandbox: the engines need nothing of Node", async () => {
  // Lezer reads its debugging switch only where there is a process.
  const guarded = /typeof process\S{1,16}&&process\.env&&\S{1,20}\(process\.env\.LOG\)/;
  const script = Buffer.from(await workerScript())
    .toString()
    .replace(guarded, "");
  assert.doesNotMatch(script, /\bprocess\.(?:env|versions|execArgv|platform)|\bsetImmediate\(|new SharedArrayBuffer/);
});
