/**
 * Where a user's background evaluators can be found: one small JSON file each, in a folder that only this user can
 * open. The folder is on the local disk, because a home directory may be shared by the machines of a computer room.
 */
import { lstatSync, mkdirSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { usageError } from "../support/output.ts";
import { expectSystemError } from "../../system/errors/index.ts";

export interface EvaluatorRecord {
  readonly pid: number;
  /** Random, so that whatever answers on it is the process `pid`, and no one else can take the name first. */
  readonly socket: string;
  readonly version: string;
  /** The checkout or package that it runs. */
  readonly installation: string;
  readonly startedAt: number;
}

const KEEP_WARM_MINUTES = 30;
const KEEP_WARM_MINUTES_MAX = 24 * 60;

/** How long an unused evaluator stays alive. 0 means that background evaluators are turned off. */
export function keepWarmMs(text = process.env["DIKAST_KEEP_WARM"] ?? ""): number {
  const minutes = text === "" ? KEEP_WARM_MINUTES : text.toLowerCase() === "off" ? 0 : Number(text);
  if (minutes >= 0 && minutes <= KEEP_WARM_MINUTES_MAX) return minutes * 60_000;
  const message = `DIKAST_KEEP_WARM must be off or a number of minutes up to ${KEEP_WARM_MINUTES_MAX}, not "${text}"`;
  throw usageError(message);
}

/** Creates the folder if necessary. Undefined if that fails, or if another user could get into it. */
export function registryDirectory(): string | undefined {
  // Windows has no uid, and its temporary folder is private already.
  const uid = process.getuid?.();
  const directory = path.join(process.env["XDG_RUNTIME_DIR"] || tmpdir(), `dikast-evaluators-${uid ?? "user"}`);
  try {
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    const found = lstatSync(directory);
    const isPrivate = uid === undefined || (found.uid === uid && (found.mode & 0o077) === 0);
    return found.isDirectory() && isPrivate ? directory : undefined;
  } catch (error) {
    expectSystemError(error);
    return undefined;
  }
}

/** The record of the evaluator for these settings. FNV-1a is enough for the name, and needs no crypto module. */
export function recordFile(directory: string, settings: readonly string[]): string {
  let hash = 0xcbf29ce484222325n;
  for (const byte of Buffer.from(settings.join("\0")))
    hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  return path.join(directory, `${hash.toString(16)}.json`);
}

export function recordFiles(directory: string): readonly string[] {
  return readdirSync(directory)
    .filter((name) => name.endsWith(".json"))
    .map((name) => path.join(directory, name));
}

export function readRecord(file: string): EvaluatorRecord | undefined {
  try {
    const record = JSON.parse(readFileSync(file, "utf8")) as EvaluatorRecord;
    return typeof record.socket === "string" && record.pid > 0 ? record : undefined;
  } catch (error) {
    expectSystemError(error, "SyntaxError", "TypeError");
    return undefined;
  }
}

/** Removes the record, unless another evaluator has replaced it meanwhile. */
export function removeRecord(file: string, record: EvaluatorRecord | undefined): void {
  if (readRecord(file)?.socket === record?.socket) rmSync(file, { force: true });
  if (record !== undefined) rmSync(record.socket, { force: true });
}
