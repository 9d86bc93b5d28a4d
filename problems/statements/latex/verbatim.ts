/** Text that is shown letter by letter. */
import type { Budget } from "../budget.ts";
import { element, type Html } from "../html.ts";
import { Reader } from "./reader.ts";

/** The other options of a listing choose its font, frame and colours. */
const CHANGES_TEXT =
  /\b(?:mathescape|escape\w+|commandchars|texcl|literate|firstline|lastline|linerange|caption|title)\b/;

/** `environment` is undefined for `\verb` and `\lstinline`. */
export function verbatim(text: string, environment: string | undefined, budget: Budget): Html {
  if (environment === undefined) return element("code", [text]);
  const reader = new Reader(text, budget);
  // Only listings have options: verbatim text may begin with a bracket.
  if (/^(?:lstlisting|Verbatim|minted)$/.test(environment) && reader.peek() === "[")
    checkListingOptions(reader.option(), budget);
  if (environment === "minted") reader.argument();
  if (environment === "alltt" && text.includes("\\")) budget.warn("\\begin{alltt} shows its commands as source text");
  return element("pre", [(reader.match(/.*/sy) ?? "").replace(/^[ \t]*\n/, "").trimEnd()]);
}

export function checkListingOptions(options: string | undefined, budget: Budget): void {
  const option = CHANGES_TEXT.exec(options ?? "")?.[0];
  if (option !== undefined) budget.warn(`the option "${option}" of a listing is ignored`);
}
