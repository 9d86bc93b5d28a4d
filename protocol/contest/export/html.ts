/** The standings as one self-contained HTML page without scripts or links. */
import { formatExactPoints, formatMeasured } from "../../model/format.ts";
import { counted, escapeHtml } from "../../model/index.ts";
import type { BoardCell, BoardRow } from "../board.ts";
import { type ExportedStandings, oneLine, triesOf } from "./model.ts";
import { pageColumns } from "./team-columns.ts";
import { rankText } from "../team-details.ts";
import { confirmationsText } from "../../model/confirmation-counts.ts";
import { differenceTexts, type MajorityCounts, majorityText } from "../../model/majority-counts.ts";
import { LATE_FACTS_TEXT, resultsAgeText } from "../../model/results-age.ts";
import { resultNoteLines } from "../result-notes.ts";
import { sectionsOf } from "../divisions.ts";

function majorityHtml(counts: MajorityCounts | undefined): string {
  const lines = counts === undefined ? [] : [majorityText(counts), ...differenceTexts(counts)];
  return lines.map((line) => `\n<p>${htmlLine(line)}.</p>`).join("");
}

export function htmlLine(text: string): string {
  return escapeHtml(oneLine(text));
}

/** The first rule is for Excel, which reads `=…` in a cell of a page as a formula. */
const STYLE = `
h1, th, .name, .solved, .first, .tried, .pending { mso-number-format: "\\@"; }
:root { color-scheme: light dark; }
body { font: 16px/1.4 system-ui, sans-serif; margin: 2rem auto; max-width: 80rem; padding: 0 1rem; }
table { border-collapse: collapse; width: 100%; }
caption { text-align: left; padding-bottom: .5rem; }
th, td { border-bottom: 1px solid #8885; padding: .35rem .5rem; text-align: center; white-space: nowrap; }
th[scope=row], .name { text-align: left; white-space: normal; overflow-wrap: anywhere; }
.solved { background: #1a7f3733; font-weight: 600; }
.first { background: #1a7f3788; font-weight: 700; }
.tried { background: #cf222e33; }
.pending { background: #9a670033; }
@media print { body { margin: 0; max-width: none; } }`;

export function standingsHtml({ contestName, board, confirmations, majority, age, notes }: ExportedStandings): string {
  const icpc = board.rules === "icpc";
  const problems = board.problems.map(
    ({ label, name }) => `<th scope="col"><abbr title="${htmlLine(name)}">${htmlLine(label)}</abbr></th>`,
  );
  const score = icpc ? '<th scope="col">Solved</th><th scope="col">Penalty</th>' : '<th scope="col">Points</th>';
  const { measure } = board;
  const measureHead =
    measure === undefined ? "" : `<th scope="col">${measure.of === "time" ? "Run time" : "Memory"}</th>`;
  const extra = pageColumns(board.rows);
  const headings = extra.map(
    ({ heading }) => `<th scope="col" class="name">${heading.charAt(0).toUpperCase()}${heading.slice(1)}</th>`,
  );
  const rowHtml = (row: BoardRow): string => {
    const details = extra.map((column) => `<td class="name">${htmlLine(column.of(row))}</td>`).join("");
    const figures = icpc
      ? `<td>${row.solved}</td><td>${row.penaltyMinutes}</td>`
      : `<td>${formatExactPoints(row.pointsMicros)}</td>`;
    const measured =
      measure === undefined
        ? ""
        : `<td>${row.measured === undefined ? "" : formatMeasured(row.measured, measure.of)}</td>`;
    const cells = row.cells.map((cell) => cellHtml(cell, icpc));
    return `<tr><td>${rankText(row)}</td><th scope="row" title="${htmlLine(row.team)}">${htmlLine(row.displayName)}</th>${details}${figures}${measured}${cells.join("")}</tr>`;
  };
  const columns = 2 + extra.length + (icpc ? 2 : 1) + (measure === undefined ? 0 : 1) + problems.length;
  const rows = sectionsOf(board.rows).flatMap(({ heading, rows: own }) => [
    ...(heading === null ? [] : [`<tr><th colspan="${columns}" class="name"><h2>${htmlLine(heading)}</h2></th></tr>`]),
    ...own.map(rowHtml),
  ]);
  const state = board.frozen
    ? "The scoreboard is frozen: the latest results are not shown."
    : counted(board.rows.length, "team");
  const footnotes = (notes == null ? [] : resultNoteLines(notes)).map(
    (line) => `\n<p>${htmlLine(line.charAt(0).toUpperCase() + line.slice(1))}.</p>`,
  );
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${htmlLine(contestName)}</title>
<style>${STYLE}
</style>
</head>
<body>
<h1>${htmlLine(contestName)}</h1>${age === undefined ? "" : `\n<p>These results are ${resultsAgeText(age, board.frozen)}${age.hasLateFacts ? `, but ${LATE_FACTS_TEXT}` : ""}.</p>`}
<table>
<caption>${state}</caption>
<thead><tr><th scope="col">Rank</th><th scope="col" class="name">Team</th>${headings.join("")}${score}${measureHead}${problems.join("")}</tr></thead>
<tbody>
${rows.join("\n")}
</tbody>
</table>${confirmations === undefined ? "" : `\n<p>${confirmationsText(confirmations)}.</p>`}${majorityHtml(majority)}${footnotes.join("")}
</body>
</html>
`;
}

/** The text repeats what the colour means. */
function cellHtml(cell: BoardCell, icpc: boolean): string {
  const tries = triesOf(cell);
  if (tries === 0) return "<td></td>";
  if (!icpc) {
    const kind = cell.solved ? "solved" : cell.pending > 0 ? "pending" : "tried";
    return `<td class="${kind}">${formatExactPoints(cell.pointsMicros)}${cell.pending > 0 ? " ?" : ""}</td>`;
  }
  if (cell.solved) {
    const wrong = cell.attempts - 1;
    const title = cell.first ? ' title="first to solve"' : "";
    return `<td class="${cell.first ? "first" : "solved"}"${title}>+${wrong > 0 ? wrong : ""} (${cell.minutes ?? 0})${cell.first ? " ★" : ""}</td>`;
  }
  if (cell.pending > 0)
    return `<td class="pending" title="${cell.pending} not judged or not shown">${cell.attempts} + ${cell.pending} ?</td>`;
  return `<td class="tried">−${cell.attempts}</td>`;
}
