/** A self-contained HTML report. */
import { escapeHtml } from "../../../protocol/model/index.ts";

export interface ReportTable {
  readonly title: string;
  /** What a reader has to know to read it. */
  readonly about: string;
  readonly head: readonly string[];
  readonly rows: readonly (readonly string[])[];
  readonly notes?: readonly string[];
}

export interface ReportData {
  readonly title: string;
  readonly question: string;
  /** How the results were produced, one sentence each. */
  readonly facts: readonly string[];
  readonly omissions?: readonly string[];
  readonly figures: readonly string[];
  readonly tables: readonly ReportTable[];
  /** The scenario as written. */
  readonly scenario: string;
}

const STYLE = `:root{color-scheme:light dark}body{font:16px/1.5 system-ui,sans-serif;max-width:860px;margin:2rem auto;padding:0 1rem}
h1{font-size:1.6rem;margin-bottom:.2rem}h2{font-size:1.15rem;margin-top:2rem}.q{font-size:1.1rem;margin-top:0}svg{max-width:100%;height:auto;display:block;margin:1.2rem 0}
table{border-collapse:collapse;font-variant-numeric:tabular-nums;font-size:.9rem}th,td{padding:.25rem .8rem .25rem 0;text-align:left;border-bottom:1px solid #8884}
.w{overflow-x:auto}pre{overflow-x:auto;font-size:.8rem;background:#8882;padding:1rem}`;

export function reportHtml({ title, question, facts, omissions = [], figures, tables, scenario }: ReportData): string {
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>${escapeHtml(title)}</title>
<link rel="icon" href="data:,">
<style>${STYLE}</style>
<h1>${escapeHtml(title)}</h1>
${question === "" ? "" : `<p class="q">${escapeHtml(question)}</p>\n`}${figures.join("\n")}
${tables.map(tableHtml).join("\n")}
${listHtml("What the model leaves out", omissions)}
${listHtml("How this was made", facts)}
<details><summary>The scenario</summary><pre>${escapeHtml(scenario)}</pre></details>
</html>
`;
}

function listHtml(title: string, items: readonly string[]): string {
  if (items.length === 0) return "";
  return `<h2>${title}</h2>\n<ul>\n${items.map((item) => `<li>${escapeHtml(item)}</li>`).join("\n")}\n</ul>`;
}

function row(cells: readonly string[], tag: string): string {
  return `<tr>${cells.map((cell) => `<${tag}>${escapeHtml(cell)}</${tag}>`).join("")}</tr>`;
}

function tableHtml({ title, about, head, rows, notes = [] }: ReportTable): string {
  return `<h2>${escapeHtml(title)}</h2>
<p>${escapeHtml(about)}</p>
<div class="w"><table>
${row(head, "th")}
${rows.map((cells) => row(cells, "td")).join("\n")}
</table></div>${notes.map((note) => `\n<p>${escapeHtml(note)}</p>`).join("")}`;
}
