/** Finds the class that a program starts with, so that contestants can name it as they like. */
import { ACCESS, type ClassFile, readClassFile } from "../classes/class-file.ts";
import type { ClassArchive } from "./class-archive.ts";

const MAIN_DESCRIPTOR = "([Ljava/lang/String;)V";
const PUBLIC_STATIC = ACCESS.public | ACCESS.static;

/**
 * Among the classes with a `main` method, prefers the one named after the main source, then `Main`, then a public
 * class that is not nested, and then the first one.
 * @throws TranslationError if a class file is malformed.
 */
export function findMainClass(classes: ClassArchive, mainSource: string): string | undefined {
  const files = new Map([...classes].map(([name, bytes]) => [name, readClassFile(bytes, "submission")]));
  const stem = mainSource.replace(/\.\w+$/, "").toLowerCase();
  const rankOf = (file: ClassFile): number => {
    // Kotlin puts the functions of `main.kt` into the class `MainKt`.
    const name = file.name.slice(file.name.lastIndexOf("/") + 1).toLowerCase();
    if (name === stem || name === `${stem}kt`) return 0;
    if (name === "main" || name === "mainkt") return 1;
    if (file.nesting !== undefined) return 4;
    return (file.access & ACCESS.public) === 0 ? 3 : 2;
  };
  const candidates = [...files.values()].filter((file) => hasMain(file, files));
  return candidates.toSorted((a, b) => rankOf(a) - rankOf(b))[0]?.name;
}

/** The JVM also starts a class that inherits the method. */
function hasMain(file: ClassFile, files: ReadonlyMap<string, ClassFile>): boolean {
  let owner: ClassFile | undefined = file;
  for (let depth = 0; owner !== undefined && depth < files.size; depth++) {
    const main = owner.methods.find(({ name, descriptor }) => name === "main" && descriptor === MAIN_DESCRIPTOR);
    if (main !== undefined) return (main.access & PUBLIC_STATIC) === PUBLIC_STATIC;
    owner = files.get(owner.superName ?? "");
  }
  return false;
}
