/** The scoreboard's state: the time shown and the filters. */
import { computed, effect, signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import {
  type Board,
  boardOf,
  type BoardPart,
  type BoardRow,
  elapsedMs,
  FAVOURITE_CHARACTERS,
  FAVOURITES_MAX,
  FILTER_CHARACTERS_MAX,
  type FilterChoices,
  filterChoicesOf,
  instantOf,
  type JudgedSubmission,
  PART_ROWS_MAX,
  partOf,
  type Standings,
} from "../../protocol/contest/index.ts";
import { resource } from "../resource.ts";
import { hello, isArchived, status } from "../state/contest.ts";
import { stored } from "../state/settings.ts";
import { useResource } from "../use-resource.ts";
import { useBoardPart } from "../state/board-part.ts";
import { isPaged, isStandingsKnown, ownStandings, refreshStandings, standings } from "../state/standings.ts";
import { now } from "../state/time.ts";

/** Team ids. */
export const favourites = stored<readonly string[]>(
  "favourites",
  [],
  (value) => Array.isArray(value) && value.every((each) => typeof each === "string"),
);
export const search = signal("");
/** Empty shows all teams. */
export const division = signal("");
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

const isPast = computed(() => moment.value !== null);
effect(() => void (isPast.value && refreshStandings()));

/** A paged scoreboard loads all submissions only to look at the past. */
const whole = computed(() => {
  if (hello.value === null) return null;
  const isWanted = isPaged.value ? isPast.value : isStandingsKnown() || hasPainted.value || top.fault !== null;
  return isWanted ? standings.value : null;
});

/** The elapsed contest time, in ms. */
export const span = computed(() => {
  const rules = (isPaged.value ? ownStandings : whole).value?.fold.rules;
  return rules === undefined ? 0 : Math.max(0, Math.min(rules.durationMs, elapsedMs(rules, now.value)));
});

/** The top rows are loaded separately, because they arrive much sooner than the full standings. */
const TOP = 60;
const top = resource("board", { top: TOP });
// Starts loading before the node's hello if the scoreboard was opened directly.
if (hello.peek() === null) top.readEarly();

/** False while only the top rows are loaded. */
export const isWhole = computed(() => isPaged.value || (board.value !== null && whole.value !== null));

/** The scoreboard that this page computes. Null until the first rows are known. */
const board = computed<Board | null>(() => {
  if (isPaged.value && whole.value === null) return null;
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

const filter = computed(() => ({
  search: search.value.slice(0, FILTER_CHARACTERS_MAX),
  ...(division.value !== "" && { division: division.value }),
  category: category.value,
  organization: organization.value,
  favourites: isOnlyFavourites.value ? favourites.value.map((team) => team.slice(-FAVOURITE_CHARACTERS)) : null,
}));

/** Rows are requested in steps, with one to spare on each side, so that slow scrolling shows no gaps. */
const STEP = 20;
const [firstRow, lastRow] = [signal(0), signal(2 * STEP)];

export function showRows(first: number, last: number): void {
  firstRow.value = Math.max(0, Math.floor(first / STEP) - 1) * STEP;
  lastRow.value = (Math.max(1, Math.ceil(last / STEP)) + 1) * STEP;
}

export const request = computed(() => ({
  from: firstRow.value,
  count: Math.min(PART_ROWS_MAX, lastRow.value - firstRow.value),
  filter: filter.value,
  ...(showsUnfrozen.value && { full: true }),
}));
const received = signal<BoardPart | null>(null);
const part = computed(() => (board.value === null ? received.value : partOf(board.value, ownTeam.value, filter.value)));

/** The rows that match the filters: all of them, or those near the screen. Null until the first ones are known. */
export function useRows(): BoardPart | null {
  useBoardPart(request, received);
  return part.value;
}

export function useFilterChoices(): FilterChoices {
  const reply = useResource("board-filters", {});
  return (isPaged.value ? reply.value?.choices : undefined) ?? filterChoicesOf(board.value?.rows ?? []);
}

/** Submissions of one team, newest first. Null until they are loaded. */
export function useAttempts({ team }: BoardRow): readonly JudgedSubmission[] | null {
  const reply = useResource("standings", { packed: false, of: team });
  const cells = JSON.stringify(received.value?.board.rows.find((row) => row.team === team)?.cells);
  useEffect(() => void (reply.isKnown && reply.reload()), [cells]);
  const known = ownStandings.value;
  const made = isPaged.value ? reply.value?.standings?.submissions : (known?.fold.submissions.get(team) ?? []);
  if (known === null || made === undefined) return null;
  const until = moment.value === null ? null : instantOf(known.fold.rules, moment.value);
  return made.filter(({ at }) => until === null || at < until).toSorted((a, b) => b.at - a.at || b.index - a.index);
}

/** A static website has its own list of published programs. */
export const areProgramsPublished = computed(() => {
  const { final, secrecy } = status.value ?? {};
  const wereSecret = secrecy?.level === "solvers" || secrecy?.level === "organizers";
  return !import.meta.site && !isArchived.value && final === true && wereSecret && secrecy.keys === "published";
});
