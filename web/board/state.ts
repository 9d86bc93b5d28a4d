/** The scoreboard's state: the time shown and the filters. */
import { computed, signal } from "@preact/signals";
import {
  type Board,
  boardOf,
  type BoardRow,
  elapsedMs,
  instantOf,
  type JudgedSubmission,
  type Standings,
} from "../../src/contest/index.ts";
import { resource } from "../resource.ts";
import { hello } from "../state/contest.ts";
import { stored } from "../state/settings.ts";
import { isStandingsKnown, standings } from "../state/standings.ts";
import { now } from "../state/time.ts";

const FAVOURITES_MAX = 1_000;

/** Team ids. */
export const favourites = stored<readonly string[]>(
  "favourites",
  [],
  (value) => Array.isArray(value) && value.every((each) => typeof each === "string"),
);
export const search = signal("");
/** Empty shows all teams. */
export const category = signal("");
export const organization = signal("");
export const isOnlyFavourites = signal(false);
/** The contest time shown, in ms. Null for the live scoreboard. */
export const moment = signal<number | null>(null);

export function toggleFavourite(team: string): void {
  const others = favourites.value.filter((each) => each !== team);
  favourites.value = others.length < favourites.value.length ? others : [...others, team].slice(-FAVOURITES_MAX);
}

/** Whether an organizer views the unfrozen results. It applies to this tab only and is not stored. */
export const showsUnfrozen = signal(false);

/** The full standings can be megabytes, so they are loaded only after the first rows were painted. */
export const hasPainted = signal(false);

const whole = computed(() => (isStandingsKnown() || hasPainted.value || top.fault !== null ? standings.value : null));

/** The elapsed contest time, in ms. */
export const span = computed(() => {
  const rules = whole.value?.fold.rules;
  return rules === undefined ? 0 : Math.max(0, Math.min(rules.durationMs, elapsedMs(rules, now.value)));
});

/** The top rows are loaded separately, because they arrive much sooner than the full standings. */
const TOP = 60;
const top = resource("board", { top: TOP });
// Starts loading before the node's hello if the scoreboard was opened directly.
if (hello.peek() === null) top.readEarly();

/** False while only the top rows are loaded. */
export const isWhole = computed(() => board.value !== null && whole.value !== null);

/** Null until the first rows are known. */
export const board = computed<Board | null>(() => {
  if (!isStandingsKnown() && top.value === null && top.fault === null) return null;
  const known = whole.value;
  if (known === null) return top.value?.board ?? null;
  const { fold } = known;
  const hiddenFrom = showsUnfrozen.value ? null : known.hiddenFrom;
  if (moment.value === null) return boardOf(fold, hiddenFrom);
  return pastBoard(fold, moment.value, hiddenFrom);
});

/** Hides later submissions, and does not count them as pending either. */
function pastBoard(fold: Standings, elapsed: number, hiddenFrom: number | null): Board {
  const until = Math.min(
    instantOf(fold.rules, elapsed) ?? Number.MAX_SAFE_INTEGER,
    hiddenFrom ?? Number.MAX_SAFE_INTEGER,
  );
  const shown = boardOf({ ...fold, shown: undefined }, until);
  const rows = shown.rows.map((row) => ({ ...row, cells: row.cells.map((cell) => ({ ...cell, pending: 0 })) }));
  return { ...shown, frozen: false, rows };
}

export const ownTeam = computed(() => hello.value?.node ?? null);

/** The rows that match the filters. */
export const rows = computed<readonly BoardRow[]>(() => {
  const all = board.value?.rows ?? [];
  const wanted = search.value.trim().toLocaleLowerCase();
  const marked = isOnlyFavourites.value ? new Set([...favourites.value, ownTeam.value]) : undefined;
  if (wanted + category.value + organization.value === "" && marked === undefined) return all;
  return all.filter(
    (row) =>
      marked?.has(row.team) !== false &&
      [row.category, ""].includes(category.value) &&
      [row.organization, ""].includes(organization.value) &&
      [row.displayName, row.organization, row.members].join("\n").toLocaleLowerCase().includes(wanted),
  );
});

/** Submissions of one team, newest first. */
export function attemptsOf(team: BoardRow["team"]): readonly JudgedSubmission[] {
  const known = standings.value;
  if (known === null) return [];
  const until = moment.value === null ? null : instantOf(known.fold.rules, moment.value);
  return (known.fold.submissions.get(team) ?? [])
    .filter(({ at }) => until === null || at < until)
    .toSorted((a, b) => b.at - a.at || b.index - a.index);
}
