/** Renders a problem's files for the page. */
import type { Language } from "../../model/index.ts";
import type { ProblemText } from "../../node/runtime/index.ts";
import type { ProblemPage } from "../views/index.ts";

export async function renderPage(
  { files, ...text }: ProblemText,
  languages: readonly Language[],
): Promise<ProblemPage> {
  // The renderers are 300 kB of code, so they load on first use.
  const { renderProblem } = await import("../../statements/index.ts");
  return { ...text, ...renderProblem({ id: text.id, name: text.name, files }), languages };
}
