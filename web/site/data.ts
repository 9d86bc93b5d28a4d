/** Loads the files below the site's `data/` folder. */
import { logFailure, whenRejected } from "../../system/errors/index.ts";
import { concat } from "../../protocol/model/bytes.ts";
import type { DataName, SiteTests } from "../../src/site/index.ts";
import { siteTexts } from "../texts/en/site.ts";
import { loadTexts } from "../texts/index.ts";
import { siteUrl } from "./addresses.ts";

/** A test's input and answer may be in different parts, and the checker in a third. */
const PARTS_KEPT = 4;

const documents = new Map<DataName, Promise<unknown>>();
const parts = new Map<DataName, Promise<Uint8Array>>();

/** gzip's checksum also catches a download that was cut off. */
async function unpacked(name: DataName): Promise<Uint8Array> {
  const response = await fetch(siteUrl(`data/${name}`)).catch(logFailure("download a file"));
  try {
    if (response?.ok !== true || response.body === null) throw new Error("no such file");
    return new Uint8Array(await new Response(response.body.pipeThrough(new DecompressionStream("gzip"))).arrayBuffer());
  } catch (cause) {
    await loadTexts();
    throw new Error(response === undefined ? siteTexts().notLoaded : siteTexts().damaged, { cause });
  }
}

/** A failure is not remembered, so the next request tries again. */
function remembered<T>(known: Map<DataName, Promise<T>>, name: DataName, load: () => Promise<T>): Promise<T> {
  const loading = known.get(name) ?? load();
  // The map keeps the order of use.
  known.delete(name);
  known.set(name, loading);
  whenRejected(loading, () => known.delete(name));
  return loading;
}

export async function loadJson<T>(name: DataName): Promise<T> {
  return (await remembered(documents, name, async () =>
    JSON.parse(new TextDecoder().decode(await unpacked(name))),
  )) as T;
}

/** `tests` names a {@link SiteTests}. The sandbox knows it as the package's directory. */
export async function readTestFile(tests: DataName, file: string): Promise<Uint8Array> {
  const index = await loadJson<SiteTests>(tests);
  if (!Object.hasOwn(index.files, file)) throw new Error(`the site does not have ${file}`);
  const pieces: Uint8Array[] = [];
  for (const [part, start, end] of index.files[file] ?? []) {
    const name = index.parts[part] ?? "";
    pieces.push((await remembered(parts, name, async () => await unpacked(name))).subarray(start, end));
    for (const old of [...parts.keys()].slice(0, -PARTS_KEPT)) parts.delete(old);
  }
  return concat(...pieces);
}
