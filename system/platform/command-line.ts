/**
 * Commands that are printed for people to copy: the same line works in sh, cmd.exe and PowerShell wherever that is
 * possible.
 */

/** Characters that are not special in any of these shells. */
const PLAIN = /^[\w@%+=:,./~…-]+$/u;
const PLAIN_ON_WINDOWS = /^[\w@+=:./\\~…-]+$/u;

/** Quotes one argument if necessary. It uses double quotes, because single ones do not work in cmd.exe. */
export function quoted(argument: string, platform: NodeJS.Platform = process.platform): string {
  if (platform === "win32") return PLAIN_ON_WINDOWS.test(argument) ? argument : `"${argument.replaceAll('"', '\\"')}"`;
  return PLAIN.test(argument) ? argument : `"${argument.replaceAll(/["$\\`]/g, "\\$&")}"`;
}

export function commandLine(words: readonly string[], platform: NodeJS.Platform = process.platform): string {
  return words.map((word) => quoted(word, platform)).join(" ");
}
