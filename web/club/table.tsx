/**
 * A club's standings. In a browser, each round's name leads to that round.
 *
 * In a `Season`, `best` is how many of a member's rounds count (null for all), `count` is how many people are ranked,
 * and `hiddenRounds` are still frozen. Without `hasPoints`, the figures are numbers of solved problems.
 */
import { contestPath } from "../../protocol/model/contest-path.ts";
import type { Season } from "../../src/api/views/index.ts";
import { urlAt } from "../base.ts";
import { points } from "../parts/quantity.ts";
import { clubTexts } from "../texts/en/club.ts";

/** `points` formats millionths of a point. */
const figure = (value: number): string => points(value * 1e6);

export function SeasonTable({ season, hasLinks }: { readonly season: Season; readonly hasLinks: boolean }) {
  const words = clubTexts();
  const { best, count, hasPoints, hiddenRounds, rounds, rows } = season;
  const notes = [
    ...hiddenRounds.map(words.hidden),
    ...(best === null ? [] : [words.best(best)]),
    ...(count > rows.length ? [words.cut(count)] : []),
  ].join(" ");
  if (rounds.length === 0) return <p class="card empty">{hiddenRounds.length === 0 ? words.noRounds : notes}</p>;
  return (
    <>
      <div class="card table-scroll" role="region" aria-label={words.standings} tabIndex={0}>
        <table class="table">
          <thead>
            <tr>
              <th scope="col">{words.rank}</th>
              <th scope="col">{words.member}</th>
              <th scope="col">{hasPoints ? words.points : words.solved}</th>
              {!hasPoints && <th scope="col">{words.penalty}</th>}
              {rounds.map(({ contest, name, isElsewhere }) => (
                <th key={contest} scope="col">
                  {hasLinks && !isElsewhere ? (
                    <a href={urlAt(contestPath(contest), "/board")} data-leaves>
                      {name}
                    </a>
                  ) : (
                    name
                  )}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row, index) => (
              <tr key={index} aria-current={row.isOwn || undefined}>
                <td>{row.rank}</td>
                <td>{row.isOwn ? <strong>{row.name}</strong> : row.name}</td>
                <td>
                  <strong>{figure(row.total)}</strong>
                </td>
                {!hasPoints && <td class="muted">{row.penalty}</td>}
                {row.points.map((value, round) => (
                  <td key={round}>{value === null ? "" : figure(value)}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {notes !== "" && <p class="muted small">{notes}</p>}
    </>
  );
}
