/** The recipe of each language pack. A recipe is loaded only when its pack is built. */
import type { PackLanguageId } from "../../../protocol/model/language-table.ts";
import type { Recipe } from "../recipe.ts";

export const RECIPES: Readonly<Partial<Record<PackLanguageId, () => Promise<Recipe>>>> = {
  java: async () => (await import("./java.ts")).JAVA_RECIPE,
  kotlin: async () => (await import("./kotlin.ts")).KOTLIN_RECIPE,
  go: async () => (await import("./go/index.ts")).GO_RECIPE,
};
