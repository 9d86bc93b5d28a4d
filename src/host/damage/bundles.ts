/** Verifies the bundles. What the backup cannot replace is left as a partial download, for the node to complete. */
import { createReadStream } from "node:fs";
import { appendFile, copyFile, readdir, rm } from "node:fs/promises";
import path from "node:path";
import { ifMissing, ifUnreadable } from "../../../system/files/index.ts";
import { type Hash, parseHash } from "../../../protocol/model/index.ts";
import { BundleFiles, knownBundlesIn } from "../../node/bundles/index.ts";
import type { Checkup } from "./checkup.ts";

/** Unless `readsAll`, a bundle that has not changed since it was found intact is not read again. */
export async function checkBundles(checkup: Checkup, readsAll: boolean): Promise<void> {
  const folder = path.join(checkup.directory, "bundles");
  const files = new BundleFiles(folder);
  const known = knownBundlesIn(checkup.directory);
  const verify = async (id: Hash): Promise<boolean> => {
    if (readsAll) return await files.verify(id);
    const read = async (): Promise<Hash | undefined> => ((await files.verify(id)) ? id : undefined);
    return (await files.isComplete(id)) && (await known.of(files.pathOf(id), read)) === id;
  };
  const names = await readdir(folder).catch(ifMissing<string[]>([]));
  const awaited = checkup.findings.flatMap(({ bundle, outcome }) => (outcome === "fetching" ? (bundle ?? []) : []));
  for (const id of new Set([...awaited, ...names.flatMap((name) => parseHash(path.parse(name).name) ?? [])])) {
    const isDownloading = names.includes(`${id}.bundle.partial`) && !names.includes(`${id}.bundle`);
    // An unfinished download is not damage. If it replaces a damaged bundle, though, the backup may be back by now.
    if (isDownloading && !awaited.includes(id)) continue;
    const isIntact = await verify(id).catch(ifUnreadable(false));
    if (!isIntact) await repairBundle(checkup, files, id, names);
  }
  known.save();
}

async function repairBundle(checkup: Checkup, files: BundleFiles, id: Hash, names: readonly string[]): Promise<void> {
  const data = files.pathOf(id);
  const hasIndex = (await files.index(id)) !== undefined;
  const file = hasIndex ? data : path.join(path.dirname(data), `${id}.index`);
  const isPresent = names.includes(path.basename(file));
  const problem = isPresent ? "is damaged" : "is missing";

  if (!hasIndex) {
    await checkup.keep(file);
    // The index can be computed from intact data.
    if (names.includes(`${id}.bundle`) && (await addFrom(files, data, id))) {
      // A missing index is no sign of a bad disk: a process that ends while it adds a bundle leaves none either.
      if (isPresent) await checkup.report({ file, problem, outcome: "repaired", bundle: id });
      return;
    }
  }

  const kept = await checkup.keep(data);
  const saved = await checkup.inBackup(data);
  if (saved !== undefined && (await addFrom(files, saved, id))) {
    await rm(`${data}.partial`, { force: true });
    return await checkup.report({ file, problem, outcome: "from-backup", bundle: id });
  }

  // The node resumes a partial download, so it fetches only the damaged pieces.
  if (kept === undefined) await appendFile(`${data}.partial`, "");
  else await copyFile(kept, `${data}.partial`).catch(ifUnreadable(undefined));
  await checkup.report({ file, problem, outcome: "fetching", bundle: id });
}

async function addFrom(files: BundleFiles, file: string, id: Hash): Promise<boolean> {
  const added = await files.add(createReadStream(file)).catch(ifUnreadable(undefined));
  if (added !== undefined && added !== id) await files.remove(added);
  return added === id;
}
