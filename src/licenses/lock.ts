/** Reads a checkout's package-lock.json. */
import { readFileSync } from "node:fs";
import path from "node:path";

interface LockEntry {
  readonly version?: string;
  readonly integrity?: string;
  readonly license?: string;
  readonly devDependencies?: Readonly<Record<string, string>>;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
  readonly os?: readonly string[];
}

type Lock = Readonly<Record<string, LockEntry>>;

/** The lock file's key for `name` as the package at `from` resolves it. */
function resolve(lock: Lock, from: string, name: string): string {
  for (let folder = from; ; folder = folder.slice(0, Math.max(0, folder.lastIndexOf("/node_modules/")))) {
    const key = path.posix.join(folder, "node_modules", name);
    if (key in lock || folder === "") return key;
  }
}

/** The package and everything that it requires. Optional dependencies are left out. */
function closureOf(lock: Lock, key: string, found = new Set<string>()): Set<string> {
  if (found.has(key)) return found;
  found.add(key);
  for (const name of Object.keys(lock[key]?.dependencies ?? {})) closureOf(lock, resolve(lock, key, name), found);
  return found;
}

/** True if npm has to choose a binary package for the user's system. */
export function needsPlatformPackage(lock: Lock, key: string): boolean {
  return Object.keys(lock[key]?.optionalDependencies ?? {}).some((name) => lock[resolve(lock, key, name)]?.os);
}

export function readLock(root: string): Lock {
  return (JSON.parse(readFileSync(path.join(root, "package-lock.json"), "utf8")) as { packages: Lock }).packages;
}

/** The folders of these packages and of everything that they require, relative to `root`. */
export function dependencyFolders(root: string, names: readonly string[]): string[] {
  const lock = readLock(root);
  return [...new Set(names.flatMap((name) => [...closureOf(lock, resolve(lock, "", name))]))];
}
