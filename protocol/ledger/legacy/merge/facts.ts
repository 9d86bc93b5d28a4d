/** Reads what was valid on a branch of the log from its blocks and from the ledger that they led to. */
import {
  type Block,
  decodeBody,
  type Hash,
  type LogEntry,
  ORDER_KIND,
  QUESTION_KIND,
  requestIdOf,
  type SignedMessage,
  type Verifier,
  verifyMessage,
  AUTHORITY_KIND,
} from "../../../model/index.ts";
import { START_KIND } from "../../../model/messages/jury.ts";
import { type Fact, MERGE_KIND, type ReceiptFact, type SignedFact } from "../../../model/messages/merge.ts";
import { openAdmission } from "../../administration/late-admission.ts";
import { openOrder } from "../../administration/orders.ts";
import type { LoggedAdminCommand } from "../../administration/state.ts";
import { loggedStart } from "../../administration/windows.ts";
import { takesPart } from "../../clusters/history.ts";
import type { Ledger } from "../../state.ts";
import { receiptOf } from "../../receipts.ts";

/**
 * The facts of these blocks, in order. An entry is only a hint: whether it was valid, and at what time it counts, is
 * read from `ledger`, so a void or repeated entry contributes nothing of its own.
 */
export function factsOf(ledger: Ledger, blocks: readonly Block[], verifier: Verifier): readonly Fact[] {
  const commands = commandsOf(ledger);
  const facts = new Map<Hash, Fact>();
  for (const block of blocks) {
    for (const hint of block.entries.flatMap((entry) => hintsIn(ledger, entry, block.at))) {
      if ("message" in hint) {
        const id = requestIdOf(hint.message);
        const at = facts.has(id) ? undefined : timeOf(ledger, commands, hint);
        if (at !== undefined && verifyMessage(verifier, ledger.basis.contest, hint.message))
          facts.set(id, { ...hint, at });
        continue;
      }
      const submission = ledger.submissions.get(hint.submission);
      const known = facts.get(hint.submission) as ReceiptFact | undefined;
      if (submission !== undefined) facts.set(submission.id, receiptOf(submission, known?.revision ?? hint.revision));
    }
  }
  return [...facts.values()];
}

type Hint = SignedFact | { readonly submission: Hash; readonly revision?: number | undefined };

const SIGNED: ReadonlySet<LogEntry["type"]> = new Set(["order", "question", "start", "admission", "authority"]);

function hintsIn(ledger: Ledger, entry: LogEntry, at: number): readonly Hint[] {
  if (entry.type === "receipt") return [{ submission: entry.submission }];
  if (entry.type === "attested") {
    const attestation = decodeBody("attestation", (entry.messages[0] as SignedMessage).body);
    return attestation === undefined ? [] : [{ submission: attestation.submission }];
  }
  if (entry.type === "verdict") {
    const { submission, attempt } = entry.certificate.statement;
    const logged = ledger.submissions.get(submission);
    return logged?.verdict == null ? [] : [{ submission, revision: logged.assignments[attempt - 1]?.revision }];
  }
  if (entry.type === "merge") {
    const isLogged = ledger.administration.requests.has(requestIdOf(entry.message));
    return (isLogged ? decodeBody(MERGE_KIND, entry.message.body)?.facts : undefined) ?? [];
  }
  return SIGNED.has(entry.type) && "message" in entry ? [{ type: "signed", at, message: entry.message }] : [];
}

type Commands = ReadonlyMap<Hash, LoggedAdminCommand>;

/** The commands that are in effect, or wait for verdicts or for the organizer's decision. */
function commandsOf({ administration: { orders, deferred, merges } }: Ledger): Commands {
  const waiting = [...deferred, ...merges.flatMap(({ held }) => held)];
  return new Map([...orders, ...waiting.map(({ order }) => order)].map((order) => [order.id, order]));
}

/** The time at which the message took effect in this ledger, or undefined if it did not. */
function timeOf(ledger: Ledger, commands: Commands, { message, at }: SignedFact): number | undefined {
  const { administration, maps } = ledger;
  const id = requestIdOf(message);
  if (message.kind === ORDER_KIND) return commands.get(id)?.at;
  if (message.kind === START_KIND) return loggedStart(administration.timeline, message, at);
  if (message.kind === QUESTION_KIND)
    return administration.requests.has(id) ? (administration.questions.get(id)?.at ?? at) : undefined;
  if (message.kind === AUTHORITY_KIND)
    return administration.seats.chain.some((each) => requestIdOf(each) === id) ? at : undefined;
  const admission = openAdmission(message);
  return admission !== undefined && takesPart(maps, admission.node) ? at : undefined;
}

/** The facts that `ledger` does not reflect yet. */
export function missingFacts(ledger: Ledger, facts: readonly Fact[]): readonly Fact[] {
  const commands = commandsOf(ledger);
  const held = new Set(ledger.administration.merges.flatMap((merge) => merge.held.map(({ order }) => order.id)));
  return facts.filter((fact) => {
    if (fact.type === "receipt") return isReceiptMissing(ledger, fact);
    if (held.size > 0 && held.has(requestIdOf(fact.message))) return false;
    const at = timeOf(ledger, commands, fact);
    // A start on each branch is worth a fact even if this one is later, because the team knew of the first.
    return at === undefined || (fact.message.kind === START_KIND ? at !== fact.at : at > fact.at);
  });
}

function isReceiptMissing({ submissions }: Ledger, fact: ReceiptFact): boolean {
  const logged = submissions.get(fact.submission);
  if (logged === undefined || logged.at > fact.at || (logged.practice && fact.practice !== true)) return true;
  if (logged.verdict !== null) return false;
  return (fact.sealed === true && logged.sealed !== true) || (fact.revision ?? logged.revision) !== logged.revision;
}

/** Whether a sage gives this command without being asked. It does so again on the branch that counts. */
export function isAutomatic(ledger: Ledger, fact: Fact): boolean {
  const action = fact.type === "signed" ? openOrder(fact.message)?.action : undefined;
  if (action?.type === "rejudge-apply") return ledger.secrecy.finalRuns.has(action.rejudging);
  return action?.type === "open-verdicts" || action?.type === "final-tests" || action?.type === "switch-sandbox";
}
