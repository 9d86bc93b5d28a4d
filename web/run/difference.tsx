/** Shows the program's output next to the expected output and marks the differences. */
import type { CheckerMessage } from "../../protocol/model/checker-messages.ts";
import { aroundDifference, type Excerpt } from "../../protocol/model/run-description.ts";
import { t } from "../texts/index.ts";
import { rowsOf } from "./rows.ts";

/** A short output is shown whole, and a longer one from just before its first difference. */
const LINES_MAX = 60;

interface DifferenceProps {
  readonly mine: string;
  readonly expected: string;
  readonly mismatch?: CheckerMessage | undefined;
  /** The heading of `mine`, if the reader is not its author. */
  readonly title?: string;
}

export function Difference({ mine, expected, mismatch, title = t().run.output }: DifferenceProps) {
  const words = t().run;
  const around = aroundDifference({ output: mine, expected, mismatch }, LINES_MAX);
  const sides = [around.output, around.expected];
  return (
    <div class="difference" role="table" aria-label={`${title}, ${words.expected}`}>
      <div role="row" class="difference-head">
        <span role="columnheader">{title}</span>
        <span role="columnheader">{words.expected}</span>
      </div>
      <LeftOut ranges={sides.map(({ before }) => [0, before])} />
      {rowsOf(textOf(around.output), textOf(around.expected)).map((row, index) => (
        <div key={index} role="row" class={row.isSame ? "" : "differs"}>
          <code role="cell">
            {row.mine ?? ""}
            {!row.isSame && <span class="visually-hidden"> ({words.differs})</span>}
          </code>
          <code role="cell">{row.expected ?? ""}</code>
        </div>
      ))}
      <LeftOut ranges={sides.map(({ before, lines, after }) => [before + lines.length, after])} />
    </div>
  );
}

function textOf({ lines }: Excerpt): string {
  return lines.map((line) => `${line}\n`).join("");
}

/** The numbers of the lines that each side leaves out, which need no translation. */
function LeftOut({ ranges }: { readonly ranges: readonly (readonly [start: number, count: number])[] }) {
  if (ranges.every(([, count]) => count === 0)) return null;
  return (
    <div role="row" class="muted" title={t().run.cut}>
      {ranges.map(([start, count], side) => (
        <code key={side} role="cell">
          {count > 0 && `⋯ ${start + 1}–${start + count} ⋯`}
        </code>
      ))}
    </div>
  );
}
