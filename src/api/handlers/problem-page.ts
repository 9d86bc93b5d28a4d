/** One problem as a contestant reads it, ready to be shown. */
import type { ServiceNode } from "./node-info.ts";
import type { ProblemPage } from "../operations/index.ts";

/** @throws StatementError while it is not open, or not known. */
export async function problemPage(node: ServiceNode, problem: string): Promise<ProblemPage> {
  const { files, ...text } = await node.statement(problem);
  // Formulas and Markdown bring 300 kB of script, which a node needs when somebody reads.
  const { renderProblem } = await import("../../statements/index.ts");
  const rendered = renderProblem({ id: text.id, name: text.name, files });
  const allowed = node.manifest()?.languages ?? node.profile.languages;
  return { ...text, ...rendered, languages: allowed };
}
