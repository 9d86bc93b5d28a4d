import process from "node:process";

// eslint-disable-next-line no-control-regex -- Windows forbids control characters
const FORBIDDEN_ON_WINDOWS = /[<>:"|?*\\\u0000-\u001F]|[. ]$|^(?:con|prn|aux|nul|com[0-9¹²³]|lpt[0-9¹²³])(?:\.|$)/i;

/**
 * Whether no file may have this name on that system, whatever the drive. Trying is not enough to find out: on Windows,
 * `a:b` is a hidden stream of the file `a`, `nul.txt` is a device, and most programs drop a final dot or space.
 */
export function isForbiddenName(name: string, platform: string = process.platform): boolean {
  return platform === "win32" && FORBIDDEN_ON_WINDOWS.test(name);
}
