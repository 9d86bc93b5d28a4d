/**
 * The jury's rulings on verdicts whose source is withheld from the sages (protocol.md §7).
 *
 * Suppose that Ann's friends hold the council and her cluster, sign AC for a wrong program, and show it to no one. They
 * could also hide the right program of Ben, who cannot reach a sage. Both look the same to the sage, so it makes the
 * submission pending. A person rules, and finalizing waits for that.
 * If the source arrives after all, the sage takes both back.
 */
import { mayOrder } from "../../protocol/ledger/administration/authority.ts";
import { validateAdminCommand } from "../../protocol/ledger/administration/orders.ts";
import { isForWithheldSource, isRuledOnByNow } from "../../protocol/ledger/administration/settling.ts";
import { isConfirmed } from "../../protocol/ledger/confirmation/status.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import { type Hash, ORDER_KIND } from "../../protocol/model/index.ts";
import { overrideActionOf } from "../administration/overriding.ts";
import { signAdminCommand, submitRequest } from "../administration/requests.ts";
import { readableSubmission } from "../secrecy/readable.ts";
import type { Live, Machine } from "../state.ts";
import { isWithheld } from "./withheld.ts";
import { mayBeMissed } from "../../protocol/ledger/administration/missing-sources.ts";
import { MISSING_SOURCES_MAX } from "../../protocol/model/messages/orders.ts";

/** The submissions whose source this sage has asked for without success, and on which no one has ruled yet. */
export function withheldSubmissions(live: Live): readonly LedgerSubmission[] {
  const { ledger, confirming } = live;
  return [...confirming.refusals.keys()]
    .flatMap((id) => (isWithheld(live, id) && ledger.submissions.get(id)) || [])
    .filter((each) => !each.dismissed && !isRuledOnByNow(ledger, each) && !isConfirmed(each));
}

/**
 * Remembers the rulings on withheld sources, at whichever sage they were given. Once one is removed, the earlier
 * refusals no longer count, because another sage has the source.
 */
export function noteRuling(m: Machine, { confirming }: Live, submission: LedgerSubmission): void {
  const { id, override } = submission.sealedOverride === undefined ? submission : readableSubmission(m, submission);
  if (isForWithheldSource(override)) confirming.rulings.add(id);
  else if (confirming.rulings.delete(id)) confirming.refusals.delete(id);
}

/** Another sage has these sources, so the count begins again. */
export function noteFound({ confirming }: Live, ids: readonly Hash[]): void {
  for (const id of ids) confirming.refusals.delete(id);
}

function mayCommand(m: Machine, { ledger }: Live): boolean {
  if (!mayOrder(ledger, m.self) || m.repair !== null || m.clock.check?.isWaiting === true) return false;
  return ![...m.requests.values()].some(({ message }) => message.kind === ORDER_KIND);
}

/** Tells the log which verdicts cannot count for lack of a source, and which sources have come after all. */
export function reportMissingSources(m: Machine, live: Live): void {
  const { ledger, confirming, uncollected } = live;
  const missing = [...confirming.refusals.keys()].filter((id) => {
    const submission = isWithheld(live, id) ? ledger.submissions.get(id) : undefined;
    return submission !== undefined && mayBeMissed(ledger, submission);
  });
  const found = [...ledger.facts.missingSources].filter((id) => !uncollected.has(id));
  // A machine that catches up notes the sources that it lacks only when it reacts to each block.
  const isCatchingUp = m.pending.some(({ type }) => type === "block-committed");
  if (missing.length + found.length === 0 || isCatchingUp || !mayCommand(m, live)) return;
  const lists = { missing: missing.slice(0, MISSING_SOURCES_MAX), found: found.slice(0, MISSING_SOURCES_MAX) };
  submitRequest(m, signAdminCommand(m, { type: "missing-sources", ...lists }));
}

/** Removes the rulings whose source has arrived, one at a time. The block that logs one leads to the next. */
export function removeOutdatedRulings(m: Machine, live: Live): void {
  const { ledger, confirming, uncollected } = live;
  if (confirming.rulings.size === 0 || !mayCommand(m, live)) return;
  for (const submission of confirming.rulings) {
    if (uncollected.has(submission) || ledger.submissions.get(submission)?.dismissed !== false) continue;
    const reason = "The source has arrived.";
    const action = overrideActionOf(m, live, { type: "override", submission, verdict: null, reason });
    if (typeof action === "string" || validateAdminCommand(ledger, action, m.now) !== undefined) continue;
    submitRequest(m, signAdminCommand(m, action));
    return;
  }
}
