/** Short names for imported problems. */
import { SHORT_NAME } from "../../../protocol/model/messages/manifest.ts";

const LENGTH_MAX = 60;

/** `hello (1)` becomes `hello-1`. */
export function shortName(text: string): string {
  const name = text
    .normalize("NFKD")
    .replaceAll(/\p{M}/gu, "")
    .replaceAll(/[^A-Za-z0-9._-]+/g, "-")
    .replace(/^[^A-Za-z0-9]+/, "")
    .slice(0, LENGTH_MAX)
    .replace(/[-.]+$/, "");
  return SHORT_NAME.test(name) ? name : "problem";
}
