/** Refuses to finalize while an open item could change a rank or a grade, and announces what was overruled. */
import { delay } from "../../../../system/clock/index.ts";
import { blockersAt, CANNOT_FINALIZE, isConfirming } from "../../../../sessions/index.ts";
import { leftOpenAnnouncement, leftOpenIn } from "../../../../protocol/ledger/administration/left-open.ts";
import type { Overruling } from "../../../../protocol/model/doubts.ts";
import { ApiError } from "../../client/errors.ts";
import { type OpenItem, type OpenKind, withParts } from "../../views/index.ts";
import { announce } from "../announcing.ts";
import { startedContest } from "../machine.ts";
import type { ServiceNode } from "../node-info.ts";
import { openItemsAt } from "./list.ts";

export interface FinalDecision extends Overruling {
  /** The ids of the items that a person was shown, and has chosen to leave open. `force` alone covers all. */
  readonly leavesOpen?: readonly string[] | undefined;
}

/** A refusal fits on one screen. */
const REASONS_MAX = 10;
const ID_CHARACTERS = 8;

/** Right after the end, drafts and late work are still being judged, and machines have yet to report. */
const SHORT_LIVED: ReadonlySet<OpenKind> = new Set(["drafts", "late-work", "unjudged", "machines"]);
const POLL_MS = 250;
const POLLS_MAX = 20;

/** Everyone reads these, so they name no one. */
const PUBLIC_NAMES: Partial<Record<OpenKind, string>> = {
  unheard: "work on devices that were out of reach",
  machines: "work on machines that were out of reach",
  absent: "absences",
  "lost-time": "time that was lost in an outage",
  "claimed-times": "work that arrived later than it was sent",
  clocks: "times from clocks that disagree",
  drafts: "drafts that were not submitted",
  "late-work": "late work",
  unjudged: "late work",
  marks: "marks",
  "replaced-tests": "verdicts from tests that were replaced",
  unconfirmed: "verdicts that could not be confirmed",
  withheld: "verdicts whose source was withheld",
  reruns: "verdicts for which the contestants found another result",
  conflicts: "conflicting decisions",
  held: "decisions of a removed machine",
};

export function isForced({ force, despite }: Overruling): boolean {
  return force === true && despite === undefined;
}

function publicNameOf({ kind }: OpenItem): string {
  return PUBLIC_NAMES[kind] ?? "decisions of the jury";
}

function awaitsConfirmation({ kind, phrases }: OpenItem): boolean {
  return kind === "unconfirmed" || phrases?.text.key === "lateWorkUnconfirmed";
}

/** Whether the organizer has chosen to leave verdicts unconfirmed, so that the machine need not ask her again. */
export function leavesUnconfirmed(items: readonly OpenItem[], decision: FinalDecision): boolean {
  return items
    .filter(({ kind }) => kind === "unconfirmed" || kind === "withheld")
    .some(({ id }) => isForced(decision) || decision.leavesOpen?.includes(id) === true);
}

/** The items that keep the results from being finalized, or finalized again. A revision waits only for new times. */
export function blockingAmong({ state: { live } }: ServiceNode, items: readonly OpenItem[]): readonly OpenItem[] {
  const blocking = items.filter(({ blocksFinalizing }) => blocksFinalizing);
  if (live?.ledger.administration.finalized == null) return blocking;
  // Ann's work must not stay out of the final results because Ben, whom they lack anyway, is still away.
  const overruled = leftOpenIn(live.ledger)?.split("; ") ?? [];
  const isNewTime = (item: OpenItem): boolean =>
    item.kind === "vouched-times" || (item.kind === "claimed-times" && !overruled.includes(publicNameOf(item)));
  return blocking.filter((item) => withParts([item]).some(isNewTime));
}

/**
 * Returns the items that stay open by the organizer's choice. What the log itself refuses is left to it.
 * @throws ApiError; the signal's reason
 */
export async function assertNothingBlocks(
  { node, signal }: { readonly node: ServiceNode; readonly signal: AbortSignal },
  decision: FinalDecision,
  skipsConfirmations: boolean,
): Promise<readonly OpenItem[]> {
  const chosen = new Set(decision.leavesOpen);
  for (let polls = 0; ; polls += 1) {
    const items = await openItemsAt(node, { joinsOutages: true, phrases: true });
    const state = node.stateNow();
    const live = startedContest(state);
    const logged = new Set<string>(blockersAt(state, live).map(({ type }) => type));
    if (logged.has("running") || logged.has("extra-time")) return [];
    const open = items.filter(({ kind, blocksFinalizing }) => blocksFinalizing === true && !logged.has(kind));
    // While it confirms verdicts, the machine holds the command back, and the list is read again afterwards.
    const mayPassConfirmations = skipsConfirmations || isConfirming(state, live);
    const obstacles = blockingAmong(node, open).filter(
      (item) => !chosen.has(item.id) && !(mayPassConfirmations && awaitsConfirmation(item)),
    );
    if (obstacles.length === 0 || isForced(decision)) return open;
    if (polls >= POLLS_MAX || !obstacles.every(({ kind, isWaiting }) => isWaiting && SHORT_LIVED.has(kind))) {
      const all = blockingAmong(node, items);
      throw new ApiError(
        "DIKAST_OPEN_ITEMS",
        refusalText(all, "or finalize with --force, and the results name what was open"),
      );
    }
    await delay(POLL_MS);
    signal.throwIfAborted();
  }
}

export function refusalText(items: readonly OpenItem[], ...more: readonly string[]): string {
  const lines = items.slice(0, REASONS_MAX).flatMap((item) => {
    const { id, text, suggested } = item;
    if (suggested === undefined) return [text];
    return [
      text,
      `  suggested: ${item[suggested]?.label} (dikast decide --${suggested} ${id.slice(0, ID_CHARACTERS)})`,
    ];
  });
  const unlisted = items.length > REASONS_MAX ? [`and ${items.length - REASONS_MAX} more`] : [];
  return [CANNOT_FINALIZE, ...lines, ...unlisted, "see everything that is open (dikast decide)", ...more].join("\n  ");
}

/** Call it once the results are final. */
export async function announceLeftOpen(node: ServiceNode, items: readonly OpenItem[]): Promise<void> {
  const names = new Set(
    withParts(items).flatMap((item) => (item.parts === undefined && item.blocksFinalizing ? publicNameOf(item) : [])),
  );
  if (names.size > 0) await announce(node, null, leftOpenAnnouncement([...names].join("; ")));
}
