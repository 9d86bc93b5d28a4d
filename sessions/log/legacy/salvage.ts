/** Before protocol 7, what was valid on the losing branch of a fork is merged into the log, or sent again. */
import { hiddenFrom } from "../../../protocol/ledger/administration/orders.ts";
import { recentCouncils } from "../../../protocol/ledger/attestation.ts";
import { takesPart } from "../../../protocol/ledger/clusters/history.ts";
import { factsOf, isAutomatic, missingFacts } from "../../../protocol/ledger/legacy/merge/facts.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import {
  ADMISSION_KIND,
  type Instant,
  later,
  unreachable,
  ORDER_KIND,
  type SignedMessage,
  supports,
  verifyMessage,
  QUESTION_KIND,
} from "../../../protocol/model/index.ts";
import { START_KIND } from "../../../protocol/model/messages/jury.ts";
import type { Fact, ReceiptFact, SignedFact } from "../../../protocol/model/messages/merge.ts";
import { submitRequest } from "../../administration/requests.ts";
import { mayAdministerSoon, mayMerge } from "../../administration/transfers.ts";
import { signed } from "../../effects.ts";
import { accuse } from "../../evidence/accusation.ts";
import type { Live, Machine } from "../../state.ts";
import { hold, isAttestor } from "../../submissions/attesting.ts";
import { type LostBranch, readSource } from "../lost-branch.ts";
import { believeCouncils } from "../merging.ts";
import { resendCommands } from "./resending.ts";
import { keepFact } from "../../unlogged/set.ts";
import { expectMerge, signMerge } from "./merging.ts";

/**
 * - merging-sage: it signs a merge, which gives each fact its original time.
 * - resending-sage: the contest is older than merges, so it sends everything again.
 * - member: it saves its own facts, and on the council also the others' times, in case no sage is left.
 */
type Role = "merging-sage" | "resending-sage" | "member";

/** Returns the facts that the log lacks. */
export function repairFork(m: Machine, live: Live, branch: LostBranch): readonly Fact[] {
  const { ledger, blocks } = branch;
  const valid = factsOf(ledger, blocks, live.rules.verifier).filter((fact) => !isAutomatic(ledger, fact));
  const facts = missingFacts(live.ledger, fromOtherList(m, live, ledger, valid));
  const role = roleOf(m, live, branch);
  switch (role) {
    case "merging-sage":
      merge(m, live, branch, facts);
      break;
    case "resending-sage":
      for (const fact of facts) resendFact(m, live, branch, fact, role);
      resendCommands(m, live, facts.filter(isCommand), branch.isOwn);
      break;
    case "member":
      salvageAsMember(m, live, branch, facts);
      break;
    default:
      unreachable(role);
  }
  for (const entry of blocks.flatMap(({ entries }) => entries)) {
    // Evidence stays valid on every branch.
    if (entry.type === "evidence") accuse(m, live, entry.offence, entry.accused, entry.messages);
    // A dispute has to be heard again, because its panel was the branch's.
    if (entry.type === "dispute" && verifyMessage(m.config.verifier, m.contest, entry.message))
      resendRequest(m, entry.message, role);
  }
  return facts;
}

function roleOf(m: Machine, live: Live, { ledger }: LostBranch): Role {
  if (mayAdministerSoon(m, live, m.self))
    return supports(live.basis.manifest, "merge") ? "merging-sage" : "resending-sage";
  // A replaced laptop had started the contest on its own, and no other machine can vouch for the times in that log.
  const hadOtherList = ledger.basis.rosterHash !== live.basis.rosterHash;
  return hadOtherList && mayMerge(m, live, m.self) ? "merging-sage" : "member";
}

function merge(m: Machine, live: Live, branch: LostBranch, facts: readonly Fact[]): void {
  if (branch.isBelieved) believeCouncils(m, live, recentCouncils(branch.ledger, branch.blocks.at(-1)?.at ?? m.now));
  if (!needsMerge(m, live, branch, facts)) return;
  // Contestants could gain from a false time on a submission or a start. Everything else is merged in any case.
  const isDoubtful = (fact: Fact): boolean => !branch.isBelieved && (fact.type === "receipt" || isStart(fact));
  const certain = facts.filter((fact) => !isDoubtful(fact));
  for (const part of signMerge(m, branch.index, certain, frozenFromOf(branch))) submitRequest(m, part);
  for (const fact of facts.filter(isDoubtful)) resendFact(m, live, branch, fact, "merging-sage");
}

