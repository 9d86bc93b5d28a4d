/** The files that come with dikast and its packages. They are trusted. */
import { globSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { createContext, Script } from "node:vm";
import { brotliDecompressSync, inflateRawSync } from "node:zlib";
import type { Host, PackedFile } from "../host.ts";
import { isRecording, recorded } from "./recording.ts";

const IN_PACKAGE = /^npm:((?:@[^/]+\/)?[^/]+)(?:\/(.+))?$/;
const UNPACKED_BYTES_MAX = 8 * 1024 * 1024;
const END_RECORD_BYTES = 22;
const STORED = 0;

/** `npm:PACKAGE` alone is the package's main file. */
export function installedPath(name: string): string {
  const [, owner, file] = IN_PACKAGE.exec(name) ?? [];
  if (owner === undefined) return path.join(import.meta.dirname, "..", "..", name);
  const modules = createRequire(import.meta.url);
  return file === undefined
    ? modules.resolve(owner)
    : path.join(path.dirname(modules.resolve(`${owner}/package.json`)), file);
}

export const installedFile: Host["installedFile"] = (name) => {
  const bytes = readFileSync(installedPath(name));
  return recorded(
    name,
    name.endsWith(".br") ? brotliDecompressSync(bytes, { maxOutputLength: UNPACKED_BYTES_MAX }) : bytes,
  );
};

export const installedFolder: Host["installedFolder"] = (folder) => {
  const directory = installedPath(folder);
  const names = globSync("**/*", { cwd: directory, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.relative(directory, path.join(entry.parentPath, entry.name)).split(path.sep).join("/"));
  return new Map(names.sort().map((name) => [name, installedFile(`${folder}/${name}`)]));
};

/** The format is that of APPNOTE 6.3.10 §4.3.6–4.3.16, without comments, encryption and zip64. */
export const installedArchive: Host["installedArchive"] = (archive) => {
  const zip = readFileSync(installedPath(archive));
  const files = new Map<string, PackedFile>();
  const end = zip.length - END_RECORD_BYTES;
  let at = zip.readUInt32LE(end + 16);
  for (let left = zip.readUInt16LE(end + 10); left > 0; left -= 1) {
    const method = zip.readUInt16LE(at + 10);
    const compressedBytes = zip.readUInt32LE(at + 20);
    const size = zip.readUInt32LE(at + 24);
    const nameBytes = zip.readUInt16LE(at + 28);
    const name = zip.toString("utf8", at + 46, at + 46 + nameBytes);
    const local = zip.readUInt32LE(at + 42);
    const start = local + 30 + zip.readUInt16LE(local + 26) + zip.readUInt16LE(local + 28);
    const content = zip.subarray(start, start + compressedBytes);
    if (!name.endsWith("/"))
      files.set(name, { size, unpack: () => (method === STORED ? content : inflateRawSync(content)) });
    at += 46 + nameBytes + zip.readUInt16LE(at + 30) + zip.readUInt16LE(at + 32);
  }
  if (isRecording()) for (const [name, file] of files) recorded(`${archive}/${name}`, file.unpack());
  return files;
};

export const installedScript: Host["installedScript"] = (name, omitted) => {
  const script = new Script(readFileSync(installedPath(name), "utf8").replace(omitted, "undefined"), {
    filename: name,
  });
  return (globals) => void script.runInContext(createContext({ ...globals }));
};
