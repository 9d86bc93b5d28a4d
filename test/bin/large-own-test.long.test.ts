/** A contestant's test of the largest size, from the command through the node to the real sandbox. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { PACKAGE_FILE_BYTES_MAX } from "../../problems/packages/bounds.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { MAIN } from "../support/main.ts";
import { writeTree } from "../support/trees.ts";
import { Round } from "./tui/round.ts";

const SUM = "print(sum(map(int, input().split())))\n";

test("own tests: one as large as the jury's largest is judged", { timeout: 300_000 }, async (t) => {
  let round;
  t.after(() => round?.stop());
  const work = await temporaryDirectory(t);
  round = new Round(work, MAIN);
  await round.host("duration: 2h\nlanguages: [python3]\n");
  await round.join("Ada");
  await round.begin("Ada");
  await round.run("Ada", "problems", "--download", path.join(work, "own"));
  const folder = await writeTree(path.join(work, "own", "A"), { "main.py": SUM, "test/max.out": "420\n" });
  await writeFile(path.join(folder, "test", "max.in"), Buffer.alloc(PACKAGE_FILE_BYTES_MAX, "200 220\n"));
  assert.match(await round.run("Ada", "test", path.join(folder, "main.py")), /^test\/max +AC/m);
});
