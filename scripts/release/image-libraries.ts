/**
 * Debian's libraries in the container image. A release takes only the packages in `image-libraries.sha256`.
 * `node scripts/release/image-libraries.ts` pins Debian's current ones.
 */
import { hash } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { type DebianArchitecture, debianFiles, downloadPackages, unpackDebianPackages } from "./debian.ts";
import { cachedFolder } from "./tools.ts";

export const NODE_LIBRARIES: readonly string[] = [
  "base-files",
  "gcc-14-base",
  "libatomic1",
  "libc6",
  "libgcc-s1",
  "libstdc++6",
];
const PINS = path.join(import.meta.dirname, "image-libraries.sha256");

const pinOf = (file: string): string => `${hash("sha256", readFileSync(file))}  ${path.basename(file)}`;

/** @throws Error unless `pins` has a line with this file's hash and name. */
export function assertPinned(file: string, pins: string): void {
  if (pins.split(/\r?\n/).includes(pinOf(file))) return;
  const advice = "if Debian has updated it, run `node scripts/release/image-libraries.ts` and commit the change";
  throw new Error(`${path.basename(file)} does not have a pinned hash; ${advice}`);
}

/** Returns a folder with the libraries. */
export function imageLibraries(architecture: DebianArchitecture, isQuick: boolean): Promise<string> {
  // Debian's mirrors drop a package when they update it, and the tests' quick builds must keep working then.
  if (isQuick) return debianFiles(architecture, NODE_LIBRARIES);
  const pins = readFileSync(PINS, "utf8");
  return cachedFolder(`image-libraries-${architecture}-${hash("sha256", pins).slice(0, 8)}`, (root) =>
    unpackDebianPackages(root, architecture, NODE_LIBRARIES, (file) => assertPinned(file, pins)),
  );
}

if (import.meta.main) {
  const work = mkdtempSync(path.join(tmpdir(), "dikast-pins-"));
  process.once("exit", () => rmSync(work, { recursive: true }));
  const files: string[] = [];
  for (const architecture of ["amd64", "arm64"] as const)
    files.push(...(await downloadPackages(path.join(work, architecture), architecture, NODE_LIBRARIES)));
  writeFileSync(PINS, `${files.map(pinOf).join("\n")}\n`);
}
