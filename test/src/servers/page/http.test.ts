import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";

test("page: what serves it does not load Node's HTTP client, which takes 11 MB in every node", () => {
  const servers = ["page", "guests", "integrations"].map(
    (folder) => new URL(`../../../../src/servers/${folder}/index.ts`, import.meta.url).href,
  );
  const program = `
    for (const server of ${JSON.stringify(servers)}) await import(server);
    process.stdout.write(process.moduleLoadList.filter((name) => name.includes("undici/undici")).join());
  `;
  const run = spawnSync(process.execPath, ["--input-type=module", "--eval", program], { encoding: "utf8" });
  assert.deepEqual([run.status, run.stdout], [0, ""], run.stderr);
});
