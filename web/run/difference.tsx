/** Shows the program's output next to the expected output and marks the differences. */
import { t } from "../texts/index.ts";
import { rowsOf } from "./rows.ts";

interface DifferenceProps {
  readonly mine: string;
  readonly expected: string;
  /** The heading of `mine`, if the reader is not its author. */
  readonly title?: string;
}

export function Difference({ mine, expected, title = t().run.output }: DifferenceProps) {
  const words = t().run;
  return (
    <div class="difference" role="table" aria-label={`${title}, ${words.expected}`}>
      <div role="row" class="difference-head">
        <span role="columnheader">{title}</span>
        <span role="columnheader">{words.expected}</span>
      </div>
      {rowsOf(mine, expected).map((row, index) => (
        <div key={index} role="row" class={row.isSame ? "" : "differs"}>
          <code role="cell">
            {row.mine ?? ""}
            {!row.isSame && <span class="visually-hidden"> ({words.differs})</span>}
          </code>
          <code role="cell">{row.expected ?? ""}</code>
        </div>
      ))}
    </div>
  );
}
