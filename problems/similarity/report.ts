/**
 * The comparison as one offline page, with groups, ranked pairs, and each pair side by side. Contestants' code is
 * escaped.
 */
import { escapeHtml } from "../../protocol/model/index.ts";
import type { Comparison, Lines, SimilarPair } from "./compare.ts";

/** A page with more pairs would open slowly, and no one reads that far. */
export const REPORT_PAIRS_MAX = 100;
/** The maximum number of highlighted expressions. The rarest are the most telling. */
const MARKS_MAX = 60;

export interface ReportOptions {
  readonly title: string;
  /** The minimum similarity of the pairs that are grouped and shown. */
  readonly least: number;
}

export function similarityReport(
  { pairs, leftOut, count = pairs.length }: Comparison,
  { title, least }: ReportOptions,
): string {
  const shown = pairs.filter(({ similarity }) => similarity >= least).slice(0, REPORT_PAIRS_MAX);
  const groups = groupsOf(shown).filter((group) => group.length > 2);
  return `<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>${escapeHtml(title)}</title><style>${STYLE}</style>
<h1>${escapeHtml(title)}</h1>
<p>${count} pairs compared; the ${shown.length} most alike below. A high place is a reason to read both programs, not a proof.
Marked lines compute the same thing, rarely seen in others' solutions.</p>
${leftOut.length === 0 ? "" : `<p>Not compared, because their language is not supported: ${leftOut.map(({ name }) => escapeHtml(name)).join(", ")}</p>`}
${groups.length === 0 ? "" : `<h2>Groups</h2><ul>${groups.map((group) => `<li>${group.map(escapeHtml).join(" · ")}</li>`).join("")}</ul>`}
<h2>Pairs</h2>
${shown.map(pairHtml).join("\n")}
</html>
`;
}

function pairHtml({ left, right, similarity, shared }: SimilarPair): string {
  const marks = shared.slice(0, MARKS_MAX);
  const columns = [
    { solution: left, lines: marks.map((each) => each.left) },
    { solution: right, lines: marks.map((each) => each.right) },
  ];
  const sides = columns.map(
    ({ solution, lines }) =>
      `<div><h3>${escapeHtml(solution.name)}</h3><pre>${sourceHtml(solution.text, lines)}</pre></div>`,
  );
  return `<details><summary><meter min="0" max="1" value="${similarity.toFixed(3)}"></meter> <b>${Math.round(100 * similarity)} %</b>
${escapeHtml(left.name)} <span>and</span> ${escapeHtml(right.name)}</summary><div class="pair">${sides.join("")}</div></details>`;
}

function sourceHtml(text: string, marks: readonly Lines[]): string {
  const marked = new Set<number>();
  // A long statement is highlighted only at its start, because its parts have their own marks.
  for (const { from, to } of marks) if (to - from < 3) for (let line = from; line <= to; line += 1) marked.add(line);
  return text
    .split(/\r\n?|\n/)
    .map((line, index) => (marked.has(index + 1) ? `<mark>${escapeHtml(line)}</mark>` : escapeHtml(line)))
    .join("\n");
}

/** Solutions that are connected by the pairs. */
function groupsOf(pairs: readonly SimilarPair[]): readonly (readonly string[])[] {
  const groups = new Map<string, Set<string>>();
  for (const { left, right } of pairs) {
    const one = groups.get(left.name) ?? new Set([left.name]);
    const other = groups.get(right.name) ?? new Set([right.name]);
    const joined = new Set([...one, ...other]);
    for (const name of joined) groups.set(name, joined);
  }
  return [...new Set(groups.values())].map((group) => [...group].toSorted());
}

const STYLE = `:root{color-scheme:light dark;font:16px/1.5 system-ui,sans-serif}body{max-width:1500px;margin:auto;padding:1rem}
summary{cursor:pointer;padding:.4rem 0}summary span{opacity:.6}details{border-top:1px solid #8884}
.pair{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(100%,30rem),1fr));gap:1rem}h3{font-size:1rem;overflow-wrap:anywhere}
pre{overflow:auto;font:13px/1.45 ui-monospace,monospace;tab-size:4;border:1px solid #8884;border-radius:6px;padding:.6rem}
mark{background:#f5c84255;color:inherit;box-shadow:-.6rem 0 #f5c842}`;
