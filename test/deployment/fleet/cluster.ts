/** Runs a scenario of this folder inside scripts/with-cluster. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import path from "node:path";
import { ROOT } from "../../../scripts/release/tools.ts";

const UNAVAILABLE = 77;

export function runInCluster(t, engine, scenario, ...args) {
  if (process.platform !== "linux") return t.skip("needs a private cluster: this is not Linux");
  const command = [engine, process.execPath, path.join(import.meta.dirname, scenario), ...args];
  const options = { encoding: "utf8", timeout: 20 * 60_000 };
  const { status, stdout, stderr } = spawnSync(path.join(ROOT, "scripts/with-cluster"), command, options);
  if (status === UNAVAILABLE) return t.skip(stderr.trim().split("\n").at(-1));
  assert.equal(status, 0, stdout + stderr);
  if (stdout !== "") t.diagnostic(stdout);
}
