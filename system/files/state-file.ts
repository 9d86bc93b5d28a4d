/**
 * The small JSON files in which dikast keeps its own state. Each begins with a checksum and a version, and has a spare
 * copy that is read if the file is damaged or deleted. Files of 0.4.0 and earlier have neither, and are only validated.
 */
import { hash } from "node:crypto";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { ifError } from "../errors/index.ts";
import { writeAtomic } from "./atomic.ts";
import { attempt, ifMissing } from "./missing.ts";
import { replaceFileSync } from "./sync.ts";

export const SPARE = ".spare";
const VERSION = 1;
/** The same format. Releases up to 0.11.0 refuse it, which keeps them away from data that they would misread. */
export const FENCED_VERSION = 2;

/** The part of Standard Schema that is needed here. Valibot's schemas have it. */
interface Schema<In, Out> {
  readonly "~standard": {
    readonly validate: (value: unknown) => unknown;
    readonly types?: { readonly input: In; readonly output: Out } | undefined;
  };
}

type Frozen<T> = T extends string | number ? T : T extends object ? { readonly [Key in keyof T]: Frozen<T[Key]> } : T;

interface Options {
  /** The error to throw if no copy is intact. Without it such a file reads as absent, and the next start reports it. */
  readonly damaged?: (file: string) => Error;
  /** False for a file that dikast can create again. */
  readonly hasSpare?: boolean;
  /** True for a file that grants access. Deleting it takes the access away, whatever the spare copy says. */
  readonly grantsAccess?: boolean;
}

export interface StateFile<In, Out> {
  readonly name: string;
  read(directory: string): Out | undefined;
  write(directory: string, value: Frozen<In>): Promise<void>;
  writeSync(directory: string, value: Frozen<In>): void;
  remove(directory: string): void;
}

export function stateFile<In, Out>(name: string, schema: Schema<In, Out>, options: Options = {}): StateFile<In, Out> {
  const names = options.hasSpare === false ? [name] : [name, name + SPARE];
  const copiesIn = (directory: string): string[] => names.map((each) => path.join(directory, each));
  return {
    name,
    read: (directory) => {
      let isDamaged = false;
      for (const file of copiesIn(directory)) {
        const text = readStateText(file);
        if (text === undefined && options.grantsAccess === true) break;
        const result = schema["~standard"].validate(decodeState(text ?? "", file)) as { value: Out; issues?: unknown };
        if (result.issues === undefined) return result.value;
        isDamaged ||= text !== undefined && !file.endsWith(SPARE);
      }
      if (isDamaged && options.damaged !== undefined) throw options.damaged(path.join(directory, name));
      return undefined;
    },
    write: async (directory, value) => {
      const text = encodeState(value);
      for (const file of copiesIn(directory)) await writeAtomic(file, text, { mode: 0o600 });
    },
    writeSync: (directory, value) => {
      for (const file of copiesIn(directory)) {
        writeFileSync(`${file}.partial`, encodeState(value), { mode: 0o600, flush: true });
        replaceFileSync(`${file}.partial`, file);
      }
    },
    remove: (directory) => {
      for (const file of copiesIn(directory).reverse()) rmSync(file, { force: true });
    },
  };
}

/** A file on a bad sector reads as empty, and so as damaged. Node's errors of `read` do not name the file. */
export function readStateText(file: string): string | undefined {
  try {
    return readFileSync(file, "utf8");
  } catch (error) {
    const fault = error as NodeJS.ErrnoException;
    if (fault.path === undefined) fault.message += ` '${file}'`;
    return fault.code === "EIO" ? "" : ifMissing(undefined)(fault);
  }
}

/** An object's fields stay at the top level, where scripts and earlier releases look for them. */
export function encodeState(value: unknown, fileVersion: number = VERSION): string {
  const content = { fileVersion, ...(Array.isArray(value) ? { fileItems: value } : (value as object)) };
  return `${JSON.stringify({ fileChecksum: hash("sha256", JSON.stringify(content)), ...content })}\n`;
}

/** Undefined if the text is damaged. @throws if a newer release wrote it */
export function decodeState(text: string, file: string): unknown {
  const parse = (): unknown => JSON.parse(text.replace(/^\uFEFF/, ""));
  const parsed = attempt(parse, ifError(["SyntaxError"])) ?? undefined;
  const { fileChecksum, ...content } = (parsed ?? {}) as Record<string, unknown>;
  const { fileVersion, fileItems, ...fields } = content;
  if (fileChecksum === undefined && fileVersion === undefined) return parsed;
  if (fileChecksum !== hash("sha256", JSON.stringify(content))) return undefined;
  if (fileVersion === VERSION || fileVersion === FENCED_VERSION) return fileItems ?? fields;
  throw Object.assign(new Error(`${file} needs a newer version of dikast`), { code: "DIKAST_NEWER_FILE" });
}
