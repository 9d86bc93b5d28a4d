/** Installs development tools on first use. In the root package, they would slow down everyone's first `npm test`. */
import { copyFileSync } from "node:fs";
import path from "node:path";
import { installMissing, readLock } from "../../bin/launch/install/packages.cjs";
import { ROOT } from "./costs.ts";

/** `file` begins with the name of its package. */
export async function toolPath(file: string): Promise<string> {
  const installed = path.join(ROOT, ".tools", "test-tools");
  const source = path.join(ROOT, "scripts", "test-tools");
  await installMissing(installed, readLock(source), { what: "Stryker and c8" });
  copyFileSync(path.join(source, "package.json"), path.join(installed, "package.json"));
  return path.join(installed, "node_modules", file);
}
