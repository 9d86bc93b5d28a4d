import { toHtml } from "../statements/html.ts";
import { readMarkdown, type Surroundings } from "../statements/markdown/read.ts";

export function markdownToHtml(source: string, surroundings: Surroundings): string {
  return toHtml(readMarkdown(source, surroundings), surroundings.budget);
}
