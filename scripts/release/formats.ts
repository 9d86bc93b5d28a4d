/** Packs a system's folder as an archive, an installer or a Debian package. */
import { cpSync, createWriteStream, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { pipeline } from "node:stream/promises";
import { gzipSync } from "node:zlib";
import { ZipFile } from "yazl";
import { version } from "../../src/host/version.ts";
import { debianArchitecture, FILES, type System } from "./system-folder.ts";
import { ROOT, tool } from "./tools.ts";

export interface Packing {
  readonly folder: string;
  readonly system: System;
  /** The download to write. */
  readonly file: string;
  /** An empty folder. */
  readonly scratch: string;
  readonly isQuick: boolean;
  /** The publisher, as `Name <address>`. */
  readonly maintainer: string;
}

export type Format = (packing: Packing) => Promise<void>;

const COMPRESSED = /\.(packed|dikast-pack|zip|woff2|br|gz)$/;
const INSTALLED_AT = "/usr/lib/dikast";

export function gzipLevel(isQuick: boolean): number {
  return isQuick ? 1 : 9;
}

export function tarOptions(owner = 0): readonly string[] {
  return ["--create", "--sort=name", `--owner=${owner}`, `--group=${owner}`, "--numeric-owner", "--hard-dereference"];
}

export async function zip({ folder, file, isQuick }: Packing): Promise<void> {
  const archive = new ZipFile();
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue;
    const from = path.join(entry.parentPath, entry.name);
    // Explorer unpacks into a folder with the zip's name, and a second one would take long paths over its limit.
    archive.addFile(from, path.relative(folder, from), {
      compressionLevel: COMPRESSED.test(from) ? 0 : gzipLevel(isQuick),
    });
  }
  archive.end();
  await pipeline(archive.outputStream, createWriteStream(file));
}

export async function tarball({ folder, file, isQuick }: Packing): Promise<void> {
  const compress = `--use-compress-program=gzip -n${gzipLevel(isQuick)}`;
  await tool("tar", [...tarOptions(), compress, "--file", file, path.basename(folder)], { cwd: path.dirname(folder) });
}

export async function installer({ folder, file, isQuick }: Packing): Promise<void> {
  const defined = { FOLDER: folder, OUTPUT: file, VERSION: version(), COMPRESSOR: isQuick ? "zlib" : "lzma" };
  const options = Object.entries(defined).map(([name, value]) => `-D${name}=${value}`);
  await tool("makensis", ["-V2", "-WX", ...options, path.join(FILES, "installer.nsi")], { env: { LC_ALL: "C.UTF-8" } });
}

export function writeInto(root: string, file: string, content: string | Uint8Array, mode = 0o644): void {
  mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
  writeFileSync(path.join(root, file), content, { mode });
}

/** Lays the folder out below `root` as a system-wide installation. Its command needs no shell. */
export async function installInto(root: string, folder: string): Promise<void> {
  const command = `#!${INSTALLED_AT}/runtime/node\nrequire("${INSTALLED_AT}/app/bin/launch/start.cjs");\n`;
  writeInto(root, "usr/bin/dikast", command, 0o755);
  mkdirSync(path.join(root, "usr", "lib"));
  await tool("cp", ["--archive", "--link", folder, path.join(root, INSTALLED_AT)]);
}

const text = (...parts: string[]): string => readFileSync(path.join(...parts), "utf8");

export async function deb({ folder, system, file, scratch, isQuick, maintainer }: Packing): Promise<void> {
  const root = path.join(scratch, "root");
  await installInto(root, folder);
  writeInto(
    root,
    "usr/share/applications/dikast.desktop",
    text(FILES, "dikast.desktop").replaceAll("@FOLDER@", INSTALLED_AT),
  );
  writeInto(root, "usr/share/mime/packages/dikast.xml", text(FILES, "mime.xml"));
  writeInto(root, "usr/lib/systemd/system/dikast-sage.service", text(ROOT, "examples", "sage", "dikast-sage.service"));
  writeInto(
    root,
    "usr/share/doc/dikast/copyright",
    `${text(ROOT, "LICENSE")}\nOther licences are in ${INSTALLED_AT}/licenses.\n`,
  );
  // In Debian's order, 1.0.0~rc1 comes before 1.0.0.
  const debianVersion = version().replace("-", "~");
  const date = new Date().toUTCString().replace("GMT", "+0000");
  const documents = {
    changelog: `dikast (${debianVersion}) unstable; urgency=medium\n\n  * NEWS.gz lists the changes.\n\n -- ${maintainer}  ${date}\n`,
    NEWS: text(ROOT, "CHANGELOG.md"),
  };
  for (const [name, content] of Object.entries(documents))
    writeInto(root, `usr/share/doc/dikast/${name}.gz`, gzipSync(content, { level: 9 }));
  const sums = await tool("find", ["usr", "-type", "f", "-exec", "md5sum", "{}", "+"], { cwd: root });
  const [sizeKib] = (await tool("du", ["--summarize", "--apparent-size", "-k", root])).split("\t");
  const control = text(FILES, "control")
    .replace("@VERSION@", debianVersion)
    .replace("@MAINTAINER@", () => maintainer)
    .replace("@ARCHITECTURE@", debianArchitecture(system))
    .replace("@SIZE@", sizeKib ?? "0");
  writeInto(root, "DEBIAN/control", control);
  writeInto(root, "DEBIAN/md5sums", sums);
  cpSync(path.join(FILES, "prerm"), path.join(root, "DEBIAN", "prerm"));
  await tool("chmod", ["-R", "go=u,go-w", root]);
  await tool("dpkg-deb", ["--root-owner-group", "-Zgzip", `-z${gzipLevel(isQuick)}`, "--build", root, file]);
}
