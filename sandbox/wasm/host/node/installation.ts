/** The files that come with dikast and its packages. They are trusted. */
import { globSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { createContext, Script } from "node:vm";
import { brotliDecompressSync, inflateRawSync } from "node:zlib";
import { zipEntries } from "../../../../protocol/model/zip.ts";
import type { Host } from "../host.ts";
import { isRecording, recorded } from "./recording.ts";

const IN_PACKAGE = /^npm:((?:@[^/]+\/)?[^/]+)(?:\/(.+))?$/;
const UNPACKED_BYTES_MAX = 8 * 1024 * 1024;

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

export const installedArchive: Host["installedArchive"] = (archive) => {
  const damaged = (): never => {
    throw new Error(`the installation's ${archive} is damaged; install dikast again`);
  };
  const entries = zipEntries(readFileSync(installedPath(archive)), (packed) => inflateRawSync(packed));
  if (typeof entries === "string") return damaged();
  const files = new Map(entries.map(({ name, size, read }) => [name, { size, unpack: () => read() ?? damaged() }]));
  if (isRecording()) for (const [name, file] of files) recorded(`${archive}/${name}`, file.unpack());
  return files;
};

export const installedScript: Host["installedScript"] = (name, omitted) => {
  const script = new Script(readFileSync(installedPath(name), "utf8").replace(omitted, "undefined"), {
    filename: name,
  });
  return (globals) => void script.runInContext(createContext({ ...globals }));
};
