/** Runs the programs that a release is built with. */
import { spawn } from "node:child_process";
import { hash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync } from "node:fs";
import path from "node:path";
import { cacheDirectory } from "../../bin/launch/runtime.cjs";

export const ROOT: string = path.resolve(import.meta.dirname, "..", "..");

export interface ToolOptions {
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string>>;
}

/** Returns the program's output. @throws Error with its error output if it fails or is not installed. */
export function tool(program: string, args: readonly string[], { cwd, env }: ToolOptions = {}): Promise<string> {
  const child = spawn(program, args, { cwd, env: { ...process.env, ...env }, stdio: ["ignore", "pipe", "pipe"] });
  let output = "";
  let errors = "";
  child.stdout.setEncoding("utf8").on("data", (text: string) => (output += text));
  child.stderr.setEncoding("utf8").on("data", (text: string) => (errors += text));
  return new Promise((resolve, reject) => {
    child.on("error", (error) => reject(new Error(`cannot run ${program}: ${error.message}`)));
    child.on("close", (code) => {
      if (code === 0) resolve(output);
      else reject(new Error(`${program} ${args.join(" ")} failed (${code}):\n${errors || output}`));
    });
  });
}

/** A folder in the user's cache that `fill` creates on first use. It gets its name only when it is complete. */
export async function cachedFolder(name: string, fill: (folder: string) => Promise<void>): Promise<string> {
  const folder = path.join(cacheDirectory(), "release", name);
  if (existsSync(folder)) return folder;
  const partial = `${folder}.${process.pid}.partial`;
  mkdirSync(partial, { recursive: true });
  try {
    await fill(partial);
    if (!existsSync(folder)) renameSync(partial, folder);
  } finally {
    rmSync(partial, { recursive: true, force: true });
  }
  return folder;
}

/** Downloads an npm package for any system, and returns its folder. @throws Error unless it has this hash. */
export function npmPackage(name: string, integrity: string): Promise<string> {
  return cachedFolder(`${name.replace("/", "+")}-${hash("sha256", integrity).slice(0, 8)}`, async (folder) => {
    const file = path.join(folder, (await tool("npm", ["pack", "--silent", name], { cwd: folder })).trim());
    if (`sha512-${hash("sha512", readFileSync(file), "base64")}` !== integrity)
      throw new Error(`${name} does not have its pinned hash`);
    await tool("tar", ["--extract", "--file", file, "--strip-components=1", "--no-same-owner"], { cwd: folder });
    rmSync(file);
  });
}
