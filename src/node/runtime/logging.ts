/**
 * Structured logs: JSON lines in the data directory (pino). One older file is kept, so that a node never fills a disk.
 */
import { mkdirSync } from "node:fs";
import path from "node:path";
import { type Logger, pino } from "pino";
import { currentTime } from "../../../system/clock/index.ts";
import { LOG_FILE, type LogLevel } from "../config/index.ts";
import { LogFile } from "./log-file.ts";

export { LOG_FILE, type Logger };

export interface Log {
  readonly logger: Logger;
  /** Writes the buffered lines. Safe to call from any exit handler. */
  flush(): void;
  /** Also releases the file. */
  close(): void;
}

let stamped = { atMs: 0, text: "" };

/** A block causes hundreds of lines at once, and formatting the time costs as much as the rest of a line. */
function timestamp(): string {
  const atMs = currentTime();
  if (atMs !== stamped.atMs) stamped = { atMs, text: pino.stdTimeFunctions.isoTime() };
  return stamped.text;
}

export function openLog(dataDirectory: string, level: LogLevel, bindings: Readonly<Record<string, string>>): Log {
  const file = path.join(dataDirectory, LOG_FILE);
  mkdirSync(path.dirname(file), { recursive: true });
  const sink = new LogFile(file);
  const logger = pino({ level, base: { pid: process.pid, ...bindings }, timestamp }, sink);
  return { logger, flush: () => sink.flushSync(), close: () => sink.close() };
}
