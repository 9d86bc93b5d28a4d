/** Real language packs for long tests. Each is built once, which takes minutes, and then found in the user's cache. */
import { buildPack, recipeOf } from "../../../sandbox/packs/index.ts";

const packs = new Map();

export function testPack(language) {
  if (!packs.has(language)) packs.set(language, recipeOf(language).then(buildPack));
  return packs.get(language);
}
