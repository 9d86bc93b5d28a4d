/** Verifies the bundles. What the backup cannot replace is left as a partial download, for the node to complete. */
import { createReadStream } from "node:fs";
import { appendFile, copyFile, readdir, rm } from "node:fs/promises";
import path from "node:path";
import { ifMissing, ifUnreadable } from "../../files/index.ts";
import { type Hash, parseHash } from "../../model/index.ts";
import { BundleFiles } from "../../node/bundles/index.ts";
import type { Checkup } from "./checkup.ts";

export async function checkBundles(checkup: Checkup): Promise<void> {
  const folder = path.join(checkup.directory, "bundles");
  const files = new BundleFiles(folder);
  const names = await readdir(folder).catch(ifMissing<string[]>([]));
  const awaited = checkup.findings.flatMap(({ bundle, outcome }) => (outcome === "fetching" ? (bundle ?? []) : []));
  for (const id of new Set([...awaited, ...names.flatMap((name) => parseHash(path.parse(name).name) ?? [])])) {
    const [data, index] = [files.pathOf(id), path.join(folder, `${id}.index`)];
    const isDownloading = names.includes(`${id}.bundle.partial`) && !names.includes(`${id}.bundle`);
    if ((isDownloading && !awaited.includes(id)) || (await files.verify(id).catch(ifUnreadable(false)))) continue;
    const file = (await files.index(id)) === undefined ? index : data;
    const problem = names.includes(path.basename(file)) ? "is damaged" : "is missing";
    if (file === index) await checkup.keep(index);
    // The index can be computed from intact data.
    if (file === index && names.includes(`${id}.bundle`) && (await addFrom(files, data, id))) {
      // A process that ends while it adds a bundle leaves no index either.
      if (problem !== "is missing") await checkup.report({ file, problem, outcome: "repaired", bundle: id });
      continue;
    }
    const [kept, saved] = [await checkup.keep(data), await checkup.inBackup(data)];
    const isRestored = saved !== undefined && (await addFrom(files, saved, id));
    if (isRestored) await rm(`${data}.partial`, { force: true });
    else if (kept === undefined) await appendFile(`${data}.partial`, "");
    else await copyFile(kept, `${data}.partial`).catch(ifUnreadable(undefined));
    await checkup.report({ file, problem, outcome: isRestored ? "from-backup" : "fetching", bundle: id });
  }
}

async function addFrom(files: BundleFiles, file: string, id: Hash): Promise<boolean> {
  const added = await files.add(createReadStream(file)).catch(ifUnreadable(undefined));
  if (added !== undefined && added !== id) await files.remove(added);
  return added === id;
}
