/** Uploads files in pieces, because a package can exceed the size limit of a request. */
import type { UploadPiece } from "../../../src/api/operations/index.ts";
import { isClutter } from "../../../protocol/model/clutter.ts";
import { call, type ReplyOf } from "../../node.ts";

export interface Dropped {
  /** A relative path with `/` as separator. */
  readonly path: string;
  readonly file: File;
}

/** Base64 adds a third, and a request may have 2 MiB. */
const PIECE_BYTES = 1024 * 1024;
const PIECES_MAX = 1_000;

/** Expands folders recursively. It must be called synchronously from the drop event. */
export async function filesDropped({ items, files }: DataTransfer): Promise<readonly Dropped[]> {
  const entries = Array.from(items, (item) => item.webkitGetAsEntry()).filter((entry) => entry !== null);
  if (entries.length === 0) return Array.from(files, (file) => ({ path: file.name, file }));
  return useful((await Promise.all(entries.map(async (entry) => await filesBelow(entry, "")))).flat());
}

export function filesChosen(files: FileList | null): readonly Dropped[] {
  return useful(Array.from(files ?? [], (file) => ({ path: file.webkitRelativePath || file.name, file })));
}

function useful(files: readonly Dropped[]): readonly Dropped[] {
  return files.filter(({ path }) => !isClutter(path));
}

async function filesBelow(entry: FileSystemEntry, parent: string): Promise<readonly Dropped[]> {
  const path = parent + entry.name;
  if (entry.isFile) {
    const file = await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));
    return [{ path, file }];
  }
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  const all: FileSystemEntry[] = [];
  for (;;) {
    // Browsers return 100 entries at a time, and an empty list at the end.
    const entries = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    if (entries.length === 0) break;
    all.push(...entries);
  }
  return (await Promise.all(all.map(async (each) => await filesBelow(each, `${path}/`)))).flat();
}

/** `onSent` receives the progress from 0 to 1. @throws NodeError */
export async function upload(
  files: readonly Dropped[],
  onSent: (part: number) => void,
  to: "upload" | "bank-upload" = "upload",
): Promise<string> {
  const bytes = files.reduce((sum, { file }) => sum + file.size, 0);
  const { upload: id } = await call(`${to}-begin`, { files: files.length, bytes });
  let pieces: UploadPiece[] = [];
  let waiting = 0;
  let sent = 0;
  const send = async (): Promise<void> => {
    if (pieces.length === 0) return;
    await call(`${to}-pieces`, { upload: id, pieces });
    sent += waiting;
    [pieces, waiting] = [[], 0];
    onSent(bytes === 0 ? 1 : sent / bytes);
  };
  for (const { path, file } of files) {
    let at = 0;
    do {
      const part = new Uint8Array(await file.slice(at, at + PIECE_BYTES - waiting).arrayBuffer());
      pieces.push({ path, at, bytes: base64Of(part) });
      at += part.length;
      waiting += part.length;
      if (waiting >= PIECE_BYTES || pieces.length >= PIECES_MAX) await send();
    } while (at < file.size);
  }
  await send();
  return id;
}

export async function taken(id: string, replaces: boolean, preview = false): Promise<ReplyOf<"upload-end">> {
  return await call("upload-end", { upload: id, replace: replaces, preview });
}

/** The number of arguments in a call is limited. */
const CHARACTERS_AT_ONCE = 8192;

export function base64Of(bytes: Uint8Array): string {
  let text = "";
  for (let at = 0; at < bytes.length; at += CHARACTERS_AT_ONCE)
    text += String.fromCharCode(...bytes.subarray(at, at + CHARACTERS_AT_ONCE));
  return btoa(text);
}
