/** What Windows forbids or cuts short. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { handOverLimitMs, isForbiddenName } from "../../../system/platform/index.ts";

test("closing a window: only Windows shortens the hand-over, to well under its five seconds", () => {
  assert.ok(handOverLimitMs("SIGHUP", "win32") < 2500);
  assert.deepEqual([handOverLimitMs("SIGINT", "win32"), handOverLimitMs("SIGHUP", "linux")], [undefined, undefined]);
});

test("file names: Windows forbids devices, streams, separators and final dots", () => {
  for (const name of ["a:b", "..\\a", "NUL.txt", "com1", "a.", "a ", "a?", "a\n"])
    assert.deepEqual([isForbiddenName(name, "win32"), isForbiddenName(name, "linux")], [true, false], name);
  for (const name of ["null.txt", ".a", "a b", "é"]) assert.equal(isForbiddenName(name, "win32"), false, name);
});
