/**
 * Checks a published archive against what a contestant has kept. An organizer who controls the council can write a
 * second log that is valid on its own, and only signatures from the first one expose that.
 */
import { scoredText } from "../../protocol/ledger/comparison/verdicts.ts";
import { isConfirmed } from "../../protocol/ledger/confirmation/status.ts";
import { mayHaveDecided } from "../../protocol/ledger/facts/decisions.ts";
import { mayCount } from "../../protocol/ledger/facts/finalizing.ts";
import { hashIn } from "../../protocol/ledger/forks.ts";
import { judgedRevision } from "../../protocol/ledger/secrecy/tests.ts";
import { isSealed, type LedgerSubmission } from "../../protocol/ledger/submission.ts";
import {
  codec,
  decodeBody,
  type Hash,
  type NodeId,
  ORDER_KIND,
  type SignedMessage,
  type Verifier,
  verifyMessage,
} from "../../protocol/model/index.ts";
import { VOUCHER_BYTES_MAX, VOUCHER_KIND, voucherShape } from "../../protocol/model/messages/voucher.ts";
import { COUNCIL_LEAD_MS } from "../../protocol/result/times.ts";
import type { AuditedArchive } from "./audit-types.ts";

interface KeptReceipt {
  readonly submission: Hash;
  readonly displayName: string;
  readonly at: number;
  /** The organizer's machine that signed for it, or null if only a council did. */
  readonly signer: NodeId | null;
  readonly logged?: LedgerSubmission;
}

export interface OwnRecord {
  readonly receipts: readonly KeptReceipt[];
  readonly finalized: { readonly board: Hash; readonly by: NodeId } | null;
  /** Whether it only continues the archive, which then cannot have all of it. */
  readonly isNewer: boolean;
}

export interface Contradiction extends Partial<Pick<KeptReceipt, "submission" | "displayName">> {
  readonly type: "dropped-receipt" | "other-time" | "other-verdict" | "other-results" | "revised-results";
  readonly signer: NodeId | null;
}

/** From the archive that the contestant's own node has exported. */
export function recordOfArchive(published: AuditedArchive, { ledger, log }: AuditedArchive): OwnRecord {
  const receipts = [...ledger.submissions.values()].filter(mayCount).map((logged) => ({
    submission: logged.id,
    displayName: log.names.get(logged.submitter) ?? "",
    at: logged.at,
    signer: ledger.facts.result.marks.get(logged.id)?.[0]?.stamp.by ?? null,
    logged,
  }));
  const { index, hash } = published.log.head;
  return { receipts, finalized: log.finalized, isNewer: hashIn(ledger.history, index) === hash };
}

/** From the messages that a guest's browser has saved. Undefined unless this contest's organizer signed all of them. */
export function recordOfMessages(
  { ledger, log }: AuditedArchive,
  messages: readonly SignedMessage[],
  verifier: Verifier,
): OwnRecord | undefined {
  const receipts: KeptReceipt[] = [];
  let finalized: OwnRecord["finalized"] = null;
  for (const message of messages) {
    const { kind, signer, body } = message;
    if (!mayHaveDecided(ledger, signer) || !verifyMessage(verifier, ledger.basis.contest, message)) return undefined;
    const action = kind === ORDER_KIND ? decodeBody(ORDER_KIND, body)?.action : undefined;
    const voucher = kind === VOUCHER_KIND ? codec.decode(voucherShape, body, VOUCHER_BYTES_MAX) : undefined;
    if (action?.type === "finalize") finalized = { board: action.board, by: signer };
    else if (voucher === undefined) return undefined;
    else if (voucher.submission !== null && voucher.submission.practice !== true) {
      const { submission, at } = voucher.submission;
      receipts.push({ submission, displayName: voucher.displayName, at, signer });
    }
  }
  const isNewer = log.finalized === null && receipts.some(({ at }) => at > ledger.blockAt);
  return { receipts, finalized, isNewer };
}

export function contradictionsOf(published: AuditedArchive, record: OwnRecord): readonly Contradiction[] {
  const { ledger, log, comparison } = published;
  const { receipts, finalized, isNewer } = record;
  const found: Contradiction[] = [];
  const isKnown = [...ledger.facts.result.decisions.values(), ...ledger.administration.orders].some(
    ({ action }) => action.type === "finalize" && action.board === finalized?.board,
  );
  if (finalized !== null && log.finalized !== null && !isKnown)
    found.push({ type: isNewer ? "revised-results" : "other-results", signer: finalized.by });
  if (isNewer) return found;

  // The archive's own list of differences already answers for these.
  const listed = new Set(comparison?.differences.map(({ submission }) => submission));
  for (const { at, logged: own, ...about } of receipts) {
    const logged = ledger.submissions.get(about.submission);
    if (logged === undefined) found.push({ type: "dropped-receipt", ...about });
    else if (listed.has(logged.id) || about.signer === null) continue;
    else if (logged.at - at > COUNCIL_LEAD_MS) found.push({ type: "other-time", ...about });
    else if (own !== undefined && hasOtherVerdict(own, logged)) found.push({ type: "other-verdict", ...about });
  }
  return found;
}

/** Peers may have lied on a branch that was lost, so only a verdict that the organizer has vouched for counts. */
function hasOtherVerdict(own: LedgerSubmission, published: LedgerSubmission): boolean {
  if (!isConfirmed(own) || isSealed(own) || isSealed(published)) return false;
  if (judgedRevision(own) !== judgedRevision(published)) return false;
  return scoredText(own, own.verdict?.statement) !== scoredText(published, published.verdict?.statement);
}
