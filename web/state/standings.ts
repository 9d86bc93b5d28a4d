/** What the board is folded from: every submission that the log tells, kept up to date by events. */
import { computed, effect, signal } from "@preact/signals";
import { boardOf, newStandings, packedOne, record, type Standings, unpacked } from "../../src/contest/index.ts";
import { onEvent } from "../events.ts";
import { resource } from "../resource.ts";

export interface KnownStandings {
  /** Changed in place by `record`; a new {@link KnownStandings} each time tells the views. */
  readonly fold: Standings;
  /** Submissions from here on are hidden; null: none. */
  readonly hiddenFrom: number | null;
  /** Committed blocks that these standings know. */
  readonly blocks: number;
}

const reply = resource("standings", { packed: true });
const revision = signal(0);

const folded = computed(() => {
  const standings = reply.value?.packed ?? null;
  if (standings === null) return null;
  const fold = newStandings(standings.rules, standings.teams);
  for (const submission of unpacked(standings)) record(fold, submission);
  return { fold, hiddenFrom: standings.hiddenFrom, blocks: standings.blocks };
});

/** Null until they are known; the first reading asks the node. `boardOf(standings.value.fold, hiddenFrom)` gives the board. */
export const standings = computed<KnownStandings | null>(() => {
  void revision.value;
  return folded.value === null ? null : { ...folded.value };
});

/** Whether {@link standings} can be read without asking the node. */
export function isStandingsKnown(): boolean {
  return reply.isKnown;
}

/** Two thousand teams are megabytes: read while nothing else happens, so that the board is there when somebody opens it. */
const QUIET_MS = 1_500;

let isPrepared = false;

onEvent((event) => {
  if (event.type !== "hello" || event.node === null || isPrepared) return;
  isPrepared = true;
  setTimeout(() => {
    effect(() => {
      const read = folded.value;
      if (read !== null) setTimeout(() => void boardOf(read.fold, read.hiddenFrom), 0);
    });
  }, QUIET_MS);
});

onEvent((event) => {
  if (event.type !== "standings") return;
  const { submissions, hiddenFrom, blocks } = event;
  const isOnItsWay = reply.amend((value) => {
    if (value.packed == null) return value;
    const all = [...value.packed.submissions, ...submissions.map((each) => packedOne(each))];
    return { ...value, packed: { ...value.packed, submissions: all, hiddenFrom, blocks } };
  });
  const current = isOnItsWay || !reply.isKnown ? null : folded.peek();
  if (current === null) return;
  for (const submission of submissions) record(current.fold, submission);
  Object.assign(current, { hiddenFrom, blocks });
  revision.value += 1;
});
