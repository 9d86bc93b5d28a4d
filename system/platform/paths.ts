/** Expands paths as a Unix shell would, because cmd.exe and PowerShell pass them on unchanged. */
import { existsSync, globSync } from "node:fs";
import { homedir } from "node:os";
import path from "node:path";

/** More matches than this are surely a mistake. */
const MATCHES_MAX = 10_000;

/** Expands `~` and `~/…`, with either slash on Windows. Settings files and variables need this on every system. */
export function expandHome(text: string, platform: NodeJS.Platform = process.platform, home = homedir()): string {
  if (text === "~") return home;
  const isBelow = text.startsWith("~/") || (platform === "win32" && text.startsWith("~\\"));
  return isBelow ? (platform === "win32" ? path.win32 : path.posix).join(home, text.slice(2)) : text;
}

/**
 * `my-contest/*` as a Unix shell gives it: sorted, without hidden files, and unchanged when nothing matches or a file
 * has that very name.
 */
export function expandPatterns(texts: readonly string[], workingDirectory = process.cwd()): readonly string[] {
  return texts.flatMap((text) => {
    if (!/[*?]/.test(text) || existsSync(path.resolve(workingDirectory, text))) return [text];
    const found = globSync(text, { cwd: workingDirectory, exclude: (name) => path.basename(name).startsWith(".") });
    return found.length === 0 || found.length > MATCHES_MAX ? [text] : found.sort();
  });
}
