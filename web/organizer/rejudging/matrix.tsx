/** A matrix of old against new verdicts. Clicking a cell filters the list of submissions. */
import type { RejudgingPreview } from "../../../sessions/index.ts";
import { VERDICTS, type Verdict } from "../../../protocol/model/verdict.ts";
import { toneOf } from "../../parts/verdict.tsx";
import { t } from "../../texts/index.ts";
import { rejudgingTexts } from "../../texts/en/organizer/rejudging.ts";

export interface Way {
  readonly before: Verdict;
  readonly after: Verdict;
}

interface MatrixProps {
  readonly verdicts: RejudgingPreview["verdicts"];
  readonly chosen: Way | null;
  readonly onChoose: (way: Way | null) => void;
}

export function Matrix({ verdicts, chosen, onChoose }: MatrixProps) {
  const words = rejudgingTexts();
  const names = t().verdicts;
  const of = (side: keyof Way): readonly Verdict[] =>
    VERDICTS.filter((verdict) => verdicts.some((each) => each[side] === verdict));
  const [rows, columns] = [of("before"), of("after")];
  if (rows.length === 0) return null;
  const field = (before: Verdict, after: Verdict) => {
    const count = verdicts.find((each) => each.before === before && each.after === after)?.submissions ?? 0;
    if (count === 0) return null;
    if (before === after) return <span class="muted">{count}</span>;
    const isChosen = chosen?.before === before && chosen.after === after;
    return (
      <button
        type="button"
        class={`verdict tone-${toneOf(after)}`}
        aria-pressed={isChosen}
        aria-label={words.matrixCell(names[before], names[after], count)}
        onClick={() => onChoose(isChosen ? null : { before, after })}
      >
        {count}
      </button>
    );
  };
  return (
    <div class="card table-scroll">
      <table class="table rejudging-matrix">
        <caption class="visually-hidden">{words.matrix}</caption>
        <thead>
          <tr>
            <th scope="col">
              {words.columns.before} ↓ {words.columns.after} →
            </th>
            {columns.map((verdict) => (
              <th key={verdict} scope="col">
                {names[verdict]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((before) => (
            <tr key={before}>
              <th scope="row">{names[before]}</th>
              {columns.map((after) => (
                <td key={after}>{field(before, after)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
