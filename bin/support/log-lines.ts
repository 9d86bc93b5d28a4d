/** Formats lines of a node's log for people. */
import { noticeLine, plainNames } from "./notices.ts";
import { printable, styled } from "./output.ts";
import { jsonIn, unlessMalformed } from "../../protocol/model/decoding.ts";

/** As pino numbers them. */
const LEVELS = { trace: 10, debug: 20, info: 30, warn: 40, error: 50, fatal: 60 } as const;
export type LogLine = Readonly<Record<string, unknown>>;
export type Level = keyof typeof LEVELS;
export const LEVEL_NAMES = Object.keys(LEVELS) as Level[];

/** Undefined if the line is not a log entry, or was truncated by a full disk. */
export function readLogLine(text: string): LogLine | undefined {
  const line = jsonIn(text);
  return typeof line === "object" && line !== null ? (line as LogLine) : undefined;
}

export function isAtLeast({ level }: LogLine, wanted: Level): boolean {
  return Number(level) >= LEVELS[wanted];
}

export function levelOf({ level }: LogLine): Level {
  return LEVEL_NAMES.findLast((name) => LEVELS[name] <= Number(level)) ?? "trace";
}

const STYLES = { trace: "dim", debug: "dim", info: null, warn: "yellow", error: "red", fatal: "red" } as const;
/** Fields that are printed already, or are the same in every line. */
const COMMON: ReadonlySet<string> = new Set(["level", "time", "pid", "node", "msg", "type", "err"]);

/** `10:04:31 warn  message rejected  from=… code=…`. Known notices are printed as sentences. */
export function logLineText(line: LogLine): string {
  const level = levelOf(line);
  const time = new Date(String(line["time"]));
  const at = Number.isNaN(time.getTime()) ? "--:--:--" : time.toLocaleTimeString("en-GB");
  const style = STYLES[level];
  const shown = level === "info" ? "" : `${level} `;
  return `${styled("dim", at)} ${style === null ? shown : styled(style, shown)}${messageOf(line)}`;
}

function messageOf(line: LogLine): string {
  const { msg, type } = line;
  return (
    (type === msg ? inWords(line) : undefined) ??
    `${printable(typeof msg === "string" ? msg : "")}${errorOf(line)}${restOf(line)}`
  );
}

function inWords(line: LogLine): string | undefined {
  // Another version may have written it, with other fields.
  return unlessMalformed(() => noticeLine(line as unknown as Parameters<typeof noticeLine>[0], plainNames));
}

function errorOf({ err }: LogLine): string {
  if (typeof err !== "object" || err === null) return "";
  const { message, code } = err as { readonly message?: unknown; readonly code?: unknown };
  return `: ${printable(typeof message === "string" ? message : "")}${typeof code === "string" ? ` (${printable(code)})` : ""}`;
}

function restOf(line: LogLine): string {
  const rest = Object.entries(line).filter(([key]) => !COMMON.has(key));
  const parts = rest.map(([key, value]) => `${key}=${typeof value === "string" ? value : JSON.stringify(value)}`);
  return parts.length === 0 ? "" : styled("dim", `  ${printable(parts.join(" "))}`);
}
