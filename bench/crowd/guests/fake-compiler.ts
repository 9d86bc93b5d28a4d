/** Loaded into a host with the fake sandbox, which has no compiler to offer. This one has the size of Python's. */
import { hash, randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";
import path from "node:path";
import process from "node:process";

// The host may run another checkout.
const { ProblemAccess } = (await import(
  path.join(process.argv[1] ?? "", "../../src/node/runtime/problem-access.ts")
)) as typeof import("../../../src/node/runtime/problem-access.ts");

const files = [7e6, 4e6].map((sizeBytes, index) => {
  const [name, bytes] = [`compiler-${index}.bin`, randomBytes(sizeBytes)];
  writeFileSync(name, bytes);
  return { name, sizeBytes, sha256: hash("sha256", bytes) };
});
const paths = new Map(files.map(({ name }) => [name, path.resolve(name)]));

Reflect.set(ProblemAccess.prototype, "toolchain", async () => ({ manifest: { language: "python3", files }, paths }));
