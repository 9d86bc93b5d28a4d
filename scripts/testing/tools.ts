/** Installs Stryker and c8 on first use. In the root package, they would slow down everyone's first `npm test`. */
import { copyFileSync, existsSync, mkdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { npm } from "../../bin/launch/runtime.cjs";
import { ROOT } from "./costs.ts";

const PACKAGE = path.join(ROOT, "scripts", "test-tools");
const INSTALLED = path.join(ROOT, ".tools", "test-tools");

/** `file` begins with the name of its package. */
export async function toolPath(file: string): Promise<string> {
  const lock = path.join(PACKAGE, "package-lock.json");
  // This copy is written last, so an interrupted installation is repeated.
  const installedLock = path.join(INSTALLED, "node_modules", ".installed-lock");
  if (!existsSync(installedLock) || !readFileSync(installedLock).equals(readFileSync(lock))) {
    console.log("Installing Stryker and c8 (only the first time).");
    mkdirSync(INSTALLED, { recursive: true });
    for (const name of ["package.json", "package-lock.json"])
      copyFileSync(path.join(PACKAGE, name), path.join(INSTALLED, name));
    await npm(["ci", "--ignore-scripts"], INSTALLED);
    copyFileSync(lock, installedLock);
  }
  return path.join(INSTALLED, "node_modules", file);
}
