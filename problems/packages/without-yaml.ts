/** Recognizes packages that have no problem.yaml, which DOMjudge does not need. */
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { exists, ifMissing } from "../../system/files/index.ts";
import { INI } from "./domjudge-ini.ts";

/** A package has no place for such a checker, but the import of a plain folder uses it. */
const LOOSE_CHECKER = /^(?:check(?:er)?|chk|interactor)\.(?:cpp|cc)$/i;

export async function isPackageWithoutYaml(folder: string): Promise<boolean> {
  return (await isIniPackage(folder)) || (await hasPackageFolders(folder));
}

/** DOMjudge's oldest packages have no `data` either, and are imported as plain tests. */
async function isIniPackage(folder: string): Promise<boolean> {
  return (await exists(join(folder, INI))) && (await exists(join(folder, "data")));
}

/** A class's folder may have `data/1.in` and `submissions/ann.py`, so what is inside must follow the format too. */
export async function hasPackageFolders(folder: string): Promise<boolean> {
  const submissions = await readdir(join(folder, "submissions"), { withFileTypes: true }).catch(ifMissing([]));
  if (!submissions.some((entry) => entry.isDirectory())) return false;
  if ((await readdir(folder)).some((name) => LOOSE_CHECKER.test(name))) return false;

  const hidden = await readdir(join(folder, "data", "secret"), { recursive: true }).catch(ifMissing([]));
  return hidden.some((name) => name.endsWith(".in"));
}
