/** Carries what matters from the losing branch of a fork into the log that counts (protocol.md §5, "Forks"). */
import { hiddenFrom } from "../../src/ledger/administration/orders.ts";
import { takesPart } from "../../src/ledger/clusters/history.ts";
import { factsOf, isAutomatic, missingFacts } from "../../src/ledger/merge/facts.ts";
import type { Ledger } from "../../src/ledger/state.ts";
import {
  ADMISSION_KIND,
  type Block,
  decodeBody,
  decodeMessage,
  type Hash,
  ORDER_KIND,
  requestIdOf,
  type SignedMessage,
  STORED,
  type StoredRecord,
  SUBMISSION_BYTES_MAX,
  supports,
  verifyMessage,
  QUESTION_KIND,
} from "../../src/model/index.ts";
import { START_KIND } from "../../src/model/messages/jury.ts";
import type { Fact, ReceiptFact, SignedFact } from "../../src/model/messages/merge.ts";
import { collect } from "../administration/collecting.ts";
import { submitRequest } from "../administration/requests.ts";
import { mayAdministerSoon, mayMerge } from "../administration/transfers.ts";
import { watchRequest } from "../council/ignored.ts";
import { signed } from "../effects.ts";
import { accuse } from "../evidence/accusation.ts";
import type { Live, Machine } from "../state.ts";
import { hold, isAttestor } from "../submissions/attesting.ts";
import { keepSubmission } from "../submissions/outbox.ts";
import { expectMerge, signMerge } from "./merging.ts";
import { resendCommands } from "./resending.ts";

const BODY_READ = "salvage/";

export interface LostBranch {
  /** The first block in which the branches differ. */
  readonly index: number;
  /** The ledger at the end of the branch. */
  readonly ledger: Ledger;
  readonly blocks: readonly Block[];
  /** Whether its times can be believed. If not, its submissions and starts are sent again like new ones. */
  readonly isBelieved: boolean;
  /** Whether this node followed it. */
  readonly isOwn: boolean;
}

/**
 * A sage merges the branch's facts into the log. In case there is none, or the contest is too old for that, council
 * members attest the receipts' times, and everyone sends its own sources and requests again. Returns the
 * facts that the log lacks.
 */
export function salvage(m: Machine, live: Live, branch: LostBranch): readonly Fact[] {
  const { ledger, blocks, index, isBelieved, isOwn } = branch;
  const valid = factsOf(ledger, blocks, live.rules.verifier).filter((fact) => !isAutomatic(ledger, fact));
  const facts = missingFacts(live.ledger, fromOtherList(m, live, ledger, valid));
  const merges = supports(live.basis.manifest, "merge");
  // The other sages cannot fold a branch that has another member list, so a former holder has to merge it itself.
  const isSage = (ledger.basis.rosterHash === live.basis.rosterHash ? mayAdministerSoon : mayMerge)(m, live, m.self);
  const frozenFrom = isBelieved ? hiddenFrom(ledger, blocks.at(-1)?.at ?? 0) : null;
  const isMergeable = (fact: Fact): boolean =>
    isBelieved || (fact.type === "signed" && fact.message.kind !== START_KIND);
  const merged = merges && isSage ? facts.filter(isMergeable) : [];
  const hasNews = facts.length > 0 || (frozenFrom !== null && frozenFrom !== hiddenFrom(live.ledger, m.now));
  const hadSage = ledger.history.recoveries.some((recovery) => recovery.index >= index);
  const isExpected = merges && hasNews && hadSage && !isSage;
  if (isExpected)
    expectMerge(
      m,
      live,
      facts.flatMap((fact) => (fact.type === "receipt" ? [fact.submission] : [])),
    );
  if (merges && isSage && hasNews) for (const part of signMerge(m, index, merged, frozenFrom)) submitRequest(m, part);
  const left = merges && isSage ? facts.filter((fact) => !isMergeable(fact)) : facts;
  for (const fact of left) {
    if (fact.type === "receipt") salvageReceipt(m, live, fact, isBelieved);
    else if (fact.message.kind === ADMISSION_KIND) watchRequest(m, live, fact.message);
    else if (fact.message.kind === QUESTION_KIND || (fact.message.kind === START_KIND && !isExpected))
      resend(m, fact.message, isSage);
  }
  const commands = left.filter(
    (fact): fact is SignedFact => fact.type === "signed" && fact.message.kind === ORDER_KIND,
  );
  if (isSage) resendCommands(m, live, commands, isOwn);
  for (const entry of blocks.flatMap(({ entries }) => entries)) {
    // Evidence stays valid on every branch. A dispute has to be heard again, because its panel was the branch's.
    if (entry.type === "evidence") accuse(m, live, entry.offence, entry.accused, entry.messages);
    else if (entry.type === "dispute" && verifyMessage(m.config.verifier, m.contest, entry.message))
      resend(m, entry.message, isSage);
  }
  return facts;
}

/**
 * A branch with another member list may have started earlier, and with people whom this list lacks. A sage admits them.
 * The nodes of teams claim their seats themselves.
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

function resend(m: Machine, message: SignedMessage, isSage: boolean): void {
  if ((isSage || message.signer === m.self) && !m.requests.has(requestIdOf(message))) submitRequest(m, message);
}

function salvageReceipt(m: Machine, live: Live, { submission, at }: ReceiptFact, isBelieved: boolean): void {
  const logged = live.ledger.submissions.get(submission);
  if (logged !== undefined && logged.at <= at) return;
  if (isBelieved && isAttestor(live, m.self)) hold(m, live, submission, [signed(m, "attestation", { submission, at })]);
  if (logged === undefined) readSource(m, submission);
}

/** This node may have stored the source while the submission was on the other branch. */
export function readSource(m: Machine, submission: Hash): void {
  const key = STORED.body + submission;
  m.effects.push({
    type: "read",
    read: BODY_READ + submission,
    from: key,
    to: `${key}~`,
    countMax: 1,
    bytesMax: SUBMISSION_BYTES_MAX,
  });
}

/** Returns whether the read was one of this module. */
export function onSalvageRead(m: Machine, live: Live, read: string, [record]: readonly StoredRecord[]): boolean {
  if (!read.startsWith(BODY_READ)) return false;
  const id = read.slice(BODY_READ.length) as Hash;
  const message = record && decodeMessage(record.value, SUBMISSION_BYTES_MAX + 1024);
  const body = message && decodeBody("submission", message.body);
  if (message === undefined || body === undefined) return true;
  if (live.ledger.submissions.has(id)) collect(m, live, [message]);
  else if (message.signer !== m.self) hold(m, live, id, [message]);
  else if (!m.outbox.has(id)) keepSubmission(m, id, message, body);
  return true;
}
