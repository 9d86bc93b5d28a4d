/**
 * `node scripts/build-packs.ts [LANGUAGE …]` builds language packs, or finds them in the cache, and prints their paths.
 * Without arguments it builds all of them. It does not install them.
 */
import { buildPack, recipeOf } from "../sandbox/packs/index.ts";
import { RECIPES } from "../sandbox/packs/recipes/index.ts";
import type { PackLanguageId } from "../src/model/language-table.ts";

const named = process.argv.slice(2);
for (const language of named.length > 0 ? named : Object.keys(RECIPES)) {
  const startMs = performance.now();
  let shown = "";
  const pack = await buildPack(await recipeOf(language as PackLanguageId), {
    onProgress: ({ text }) => {
      const step = text.replace(/ \(\d+%\)$/, "");
      if (step !== shown) console.error(`${language}: ${((performance.now() - startMs) / 1000).toFixed(0)} s: ${step}`);
      shown = step;
    },
  });
  console.error(`${language}: ${pack.version}, ${(pack.sizeBytes / 1e6).toFixed(1)} MB, hash ${pack.hash}`);
  console.log(pack.path);
}
