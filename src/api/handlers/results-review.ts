/** The organizer's review of the results, the warning that follows a finalization, and the scoreboard's notes. */
import { setTimeout as sleep } from "node:timers/promises";
import {
  isCallingRoll,
  isClosed,
  type ParticipantState,
  type ResultsReview,
  reviewOf,
  standingDoubts,
} from "../../../sessions/index.ts";
import { type ResultNotes, resultNoteLines } from "../../../protocol/contest/index.ts";
import { hiddenFrom } from "../../../protocol/ledger/administration/orders.ts";
import { resultNotesOf } from "../../../protocol/ledger/facts/notes.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import { doubtText } from "../../../protocol/model/doubts.ts";
import { isHiddenFreeze } from "../../../protocol/model/hidden-scoreboard.ts";
import { namedDoubts } from "./guarded.ts";
import { namedAt, type ServiceNode } from "./node-info.ts";

/** A script may finalize in the first moment after the end, before anyone could answer the roll call. */
const ROLL_CALL_MS = 3000;
const POLL_MS = 100;
const NAMES_MAX = 20;

function unheardText({ unheard: { total, items } }: ResultsReview): string {
  const names = items.slice(0, NAMES_MAX).map(({ displayName }) => displayName);
  const more = total > names.length ? ` and ${total - names.length} more` : "";
  return `not heard since before the end: ${names.join(", ")}${more}`;
}

const isCalling = ({ state }: ServiceNode): boolean => state.live !== null && isCallingRoll(state, state.live);

/** What the results that were just finalized may lack or rest on. Each sentence is a line of its own. */
export async function finalizationWarnings(node: ServiceNode): Promise<readonly string[]> {
  for (let waitedMs = 0; waitedMs < ROLL_CALL_MS && isCalling(node); waitedMs += POLL_MS) await sleep(POLL_MS);
  const { state } = node;
  const review = namedAt(node, reviewOf(state));
  if (review === null || state.live === null) return [];
  const missing = namedDoubts(node, standingDoubts(state, state.live)).map(doubtText);
  if (review.unheard.total > 0) missing.push(unheardText(review));
  const notes = namedAt(node, resultNotesOf(state.live.ledger, state.now));
  const times = resultNoteLines({ ...notes, finalizations: [] });
  return [
    ...missing,
    ...(missing.length > 0 ? ["if more work arrives, you will be told, and can finalize again"] : []),
    ...times.map((line) => `${line}; review with: dikast contest times`),
  ];
}

/** Thousands of pages ask for the same notes, and they take a pass over all submissions. */
const known = new WeakMap<Ledger, { readonly at: number; readonly revision: number; readonly notes: ResultNotes }>();
const KEPT_MS = 1000;

/** Null if the viewer may not see the scoreboard. */
export function notesFor(state: ParticipantState, isOrganizer: boolean): ResultNotes | null {
  const { live, now } = state;
  if (live === null || isClosed(state)) return null;
  const { ledger } = live;
  const isHidden = isHiddenFreeze(live.basis.manifest.rules.freezeMs) && hiddenFrom(ledger, now) !== null;
  if (isHidden && !isOrganizer) return null;
  const revision = ledger.administration.orders.length;
  const cached = known.get(ledger);
  if (cached?.revision === revision && Math.abs(now - cached.at) < KEPT_MS) return cached.notes;
  const notes = resultNotesOf(ledger, now);
  known.set(ledger, { at: now, revision, notes });
  return notes;
}
