/** Finds the LaTeX files that the problems of a contest share. */
import { readdir, readFile, stat } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { ifUnreadable } from "../../system/files/index.ts";
import { decodeText, plainText } from "../../protocol/model/text.ts";
import { STATEMENT_BYTES_MAX } from "./bounds.ts";

/** Only the booklet of statements counts, because that of solutions may give the same macros another meaning. */
const SHARED =
  /^(?:(?:preamble|header|macros|commands|defs|template|main|contest|booklet|problems|problemset|statements)(?:\.[a-z]{2})?\.(?:tex|cls)|[\w-]+\.sty)$/i;
const SUBFOLDER = /^(?:tex|latex|booklet|common)$/i;
/** A contest has a booklet and a few style files. */
const FILES_MAX = 20;

export interface SharedLatex {
  /** Relative to the folder that was searched. */
  readonly file: string;
  readonly text: string;
}

/** Links are not followed, because their targets may be private. */
export async function sharedLatexIn(folder: string, below = ""): Promise<SharedLatex[]> {
  const entries = await readdir(join(folder, below), { withFileTypes: true }).catch(ifUnreadable([]));
  const found: SharedLatex[] = [];
  for (const entry of entries.filter((each) => each.isFile() && SHARED.test(each.name)).slice(0, FILES_MAX)) {
    const file = below + entry.name;
    if ((await stat(join(folder, file))).size > STATEMENT_BYTES_MAX) continue;
    const decoded = decodeText(await readFile(join(folder, file)).catch(ifUnreadable(new Uint8Array())));
    if (decoded.type === "text") found.push({ file, text: plainText(decoded.text) });
  }
  for (const entry of below === "" ? entries : [])
    if (entry.isDirectory() && SUBFOLDER.test(entry.name))
      found.push(...(await sharedLatexIn(folder, `${entry.name}/`)));
  return found;
}

/** A statement of the problem in `directory`, with the macros that it needs. Without any, it is `bytes` itself. */
export async function withContestMacros(bytes: Uint8Array, type: string, directory: string): Promise<Uint8Array> {
  if (type !== "tex" && type !== "md") return bytes;
  const decoded = decodeText(bytes);
  if (decoded.type !== "text" || !decoded.text.includes("\\")) return bytes;
  const parent = dirname(directory);
  const shared = await sharedLatexIn(parent);
  if (basename(parent) === "problems") shared.push(...(await sharedLatexIn(dirname(parent))));
  if (shared.length === 0) return bytes;
  const { withMacros } = await import("../statements/index.ts");
  const text = plainText(decoded.text);
  const complete = withMacros(
    text,
    type,
    shared.map((each) => each.text),
  );
  return complete === text ? bytes : new TextEncoder().encode(complete);
}
