/** Notices markup that no reader has recognized, and that contestants would therefore see as it was typed. */
import type { Budget } from "./budget.ts";

const RAW_MARKUP = new RegExp(
  [
    /\\[A-Za-z]{2,40}/,
    // A dollar sign beside a digit is money.
    /(?<!\d)\$(?! ?\d)[^$]{1,200}\$/,
    // Pandoc's blocks and tables, MkDocs' notes, and the fields of a template.
    /^(?::::|!!! |\+[-=:]{3,200}\+|-{3,200} {1,200}-{3})/,
    /\{\{ ?[A-Za-z][\w.]{2}[^{}\n]{0,60}\}\}|\{% /,
    // DMOJ's formulas, and Pandoc's subscripts and superscripts.
    /~[A-Za-z]\w{0,20}~|\^\w{1,20}\^(?!\w)/,
  ]
    .map(({ source }) => source)
    .join("|"),
  "m",
);

/** `text` is prose, without its code and formulas. */
export function reportRawMarkup(text: string, budget: Budget): void {
  const found = RAW_MARKUP.exec(text)?.[0];
  if (found !== undefined) budget.warn(`"${found}" looks like markup, and is shown as source text`);
}
