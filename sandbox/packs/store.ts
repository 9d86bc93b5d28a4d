/** The language packs that the user has installed: one file for each language. */
import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { copyFile, mkdir, rm } from "node:fs/promises";
import { homedir } from "node:os";
import path from "node:path";
import { replaceFile } from "../../src/files/index.ts";
import { PACK_LANGUAGES, type PackLanguageId } from "../../src/model/language-table.ts";
import { openPack, PACK_EXTENSION, type PackFile, verifyPack } from "./format.ts";

function userCache(): string {
  return path.join(process.env["XDG_CACHE_HOME"] || path.join(homedir(), ".cache"), "dikast");
}

export function packsDirectory(): string {
  return path.resolve(process.env["DIKAST_PACKS_DIRECTORY"] || path.join(userCache(), "packs"));
}

export function buildCacheDirectory(): string {
  return path.join(userCache(), "pack-builds");
}

function fileOf(language: PackLanguageId, directory: string): string {
  return path.join(directory, `${language}${PACK_EXTENSION}`);
}

/** A damaged pack counts as not installed, so that adding the language again repairs it. */
export function installedPacks(directory = packsDirectory()): readonly PackFile[] {
  return PACK_LANGUAGES.flatMap((language) => {
    try {
      const pack = openPack(fileOf(language, directory));
      return pack.language === language ? [pack] : [];
    } catch {
      return [];
    }
  });
}

/** Checks a pack file and installs a copy in place of its language's pack. @throws SandboxError if it is invalid. */
export async function installPack(file: string, directory = packsDirectory()): Promise<PackFile> {
  const pack = openPack(file);
  verifyPack(pack);
  await mkdir(directory, { recursive: true });
  const target = fileOf(pack.language, directory);
  const partial = `${target}.${randomUUID()}.partial`;
  try {
    await copyFile(file, partial);
    await replaceFile(partial, target);
  } finally {
    await rm(partial, { force: true });
  }
  return openPack(target);
}

/** Returns false if the language was not installed. */
export async function removePack(language: PackLanguageId, directory = packsDirectory()): Promise<boolean> {
  const file = fileOf(language, directory);
  const wasInstalled = existsSync(file);
  await rm(file, { force: true });
  return wasInstalled;
}
