/**
 * The folder that every download of one system contains:
 *
 *     dikast, or dikast.cmd    the command
 *     runtime/node             Node, unchanged, so that it keeps its makers' signature
 *     app/                     the built package, with the language packs in app/languages/
 *     licenses/
 */
import { chmodSync, cpSync, globSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { readLock, writeLicenses } from "../../src/licenses/index.ts";
import { copyDependencies } from "../bundle-dependencies.ts";
import type { DebianArchitecture } from "./debian.ts";
import { nodeFolder, type NodeSource } from "./node.ts";
import { npmPackage, ROOT, tool } from "./tools.ts";

export const FILES: string = path.join(import.meta.dirname, "files");

export interface System {
  readonly name: string;
  readonly platform: "win32" | "darwin" | "linux";
  readonly arch: "x64" | "arm64";
}

export const SYSTEMS = {
  windows: { name: "windows-x64", platform: "win32", arch: "x64" },
  macArm: { name: "macos-arm64", platform: "darwin", arch: "arm64" },
  macIntel: { name: "macos-x64", platform: "darwin", arch: "x64" },
  linuxIntel: { name: "linux-x64", platform: "linux", arch: "x64" },
  linuxArm: { name: "linux-arm64", platform: "linux", arch: "arm64" },
} as const satisfies Record<string, System>;

export function debianArchitecture({ arch }: System): DebianArchitecture {
  return arch === "x64" ? "amd64" : "arm64";
}

/** A package of the lock file that npm installs only on its own system. */
export function lockedPackage(name: string): Promise<string> {
  const entry = readLock(ROOT)[`node_modules/${name}`];
  if (entry?.integrity === undefined)
    throw new Error(`the lock file has no hash for ${name}; run scripts/lock-platforms.ts`);
  return npmPackage(`${name}@${entry.version}`, entry.integrity);
}

const script = (name: string, ...args: string[]): Promise<string> =>
  tool(process.execPath, [path.join(ROOT, "scripts", name), ...args]);

/** Builds the part that is the same on every system. */
export async function buildShared(work: string, isQuick: boolean, builtPackage?: string): Promise<string> {
  const shared = path.join(work, "shared");
  const app = path.join(shared, "app");
  if (builtPackage !== undefined) cpSync(builtPackage, app, { recursive: true });
  else await script("build.ts", "--out", app, "--no-packs", ...(isQuick ? ["--quick"] : []));
  await script("build-packs.ts", "java", "kotlin", "go", "--out", path.join(app, "languages"));
  const { dependencies, bundleDependencies } = JSON.parse(readFileSync(path.join(app, "package.json"), "utf8")) as {
    readonly dependencies: Readonly<Record<string, string>>;
    readonly bundleDependencies: readonly string[];
  };
  copyDependencies(
    ROOT,
    app,
    Object.keys(dependencies).filter((name) => !bundleDependencies.includes(name)),
  );
  // Only programmers need type declarations, and Windows unpacks small files slowly.
  for (const file of globSync("**/*.d.{ts,mts,cts}", { cwd: app })) rmSync(path.join(app, file));
  cpSync(path.join(ROOT, "LICENSE"), path.join(shared, "LICENSE.txt"));
  writeLicenses(path.join(shared, "licenses"), globSync(path.join(app, "languages", "*")), app);
  return shared;
}

export async function systemFolder(
  shared: string,
  system: System,
  folder: string,
  source: NodeSource,
): Promise<string> {
  const { platform, arch } = system;
  await tool("cp", ["--archive", "--link", shared, folder]);
  const node = platform === "win32" ? "node.exe" : "node";
  mkdirSync(path.join(folder, "runtime"));
  cpSync(path.join(await nodeFolder(`${platform}-${arch}`, source), "bin", node), path.join(folder, "runtime", node));
  chmodSync(path.join(folder, "runtime", node), 0o755);
  // Node for Windows comes without a licence file.
  const licensed = await nodeFolder(platform === "win32" ? "linux-x64" : `${platform}-${arch}`, source);
  cpSync(path.join(licensed, "LICENSE"), path.join(folder, "licenses", "node.txt"));

  const addOn = `@node-datachannel/${platform}-${arch}${{ win32: "-msvc", linux: "-gnu", darwin: "" }[platform]}`;
  cpSync(await lockedPackage(addOn), path.join(folder, "app", "node_modules", addOn), { recursive: true });
  for (const prebuilds of globSync(path.join(folder, "app", "node_modules", "*", "prebuilds")))
    for (const name of readdirSync(prebuilds))
      if (!name.startsWith(platform) || !name.includes(arch)) rmSync(path.join(prebuilds, name), { recursive: true });

  const add = (from: string, to: string = from, mode = 0o644): void => {
    const text = readFileSync(path.join(FILES, from), "utf8");
    writeFileSync(path.join(folder, to), platform === "win32" ? text.replaceAll("\n", "\r\n") : text, { mode });
  };
  add("README.txt");
  if (platform === "win32") {
    add("dikast.cmd");
    add("start.cmd", "Start dikast.cmd");
  } else {
    add("dikast.sh", "dikast", 0o755);
    add("start.sh", platform === "darwin" ? "Start dikast.command" : "start-dikast", 0o755);
  }
  if (platform === "linux") {
    add("dikast.desktop");
    cpSync(path.join(ROOT, "web", "icon.svg"), path.join(folder, "dikast.svg"));
  }
  await tool("chmod", ["-R", "u+w,go=u,go-w", folder]);
  return folder;
}
