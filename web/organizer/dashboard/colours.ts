/** Balloon colours. Problems without a chosen colour get well-separated defaults. */
import type { BalloonView } from "../../../src/api/operations/index.ts";

const DEFAULTS = [
  "#e6194b",
  "#3cb44b",
  "#ffe119",
  "#4363d8",
  "#f58231",
  "#911eb4",
  "#42d4f4",
  "#f032e6",
  "#bfef45",
  "#fabed4",
  "#469990",
  "#dcbeff",
  "#9a6324",
  "#808000",
  "#a9a9a9",
  "#000075",
];

export function colourOf({ colour, label }: Pick<BalloonView, "colour" | "label">): string {
  return colour ?? DEFAULTS[(label.codePointAt(0) ?? 0) % DEFAULTS.length] ?? "#808080";
}
