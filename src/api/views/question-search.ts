/** What a search among the questions looks at, in the page and in the terminal. */
import type { QuestionView } from "../../../sessions/index.ts";

export function matchesQuestion({ id, displayName, text, answers }: QuestionView, search: string): boolean {
  const part = search.trim().toLowerCase();
  const texts = [displayName, text, ...answers.map((answer) => answer.text)];
  return id.startsWith(part) || texts.some((written) => written?.toLowerCase().includes(part));
}
