/** The sandbox's host in a browser (`wasm/host/host.ts`). Its installation is what the page has downloaded. */
import { sha256 } from "@noble/hashes/sha2.js";
import type { Pack } from "../packs/format.ts";
import { SandboxError } from "../sandbox.ts";
import type { Host, Sha256 } from "../wasm/host/host.ts";
import { isAllZero } from "./zeros.ts";

/** The worker fills this in. */
export const surroundings = {
  files: new Map<string, Uint8Array>(),
  scripts: new Map<string, ReturnType<Host["installedScript"]>>(),
  read: (_directory: string, name: string): Promise<Uint8Array> => Promise.reject(new Error(`${name} is not here`)),
  keep: (_key: string, _content: Uint8Array): void => undefined,
};

const UTF8 = /* @__PURE__ */ new TextEncoder();

const asBuffer = ({ buffer, byteOffset, length }: Uint8Array): Buffer => Buffer.from(buffer, byteOffset, length);

function missing(name: string): never {
  throw new SandboxError("DIKAST_SANDBOX_COMPILER", `the downloaded toolchain lacks ${name}`);
}

class NobleSha256 implements Sha256 {
  readonly #hash = sha256.create();

  update(data: string | Uint8Array): this {
    this.#hash.update(typeof data === "string" ? UTF8.encode(data) : data);
    return this;
  }

  digest(): Buffer;
  digest(encoding: "hex"): string;
  digest(encoding?: "hex"): Buffer | string {
    const bytes = asBuffer(this.#hash.digest());
    return encoding === undefined ? bytes : bytes.toString(encoding);
  }
}

export const createSha256: Host["createSha256"] = () => new NobleSha256();

export const isZero: Host["isZero"] = isAllZero;

export const installedFile: Host["installedFile"] = (name) => asBuffer(surroundings.files.get(name) ?? missing(name));

/** The files are in the order in which Node read them. */
export const installedFolder: Host["installedFolder"] = (folder) => {
  const below = [...surroundings.files].filter(([name]) => name.startsWith(`${folder}/`));
  return new Map(below.map(([name, bytes]) => [name.slice(folder.length + 1), asBuffer(bytes)]));
};

export const installedArchive: Host["installedArchive"] = (archive) =>
  new Map(Array.from(installedFolder(archive), ([name, bytes]) => [name, { size: bytes.length, unpack: () => bytes }]));

export const installedScript: Host["installedScript"] = (name) => surroundings.scripts.get(name) ?? missing(name);

export const compilerFile: Host["compilerFile"] = (name) =>
  surroundings.files.has(`${name}.sha256`)
    ? { hash: installedFile(`${name}.sha256`).toString(), read: () => installedFile(name) }
    : undefined;

export const derived: Host["derived"] = (name, make) => surroundings.files.get(name) ?? make();

export const readCached: Host["readCached"] = (_directory, key) => surroundings.files.get(key);
export const writeCached: Host["writeCached"] = (_directory, key, content) => surroundings.keep(key, content);

export const readTaskFile: Host["readTaskFile"] = async (directory, parts, bytesMax) => {
  const bytes = await surroundings.read(directory, parts.join("/"));
  return bytes.length > bytesMax ? undefined : bytes;
};

/** A pack's description is the file `pack:HASH`, and its files are below that. */
export const openPack: Host["openPack"] = (hash) => {
  const description = JSON.parse(installedFile(`pack:${hash}`).toString()) as Omit<Pack, "has" | "read">;
  return {
    ...description,
    has: (name) => description.names.includes(name),
    read: (name) => installedFile(`pack:${hash}/${name}`),
  };
};

export const later: Host["later"] = (work, delayMs) => void setTimeout(work, delayMs);

export const setEngineFlag: Host["setEngineFlag"] = () => undefined;
export const engineFlags: Host["engineFlags"] = () => [];
export const engineIdentity: Host["engineIdentity"] = () => [];
export const callEngineInternal: Host["callEngineInternal"] = () => undefined;
export const exposeCollector: Host["exposeCollector"] = () => () => undefined;
export const residentBytes: Host["residentBytes"] = () => 0;
