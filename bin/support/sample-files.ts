/** Samples as files, in the layout that `oj test` of online-judge-tools reads. */
import { mkdir, writeFile } from "node:fs/promises";
import path from "node:path";

/** A file of a problem's package, with its content in base64. */
interface PackageFile {
  readonly path: string;
  readonly bytes: string;
}

/**
 * Writes `LABEL/test/sample-N.in` and `.out` below `directory`, and returns the number of samples. Other files there,
 * such as the contestant's solution and custom tests, are left alone.
 */
export async function writeSamples(directory: string, label: string, files: readonly PackageFile[]): Promise<number> {
  const content = new Map(files.map((file) => [file.path, file.bytes]));
  const stems = files
    .flatMap((file) => /^(data\/sample\/.+)\.in$/.exec(file.path)?.[1] ?? [])
    .filter((stem) => content.has(`${stem}.ans`))
    .sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  // The label comes from the organizer, so it must not be able to name another folder.
  const folder = path.join(directory, label.replaceAll(/[^\p{L}\p{N}_-]/gu, "_"), "test");
  await mkdir(folder, { recursive: true });
  for (const [index, stem] of stems.entries())
    for (const [from, to] of [
      ["in", "in"],
      ["ans", "out"],
    ] as const)
      await writeFile(path.join(folder, `sample-${index + 1}.${to}`), content.get(`${stem}.${from}`) ?? "", "base64");
  return stems.length;
}