function salvageAsMember(m: Machine, live: Live, branch: LostBranch, facts: readonly Fact[]): void {
  // The sage that took over on the branch is leaving it too.
  const hadSage = branch.ledger.history.recoveries.some(({ index }) => index >= branch.index);
  const isMergeComing = hadSage && supports(live.basis.manifest, "merge") && needsMerge(m, live, branch, facts);
  const submissions = facts.flatMap((fact) => (fact.type === "receipt" ? [fact.submission] : []));
  if (isMergeComing) expectMerge(m, live, submissions);
  for (const fact of facts) {
    // Sent now, a start would open the team's window a second time.
    if (isMergeComing && isStart(fact)) continue;
    resendFact(m, live, branch, fact, "member");
  }
}

function needsMerge(m: Machine, live: Live, branch: LostBranch, facts: readonly Fact[]): boolean {
  if (facts.length > 0) return true;
  // A scheduled freeze can have begun there without any command, while this side extended the contest.
  const frozenFrom = frozenFromOf(branch);
  return frozenFrom !== null && frozenFrom !== hiddenFrom(live.ledger, m.now);
}

function frozenFromOf({ ledger, blocks, isBelieved }: LostBranch): Instant | null {
  return isBelieved ? hiddenFrom(ledger, blocks.at(-1)?.at ?? 0) : null;
}

function isStart(fact: Fact): boolean {
  return fact.type === "signed" && fact.message.kind === START_KIND;
}

function isCommand(fact: Fact): fact is SignedFact {
  return fact.type === "signed" && fact.message.kind === ORDER_KIND;
}

/** Sends a fact like a new one. Commands need a sage, and the sages keep the transfers of their seats themselves. */
function resendFact(m: Machine, live: Live, { isBelieved }: LostBranch, fact: Fact, role: Role): void {
  if (fact.type === "receipt") return salvageReceipt(m, live, fact, isBelieved);
  const { message } = fact;
  if (message.kind === QUESTION_KIND || message.kind === START_KIND) resendRequest(m, message, role);
  // A guest who has closed the page cannot show the admission again. The wait lets a merge go first.
  if (message.kind === ADMISSION_KIND && isAttestor(live, m.self))
    keepFact(m, message, { retryAt: later(m.now, m.timing.deadMs) });
}

function resendRequest(m: Machine, message: SignedMessage, role: Role): void {
  if (role !== "member" || message.signer === m.self) submitRequest(m, message);
}

/**
 * A branch with another member list may have started earlier, and with people whom this list lacks. A sage admits them.
 * The nodes of teams claim their mandates themselves.
 */
function fromOtherList(m: Machine, live: Live, { basis }: Ledger, facts: readonly Fact[]): readonly Fact[] {
  if (basis.rosterHash === live.basis.rosterHash) return facts;
  const { startsAt: at, manifest } = live.basis;
  const { members, guests = [] } = basis.roster;
  const capabilities = { languages: [], judgeProfile: manifest.judgeProfile, slots: 0 };
  const listed = [
    ...members.filter(({ team }) => team === undefined),
    ...guests.map((guest) => ({ ...guest, role: "guest" as const, capabilities, region: "" })),
  ];
  const missing = mayMerge(m, live, m.self) ? listed.filter(({ id }) => !takesPart(live.ledger.maps, id)) : [];
  const admissions = missing.map(
    ({ id, ...rest }): Fact => ({ type: "signed", at, message: signed(m, ADMISSION_KIND, { ...rest, node: id, at }) }),
  );
  return [...admissions, ...facts.map((fact) => ({ ...fact, at: Math.max(fact.at, at) }))];
}

function salvageReceipt(m: Machine, live: Live, { submission, at }: ReceiptFact, isBelieved: boolean): void {
  const logged = live.ledger.submissions.get(submission);
  if (logged !== undefined && logged.at <= at) return;
  if (isBelieved && isAttestor(live, m.self)) hold(m, live, submission, [signed(m, "attestation", { submission, at })]);
  if (logged === undefined) readSource(m, submission);
}
