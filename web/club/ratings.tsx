/** Members with their ratings. Each row has a small curve, and opens a large one. */
import { useState } from "preact/hooks";
import type { Ratings } from "../../src/api/views/index.ts";
import { Table } from "../parts/table.tsx";
import { clubTexts } from "../texts/en/club.ts";

type Row = Ratings["rows"][number];

/** Everyone starts here. */
const START = 1500;
const SMALL = { width: 120, height: 24, margin: 3 };
const LARGE = { width: 640, height: 200, margin: 28 };
/** With more rounds, the figures above the points would overlap. */
const LABELLED_MAX = 16;

const keyOf = ({ place, name }: Row): string => `${place} ${name}`;

export function RatingsTable({ ratings: { rounds, rows } }: { readonly ratings: Ratings }) {
  const words = clubTexts();
  const [chosen, choose] = useState<string | null>(null);
  const shown = rows.find((row) => keyOf(row) === chosen) ?? rows.find(({ isOwn }) => isOwn) ?? rows[0];
  if (shown === undefined) return null;
  const columns = [
    { label: words.rank, isNumber: true },
    { label: words.member },
    { label: words.rating, isNumber: true },
    { label: words.curve },
  ];
  return (
    <div class="ratings">
      <figure class="card padded">
        <figcaption>
          <bdi>{shown.name}</bdi> <strong>{shown.rating}</strong>
        </figcaption>
        <Curve row={shown} rounds={rounds} isLarge />
      </figure>
      <div class="card">
        <Table caption={words.ratings} columns={columns}>
          {rows.map((row, index) => (
            <tr key={index} aria-current={row.isOwn || undefined}>
              <td class="number">{row.place}</td>
              <td>
                <button
                  type="button"
                  class="button plain compact"
                  aria-pressed={row === shown}
                  onClick={() => choose(keyOf(row))}
                >
                  {row.name}
                </button>
              </td>
              <td class="number">
                <strong>{row.rating}</strong>
              </td>
              <td>
                <Curve row={row} rounds={rounds} />
              </td>
            </tr>
          ))}
        </Table>
      </div>
    </div>
  );
}

interface CurveProps {
  readonly row: Row;
  readonly rounds: readonly string[];
  readonly isLarge?: boolean;
}

function Curve({ row: { curve }, rounds, isLarge = false }: CurveProps) {
  const { width, height, margin } = isLarge ? LARGE : SMALL;
  const rated = curve.flatMap((rating, round) => (rating === null ? [] : [{ rating, round }]));
  const all = [START, ...rated.map(({ rating }) => rating)];
  const [low, high] = [Math.min(...all), Math.max(...all)];
  const x = (round: number): number => margin + ((round + 1) / rounds.length) * (width - 2 * margin);
  const y = (rating: number): number => height - margin - ((rating - low) / (high - low || 1)) * (height - 2 * margin);
  const line = [{ rating: START, round: -1 }, ...rated].map(({ rating, round }) => `${x(round)},${y(rating)}`);
  const labels = rated.map(({ rating, round }) => `${rounds[round]}: ${rating}`);
  return (
    <svg
      class={isLarge ? "rating-curve large" : "rating-curve"}
      viewBox={`0 0 ${width} ${height}`}
      role="img"
      aria-label={isLarge ? labels.join(", ") : labels.at(-1)}
    >
      <line x1={0} x2={width} y1={y(START)} y2={y(START)} />
      <polyline points={line.join(" ")} />
      {isLarge &&
        rated.map(({ rating, round }, index) => (
          <g key={round}>
            <title>{labels[index]}</title>
            <circle cx={x(round)} cy={y(rating)} r={4} />
            {rounds.length <= LABELLED_MAX && (
              <text x={x(round)} y={y(rating) - 10}>
                {rating}
              </text>
            )}
          </g>
        ))}
    </svg>
  );
}
