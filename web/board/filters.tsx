/** Filters the scoreboard by division, category and organization. */
import type { Signal } from "@preact/signals";
import { category, division, organization, useFilterChoices } from "./state.ts";
import { boardTexts } from "../texts/en/board.ts";

export function Filters() {
  const choices = useFilterChoices();
  return (
    <div class="board-filters">
      <Filter choices={choices.division ?? []} field="division" chosen={division} />
      <Filter choices={choices.category} field="category" chosen={category} />
      <Filter choices={choices.organization} field="organization" chosen={organization} />
    </div>
  );
}

interface FilterProps {
  readonly choices: readonly string[];
  readonly field: "division" | "category" | "organization";
  readonly chosen: Signal<string>;
}

function Filter({ choices, field, chosen }: FilterProps) {
  const words = boardTexts().teams;
  // The chosen value stays on offer after it is renamed, so that the filter can be cleared.
  const values = new Set([...choices, chosen.value].filter(Boolean));
  if (values.size === 0) return null;
  return (
    <select
      class="input"
      aria-label={words[field]}
      value={chosen.value}
      onChange={(event) => (chosen.value = event.currentTarget.value)}
    >
      <option value="">{words.all[field]}</option>
      {[...values]
        .sort((a, b) => a.localeCompare(b, undefined, { numeric: true }))
        .map((value) => (
          <option key={value}>{value}</option>
        ))}
    </select>
  );
}
