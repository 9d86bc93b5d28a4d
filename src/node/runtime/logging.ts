/**
 * Structured logs: JSON lines in the data directory (pino). One older file is kept, so that a node never fills a disk.
 */
import { mkdirSync, statSync } from "node:fs";
import path from "node:path";
import { type Logger, pino } from "pino";
import { LOG_FILE, type LogLevel } from "../config/index.ts";
import { LogFile } from "./log-file.ts";
import { attempt, replaceFileSync } from "../../files/index.ts";

export { LOG_FILE, type Logger };

/** The log of earlier runs is moved aside beyond this size. */
const LOG_BYTES_MAX = 32 * 1024 * 1024;

export interface Log {
  readonly logger: Logger;
  /** Writes the buffered lines. Safe to call from any exit handler. */
  flush(): void;
}

export function openLog(dataDirectory: string, level: LogLevel, bindings: Readonly<Record<string, string>>): Log {
  const file = path.join(dataDirectory, LOG_FILE);
  mkdirSync(path.dirname(file), { recursive: true });
  const size = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
  if (size > LOG_BYTES_MAX)
    attempt(
      () => replaceFileSync(file, `${file}.1`),
      () => undefined,
    );
  const sink = new LogFile(file);
  const logger = pino(
    { level, base: { pid: process.pid, ...bindings }, timestamp: pino.stdTimeFunctions.isoTime },
    sink,
  );
  return { logger, flush: () => sink.flushSync() };
}
