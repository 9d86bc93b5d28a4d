/** Multicast packets reach everybody on a network, so that the sage is on a host of the test's own. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import path from "node:path";
import process from "node:process";
import { test } from "node:test";
import { hostsMissing, TestHosts } from "../../../support/test-hosts.ts";

test("nearby: another program holds the port: it is reported once", {
  skip: hostsMissing() ?? false,
}, (t) => {
  const [program = "", ...through] = new TestHosts(t, ["sage"]).through("sage");
  const script = path.resolve(import.meta.dirname, "../../../support/tell-nearby.ts");
  const said = execFileSync(program, [...through, process.execPath, script], { encoding: "utf8" });
  assert.deepEqual(JSON.parse(said), { taken: 1, free: 0 });
});
