import { toHtml } from "../problems/statements/html.ts";
import { readMarkdown, type Surroundings } from "../problems/statements/markdown/read.ts";

export function markdownToHtml(source: string, surroundings: Surroundings): string {
  return toHtml(readMarkdown(source, surroundings), surroundings.budget);
}
