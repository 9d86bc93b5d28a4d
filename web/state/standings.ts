/** The data behind the scoreboard: the logged submissions, updated by events. */
import { computed, effect, type ReadonlySignal, signal } from "@preact/signals";
import {
  boardOf,
  newStandings,
  packedOne,
  record,
  type Standings,
  unpacked,
} from "../../protocol/contest/scoring/index.ts";
import { onEvent } from "../events.ts";
import type { ReplyOf } from "../node.ts";
import { type Resource, resource } from "../resource.ts";
import { hello, isArchived } from "./contest.ts";

export interface KnownStandings {
  /** `record` mutates this. A new {@link KnownStandings} object notifies the views. */
  readonly fold: Standings;
  /** Results from this instant on are hidden. Null if there is no freeze. */
  readonly hiddenFrom: number | null;
  /** The number of committed blocks that these standings include. */
  readonly blocks: number;
}

/** A guest's or an organizer's page reads only its own submissions, and the rows that it shows (`board-part.ts`). */
export const isPaged = computed(
  () => hello.value?.isPaged === true || (hello.value?.organizes === true && !isArchived.value),
);

/** A guest's stream leaves out the other teams' submissions. */
export const hasPagedStream = (): boolean => hello.peek()?.isPaged === true;

const whole = resource("standings", () => ({ packed: true, ...(hasPagedStream() && { isHistory: true }) }), {
  isLarge: true,
});

/** Null until loaded. The first read triggers the request. On a paged stream, other teams stay as they were read. */
export const standings = followed(whole);

const alone = followed(resource("standings", () => ({ packed: true, of: hello.peek()?.node ?? "" })));

/** The rules, the freeze and at least the user's own team. */
export const ownStandings = computed(() => (hello.value === null ? null : (isPaged.value ? alone : standings).value));

/** Whether {@link standings} can be read without asking the node. */
export function isStandingsKnown(): boolean {
  return whole.isKnown;
}

/** Call this when a view that needs all teams opens. */
export function refreshStandings(): void {
  if (hasPagedStream() && whole.isKnown) void whole.reload();
}

/** The standings can be megabytes, so they are prefetched while the page is idle. */
const QUIET_MS = 1_500;

let isPrepared = false;

onEvent((event) => {
  if (event.type !== "hello" || event.node === null || event.isPaged === true || event.organizes === true || isPrepared)
    return;
  isPrepared = true;
  setTimeout(() => effect(() => void (whole.value !== null && setTimeout(prepare, 0))), QUIET_MS);
});

function prepare(): void {
  const read = standings.peek();
  if (read !== null) boardOf(read.fold, read.hiddenFrom);
}

function followed(reply: Resource<ReplyOf<"standings">>): ReadonlySignal<KnownStandings | null> {
  const revision = signal(0);
  const folded = computed(() => {
    const read = reply.value?.packed ?? null;
    if (read === null) return null;
    const fold = newStandings(read.rules, read.teams);
    for (const submission of unpacked(read)) record(fold, submission);
    return { fold, hiddenFrom: read.hiddenFrom, blocks: read.blocks };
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

  return computed(() => {
    void revision.value;
    return folded.value === null ? null : { ...folded.value };
  });
}
