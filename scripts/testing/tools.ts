/** Installs development tools on first use. In the root package, they would slow down everyone's first `npm test`. */
import { copyFileSync, existsSync, mkdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { npm } from "../../bin/launch/runtime.cjs";
import { ROOT } from "./costs.ts";

/** Installs the package in `scripts/FOLDER`, and returns where it is. `names` tells the user what is installed. */
export async function installTools(folder: string, names: string): Promise<string> {
  const source = path.join(ROOT, "scripts", folder);
  const installed = path.join(ROOT, ".tools", folder);
  const lock = path.join(source, "package-lock.json");
  // This copy is written last, so an interrupted installation is repeated.
  const installedLock = path.join(installed, "node_modules", ".installed-lock");
  if (!existsSync(installedLock) || !readFileSync(installedLock).equals(readFileSync(lock))) {
    console.log(`Installing ${names} (only the first time).`);
    mkdirSync(installed, { recursive: true });
    for (const name of ["package.json", "package-lock.json"])
      copyFileSync(path.join(source, name), path.join(installed, name));
    await npm(["ci", "--ignore-scripts"], installed);
    copyFileSync(lock, installedLock);
  }
  return installed;
}

/** `file` begins with the name of its package. */
export async function toolPath(file: string): Promise<string> {
  return path.join(await installTools("test-tools", "Stryker and c8"), "node_modules", file);
}
