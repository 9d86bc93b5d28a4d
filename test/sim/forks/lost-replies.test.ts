import assert from "node:assert/strict";
import { test } from "node:test";
import { hashOfText } from "../../../protocol/model/index.ts";
import { begin } from "./script.ts";

const PROGRAM = { problem: "p0", language: "cpp", filename: "a.cpp", source: new TextEncoder().encode("// AC 50 0") };

test("lost replies: another program submits, and the node crashes: the repeated request counts once", () => {
  const s = begin({ participants: 3 });
  const submit = () => s.command(1, { type: "submit", ...PROGRAM, fingerprint: hashOfText("the page's request") });
  const lost = submit();
  s.submit(1, "WA");
  s.until(40);
  s.world.crash(1);
  s.world.start(1);
  s.until(50);

  const repeated = submit();
  s.until(70);
  assert.deepEqual(repeated, lost);
  assert.equal(s.ledger(0).submissions.size, 2);
});
