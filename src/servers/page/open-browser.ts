/**
 * Opens the page in the user's browser. The browser gets a private file that redirects to the page, because every user
 * of the machine can see a command line, and it would show the token.
 */
import { spawn } from "node:child_process";
import { existsSync, readdirSync, rmSync, statSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { homedir } from "node:os";
import path from "node:path";
import process from "node:process";
import { pathToFileURL } from "node:url";
import { currentTime, setTimeout } from "../../../system/clock/index.ts";
import { expectSystemError } from "../../../system/errors/index.ts";

type Environment = Readonly<Record<string, string | undefined>>;

/** True in an interactive desktop session on this machine. */
export function mayOpenBrowser(
  environment: Environment = process.env,
  isTerminal: boolean = process.stdout.isTTY && process.stdin.isTTY,
  platform: string = process.platform,
): boolean {
  const isSet = (name: string): boolean => (environment[name] ?? "") !== "";
  if (!isTerminal || isSet("CI") || isSet("SSH_CONNECTION") || isSet("SSH_TTY")) return false;
  return platform === "win32" || platform === "darwin" || isSet("DISPLAY") || isSet("WAYLAND_DISPLAY");
}

/** Long enough for a browser that has to start. */
const FILE_MS = 30_000;

/** Resolves once the system has been asked. Returns false if it has no way to open a page. */
export async function openBrowser(address: string, directory: string): Promise<boolean> {
  const folder = readableFolder(directory);
  const file = path.join(folder, `dikast-page-${process.pid}.html`);
  const html = `<!doctype html><meta charset="utf-8"><title>dikast</title><meta http-equiv="refresh" content="0;url=${address}"><a href="${address}">dikast</a>\n`;
  await writeFile(file, html, { mode: 0o600, flush: true });
  setTimeout(() => rmSync(file, { force: true }), FILE_MS).unref();
  // A command that finds dikast running exits before the browser has read its file, so a later exit removes that.
  process.once("exit", () => removeOldFiles(folder));
  return await started(openCommand(file));
}

function removeOldFiles(folder: string): void {
  try {
    for (const name of readdirSync(folder).filter((each) => /^dikast-page-\d+\.html$/.test(each)))
      if (statSync(path.join(folder, name)).mtimeMs < currentTime() - FILE_MS) rmSync(path.join(folder, name));
  } catch (error) {
    // Another process has removed the file, or the whole folder.
    expectSystemError(error);
  }
}

/** Browsers installed as snaps cannot read hidden folders. */
function readableFolder(directory: string): string {
  const isHidden = directory.split(path.sep).some((part) => part.startsWith("."));
  const isSnap = ["firefox", "chromium"].some((name) => existsSync(`/snap/bin/${name}`));
  return isHidden && isSnap ? homedir() : directory;
}

/**
 * Windows gets the plain path, because its shell does not decode a URL's escapes as UTF-8. `rundll32 url.dll` would
 * lose the letters outside the system's code page. Explorer splits an argument at commas unless it is quoted.
 */
export function openCommand(file: string, platform: string = process.platform): readonly [string, ...string[]] {
  if (platform === "win32") return ["explorer.exe", `"${file}"`];
  return [platform === "darwin" ? "open" : "xdg-open", pathToFileURL(file).href];
}

async function started([command, ...args]: readonly [string, ...string[]]): Promise<boolean> {
  const { promise, resolve } = Promise.withResolvers<boolean>();
  const child = spawn(command, args, { stdio: "ignore", detached: true, windowsVerbatimArguments: true });
  child.on("error", () => resolve(false));
  child.on("spawn", () => resolve(true));
  child.unref();
  return await promise;
}
