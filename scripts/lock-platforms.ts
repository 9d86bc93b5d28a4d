/**
 * Run after every change of the dependencies (`node scripts/lock-platforms.ts`). npm leaves optional packages of other
 * platforms out of package-lock.json when the registry at hand does not serve them, and `npm ci` then refuses the lock.
 * This adds what is missing, and fails if the registry does not give its hash.
 */
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { tool } from "./release/tools.ts";

interface LockEntry {
  readonly version?: string;
  readonly integrity?: string;
  readonly dev?: boolean;
  readonly optional?: boolean;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

const OS_NAMES = ["aix", "android", "darwin", "freebsd", "linux", "netbsd", "openbsd", "openharmony", "sunos", "win32"];
const CPU_NAMES = ["arm64", "arm", "ia32", "loong64", "mips64el", "ppc64", "riscv64", "s390x", "x64", "wasm32"];

const file = path.resolve(import.meta.dirname, "..", "package-lock.json");
const lock = JSON.parse(readFileSync(file, "utf8")) as { packages: Record<string, LockEntry> };
let added = 0;
for (const [, entry] of Object.entries(lock.packages)) {
  for (const [name, version] of Object.entries(entry.optionalDependencies ?? {})) {
    const key = `node_modules/${name}`;
    if (lock.packages[key]?.integrity !== undefined || !/^\d+\.\d+\.\d+/.test(version)) continue;
    const words = (name.split("/")[1] ?? name).split(/[-_]/);
    const os = OS_NAMES.filter((word) => words.includes(word));
    const cpu = CPU_NAMES.filter((word) => words.includes(word));
    if (os.length === 0 && cpu.length === 0) throw new Error(`cannot tell the platform of ${name}; add it by hand`);
    const integrity = (await tool("npm", ["view", `${name}@${version}`, "dist.integrity"])).trim();
    if (!integrity.startsWith("sha512-")) throw new Error(`the registry has no hash for ${name}@${version}`);
    lock.packages[key] = {
      version,
      integrity,
      ...(cpu.length > 0 ? { cpu } : {}),
      ...(entry.dev === true ? { dev: true } : {}),
      optional: true,
      ...(os.length > 0 ? { os } : {}),
    };
    added += 1;
  }
}
const sorted = Object.fromEntries(Object.entries(lock.packages).sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0)));
writeFileSync(file, `${JSON.stringify({ ...lock, packages: sorted }, null, 2)}\n`);
console.log(`added ${added} packages of other platforms`);
