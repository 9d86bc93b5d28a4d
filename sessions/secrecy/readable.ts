/**
 * The ledger is the same on every node, so frozen verdicts stay encrypted in it. A submitter decrypts its own for its
 * user here, and a sage decrypts all of them. Nothing in this file may feed back into the fold.
 */
import { newStandings, recordTeam, setRules, shareTeams, type Standings } from "../../protocol/contest/index.ts";
import { isConcealed, resultKeyOf } from "../../protocol/model/sealed-verdict.ts";
import { readsAsOrganizer } from "../administration/reading.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import {
  isSealed,
  judged,
  type LedgerSubmission,
  type LedgerVerdict,
  openedVerdict,
} from "../../protocol/ledger/submission.ts";
import type { Live, Machine } from "../state.ts";
import { channelFor } from "./keyring.ts";
import type { Rejudging } from "../../protocol/ledger/administration/state.ts";
import { openedOverride } from "../../protocol/ledger/administration/overrides.ts";
import { MappedView } from "./mapped-view.ts";
import type { StandingsCopy } from "./state.ts";

/** The verdict as this node can read it. It is returned unchanged if the key is not here. */
export function readableVerdict(m: Machine, submission: LedgerSubmission, verdict: LedgerVerdict): LedgerVerdict {
  if (!isConcealed(verdict.statement)) return verdict;
  const known = m.secrets.opened.get(verdict);
  if (known !== undefined) return known;
  const key = resultKeyFor(m, submission);
  if (key === undefined) return verdict;
  const opened = openedVerdict(verdict, key);
  m.secrets.opened.set(verdict, opened);
  return opened;
}

export function resultKeyFor(m: Machine, submission: LedgerSubmission): Uint8Array | undefined {
  if (submission.resultKey !== undefined) return submission.resultKey;
  const channel = channelFor(m, submission);
  return channel && resultKeyOf(channel, submission.id);
}

/** `isSealed` is false for the result if this node could decrypt the verdict. */
export function readableSubmission(m: Machine, submission: LedgerSubmission): LedgerSubmission {
  if (!isSealed(submission)) return submission;
  const verdict = submission.verdict && readableVerdict(m, submission, submission.verdict);
  // One that was logged from its header may have a ruling and no verdict.
  const mayBeRuledOn = verdict === null && submission.lacksSource === true && resultKeyFor(m, submission) !== undefined;
  if (verdict === submission.verdict && !mayBeRuledOn) return submission;
  const key = submission.sealedOverride && resultKeyFor(m, submission);
  const override = key === undefined || m.live === null ? undefined : openedOverride(m.live.ledger, submission, key);
  return { ...submission, verdict, override, sealed: false };
}

/** For readers of the whole contest. Sages see the frozen verdicts; for other nodes those are still pending. */
export function readableLedger(m: Machine, { ledger, chain }: Live): Ledger {
  if (ledger.secrecy.sealed.size === 0) return ledger;
  const isSage = readsAsOrganizer(m, ledger, m.config.signer.id);
  const head = chain.committed.head.hash;
  const access = [isSage, m.secrets.keys.size, ledger.secrecy.rootKeys.size].join();
  const last = m.secrets.readable;
  const known = last?.source === ledger && last.access === access ? last : undefined;
  if (known?.head === head) return known.ledger;
  const submissions = new MappedView(ledger.submissions, (logged): LedgerSubmission => {
    const read = isSage ? readableSubmission(m, logged) : logged;
    return isSealed(read) && read.verdict !== null ? { ...read, verdict: null, phase: "assigned" } : read;
  });
  const copy = known?.copy ?? { standings: newStandings(ledger.standings.rules, []), lists: new Map(), teamChanges: 0 };
  const standings = isSage ? decryptedStandings(copy, ledger.standings, submissions) : ledger.standings;
  m.secrets.readable = { head, source: ledger, access, copy, ledger: { ...ledger, submissions, standings } };
  return m.secrets.readable.ledger;
}

/** The fold replaces a team's list whenever it changes, so only those teams are read again. */
function decryptedStandings(
  copy: StandingsCopy,
  { rules, teams, submissions }: Standings,
  readable: Ledger["submissions"],
): Standings {
  const { standings, lists } = copy;
  if (standings.rules !== rules) setRules(standings, rules);
  copy.teamChanges = shareTeams(standings, teams, copy.teamChanges);
  for (const [team, list] of submissions) {
    if (lists.get(team) === list) continue;
    lists.set(team, list);
    const read = list.map((each) => (each.verdict ? each : judged(readable.get(each.id) as LedgerSubmission)));
    recordTeam(standings, team, read);
  }
  return standings;
}

export function readableRejudging(m: Machine, rejudging: Rejudging): Rejudging {
  const sealed = rejudging.submissions.filter((submission) => submission.sealed === true);
  if (sealed.length === 0) return rejudging;
  const before = new Map(rejudging.before);
  const results = new Map(rejudging.results);
  for (const submission of sealed) {
    const old = before.get(submission.id);
    const result = results.get(submission.id);
    if (old !== undefined) before.set(submission.id, readableVerdict(m, submission, old));
    if (result !== undefined && result !== null) results.set(submission.id, readableVerdict(m, submission, result));
  }
  return { ...rejudging, before, results };
}
