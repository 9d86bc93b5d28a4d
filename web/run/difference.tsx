/** Shows the program's output next to the expected output and marks the differences. */
import { t } from "../texts/index.ts";
import { rowsOf } from "./rows.ts";

export function Difference({ mine, expected }: { readonly mine: string; readonly expected: string }) {
  const words = t().run;
  return (
    <div class="difference" role="table" aria-label={`${words.output}, ${words.expected}`}>
      <div role="row" class="difference-head">
        <span role="columnheader">{words.output}</span>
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
