import process from "node:process";

/**
 * How long a hand-over may take after this signal, if the system sets a limit. Windows ends a process five to ten
 * seconds after its window is closed, and the stores and the last backup need the rest of that time.
 */
export function handOverLimitMs(signal: string, platform: string = process.platform): number | undefined {
  return platform === "win32" && signal === "SIGHUP" ? 1_500 : undefined;
}
