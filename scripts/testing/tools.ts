/** Installs development tools on first use. In the root package, they would slow down everyone's first `npm test`. */
import { copyFileSync } from "node:fs";
import path from "node:path";
import { installMissing, readLock } from "../../bin/launch/install/packages.cjs";
import { ROOT } from "./costs.ts";

/** Installs the package in `scripts/FOLDER`, and returns where it is. `names` tells the user what is installed. */
export async function installTools(folder: string, names: string): Promise<string> {
  const installed = path.join(ROOT, ".tools", folder);
  const source = path.join(ROOT, "scripts", folder);
  await installMissing(installed, readLock(source), { what: names });
  copyFileSync(path.join(source, "package.json"), path.join(installed, "package.json"));
  return installed;
}

/** `file` begins with the name of its package. */
export async function toolPath(file: string): Promise<string> {
  return path.join(await installTools("test-tools", "Stryker and c8"), "node_modules", file);
}
