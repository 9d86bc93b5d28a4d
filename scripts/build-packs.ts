/**
 * `node scripts/build-packs.ts [LANGUAGE …] [--out FOLDER]` builds language packs, or finds them in the cache, and
 * prints their paths. Without a language it builds all of them. It installs nothing.
 */
import { copyFileSync, mkdirSync } from "node:fs";
import path from "node:path";
import { parseArgs } from "node:util";
import { buildPack, PACK_EXTENSION, recipeOf } from "../sandbox/packs/index.ts";
import { PACK_LANGUAGES, type PackLanguageId } from "../protocol/model/language-table.ts";

const { values, positionals } = parseArgs({ options: { out: { type: "string" } }, allowPositionals: true });
for (const language of positionals.length > 0 ? (positionals as PackLanguageId[]) : PACK_LANGUAGES) {
  const startMs = performance.now();
  let shown = "";
  try {
    const pack = await buildPack(await recipeOf(language), {
      onProgress: ({ text }) => {
        const step = text.replace(/ \(\d+%\)$/, "");
        if (step !== shown)
          console.error(`${language}: ${((performance.now() - startMs) / 1000).toFixed(0)} s: ${step}`);
        shown = step;
      },
    });
    console.error(`${language}: ${pack.version}, ${(pack.sizeBytes / 1e6).toFixed(1)} MB, hash ${pack.hash}`);
    const file = values.out === undefined ? pack.path : path.join(values.out, `${language}${PACK_EXTENSION}`);
    mkdirSync(path.dirname(file), { recursive: true });
    if (file !== pack.path) copyFileSync(pack.path, file);
    console.log(file);
  } catch (error) {
    // A system without the build tools of one language can still build the others.
    if ((error as { readonly code?: unknown }).code !== "DIKAST_SANDBOX_PACK_HOST" || positionals.length > 0)
      throw error;
    console.error(`${language}: skipped: ${(error as Error).message}`);
  }
}
