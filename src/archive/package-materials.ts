/** Reads the editorials and reference solutions of problem packages. */
import { mkdir, writeFile } from "node:fs/promises";
import path from "node:path";
import type { Contest } from "../../problems/packages/index.ts";
import { MATERIAL_FILE_BYTES_MAX, type Material, type StoredMaterial } from "./materials.ts";

/** @throws PackageError */
export async function* packageMaterials(directory: string): AsyncGenerator<Omit<Material, "problem">> {
  // An audit does not need the package readers.
  const { filesFor, scanPackage } = await import("../../problems/packages/audiences/index.ts");
  const tree = await scanPackage(directory);
  for (const { path: file, publishedAs = file, bytes } of await filesFor(tree, { audience: "upsolvers" }))
    yield { path: publishedAs, bytes: bytes ?? (await tree.read(file, MATERIAL_FILE_BYTES_MAX)) };
}

/** Copies them below `directory`, as an audit does with those of an archive. @throws PackageError */
export async function storePackageMaterials(contest: Contest, directory: string): Promise<readonly StoredMaterial[]> {
  const folder = path.join(directory, "package-materials");
  await mkdir(folder, { recursive: true });
  const stored: StoredMaterial[] = [];
  for (const problem of contest.problems)
    for await (const { path: inPackage, bytes } of packageMaterials(problem.package.directory)) {
      const file = path.join(folder, String(stored.length));
      await writeFile(file, bytes);
      stored.push({ problem: problem.id, path: inPackage, file });
    }
  return stored;
}
