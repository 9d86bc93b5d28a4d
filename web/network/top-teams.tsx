/** The head of the scoreboard, beside the network. */
import { type Board, type BoardCell, divisionStarts, lineOfPlace } from "../../protocol/contest/index.ts";
import { totalPoints } from "../parts/quantity.ts";
import { networkTexts } from "../texts/en/network.ts";
import { isExcluded, isSelf } from "./state.ts";
import { ExcludedMark } from "./excluded-mark.tsx";
import { boardTexts } from "../texts/en/board.ts";

const ROW_REM = 1.5;
/** With more problems, only the totals fit. */
const PROBLEMS_MAX = 8;

export function TopTeams({ board: { rows, problems, rules, scorePrecision } }: { readonly board: Board }) {
  const divisions = divisionStarts(rows);
  return (
    <section class="card top-teams">
      <h2>
        <a href="/board">{networkTexts().scoreboard}</a>
      </h2>
      <ol style={{ height: `${(rows.length + divisions.length) * ROW_REM}rem` }}>
        {divisions.map(({ division, place }, index) => (
          <li key={place} style={{ transform: `translateY(${(place + index) * ROW_REM}rem)` }}>
            <span />
            <bdi class="muted">{division ?? boardTexts().teams.noDivision}</bdi>
          </li>
        ))}
        {rows.map((row, place) => (
          <li
            key={row.team}
            class={isSelf(row.team) ? "own" : undefined}
            style={{ transform: `translateY(${lineOfPlace(divisions, place) * ROW_REM}rem)` }}
          >
            <span class="muted">{row.rank || "–"}</span>
            <bdi>{row.displayName}</bdi>
            <ExcludedMark team={row.team} />
            {problems.length <= PROBLEMS_MAX &&
              row.cells.map((cell, index) => (
                <span key={cell.problem} class={`top-cell ${classOf(cell)}`} aria-hidden="true">
                  {problems[index]?.label}
                </span>
              ))}
            <strong>{rules === "icpc" ? row.solved : totalPoints(row.pointsMicros, scorePrecision)}</strong>
          </li>
        ))}
      </ol>
      {rows.some(({ team }) => isExcluded(team)) && <p class="muted small">{networkTexts().excludedMore}</p>}
    </section>
  );
}

function classOf({ solved, pending, attempts, pointsMicros }: BoardCell): string {
  if (solved) return "tone-good";
  if (pending > 0) return "tone-pending";
  if (pointsMicros > 0) return "tone-slow";
  return attempts > 0 ? "tone-bad" : "";
}
