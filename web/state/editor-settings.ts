/** The user's editor preferences. */
import type { Language } from "../../protocol/model/language.ts";
import { stored } from "./settings.ts";

export const FONT_SIZES: readonly number[] = [11, 12, 13, 14, 16, 18, 20, 24];
export type KeyBindings = "standard" | "vim";

/** In pixels. */
export const fontSize = stored("font-size", 14, (value) => FONT_SIZES.includes(value as number));

export const keyBindings = stored<KeyBindings>("key-bindings", "standard", (value) => value === "vim");

/** Replaces the built-in template of a language. */
export const personalTemplates = stored<Readonly<Partial<Record<Language, string>>>>(
  "templates",
  {},
  (value) =>
    typeof value === "object" && value !== null && Object.values(value).every((each) => typeof each === "string"),
);
