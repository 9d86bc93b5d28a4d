/** Renders one statement written in a test. */
import { type RenderedProblem, renderProblem } from "../../../problems/statements/index.ts";

export function render(files: Readonly<Record<string, string | Uint8Array>>, id = "demo"): RenderedProblem {
  const encoder = new TextEncoder();
  return renderProblem({
    id,
    name: "Demo",
    files: Object.entries(files).map(([path, content]) => ({
      path,
      bytes: typeof content === "string" ? encoder.encode(content) : content,
    })),
  });
}

/** The only statement, which must be HTML. */
export function statement(files: Readonly<Record<string, string | Uint8Array>>): {
  readonly title: string;
  readonly html: string;
  readonly warnings: readonly string[];
} {
  const [only] = render(files).statements;
  if (only?.format !== "html") throw new Error("no statement in HTML");
  return only;
}

export function latex(text: string, files: Readonly<Record<string, string>> = {}): string {
  const { html, warnings } = statement({ "statement/problem.en.tex": text, ...files });
  if (warnings.length > 0) throw new Error(`warnings: ${warnings.join("; ")}`);
  return html;
}

export function markdown(text: string, files: Readonly<Record<string, string>> = {}): string {
  const { html, warnings } = statement({ "statement/problem.en.md": text, ...files });
  if (warnings.length > 0) throw new Error(`warnings: ${warnings.join("; ")}`);
  return html;
}
