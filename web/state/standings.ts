/** The data behind the scoreboard: all logged submissions, updated by events. */
import { computed, effect, signal } from "@preact/signals";
import { boardOf, newStandings, packedOne, record, type Standings, unpacked } from "../../src/contest/index.ts";
import { onEvent } from "../events.ts";
import { resource } from "../resource.ts";

export interface KnownStandings {
  /** `record` mutates this. A new {@link KnownStandings} object notifies the views. */
  readonly fold: Standings;
  /** Results from this instant on are hidden. Null if there is no freeze. */
  readonly hiddenFrom: number | null;
  /** The number of committed blocks that these standings include. */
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

/** Null until loaded. The first read triggers the request. */
export const standings = computed<KnownStandings | null>(() => {
  void revision.value;
  return folded.value === null ? null : { ...folded.value };
});

/** Whether {@link standings} can be read without asking the node. */
export function isStandingsKnown(): boolean {
  return reply.isKnown;
}

/** The standings can be megabytes, so they are prefetched while the page is idle. */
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
