/**
 * Before protocol 5, the log cannot record a switch of the sandbox, and a result does not name its profile. A machine
 * with the old sandbox would take a new result for a lie, so members judge with a new one only once all have it.
 */
import { sameFinding } from "../../../protocol/ledger/disputes/finding.ts";
import { DISPUTE_PANEL, type Statement } from "../../../protocol/model/index.ts";
import { before, type Difference } from "../../../protocol/model/legacy/differences.ts";
import { needsCrossCheck } from "../../confirmation/cross-check.ts";
import { challengeVerdict } from "../../disputes/challenge.ts";
import { publish, signed } from "../../effects.ts";
import { abstain, statementToSign } from "../../evaluation/signing-results.ts";
import { contradictsDroppedResult } from "../../evaluation/legacy/dropped-results.ts";
import type { UnsignedResult } from "../../evaluation/state.ts";
import type { Live, Machine, SessionRulebook } from "../../state.ts";
import { blockOf, changedLanguages, mustAbstain, profileField } from "../own-sandbox.ts";
import { countMachines, presentEvaluators, reportSandbox, upgradeStatus } from "../switching.ts";

export const UPGRADES: readonly Difference<SessionRulebook>[] = [
  before("profiles").replace(reportSandbox, (m, live, report) => {
    if (live.ledger.maps.members.has(m.self)) publish(m, signed(m, "sandbox", report));
    const { upgraded, all } = countMachines(m, live);
    m.upgrades.completeAfter = upgraded < all ? null : (m.upgrades.completeAfter ?? live.chain.committed.head.index);
  }),
  before("profiles").wrap(mustAbstain, (newer, m, live, task, languages) => {
    const { completeAfter } = m.upgrades;
    return newer(m, live, task, languages) && (completeAfter === null || blockOf(live, task) <= completeAfter);
  }),
  before("profiles").wrap(upgradeStatus, (newer, m) => {
    const status = newer(m);
    return (
      status && { ...status, isJudging: status.isJudging || m.upgrades.completeAfter !== null, needs: "all" as const }
    );
  }),
  before("profiles").replace(profileField, () => ({})),
  before("profiles").never(needsCrossCheck),
  // The verdict does not say which sandbox it came from.
  before("profiles").wrap(challengeVerdict, (newer, m, live, submission, result) => {
    if (changedLanguages(m, live, [submission.language]).length === 0) newer(m, live, submission, result);
  }),
  before("profiles").wrap(statementToSign, (newer, m, live, id, judged) => {
    const statement = newer(m, live, id, judged);
    return statement === undefined || abstainsAfterAll(m, live, judged, statement) ? undefined : statement;
  }),
  // Only the session's clusters show who is present.
  before("councilByLot").replace(presentEvaluators, ({ sessions, ledger }) => [
    ...(sessions[0]?.drawn.map.clusterOf ?? ledger.maps.members).keys(),
  ]),
];

/** Abstains if the log could take the result for evidence against an honest evaluator. */
function abstainsAfterAll(m: Machine, live: Live, { job, languages }: UnsignedResult, statement: Statement): boolean {
  if (contradictsDroppedResult(live, statement)) {
    abstain(m, job, "this machine judged the same task differently before a fork", true);
    return true;
  }
  const isUpgraded = changedLanguages(m, live, [job.submission.language, ...languages]).length > 0;
  if (!isUpgraded || !wouldConvictUnfairly(live, statement)) return false;
  abstain(m, job, "the verdict may come from the contest's earlier judge profile");
  return true;
}

/**
 * A panel gets every evaluator excluded that signed another result. The log cannot tell that the
 * sandbox differs, so an upgraded panel member only confirms verdicts that no evaluator contradicts.
 */
function wouldConvictUnfairly(live: Live, found: Statement): boolean {
  if (found.cluster !== DISPUTE_PANEL) return false;
  const hearing = live.ledger.disputes.open.get(found.submission);
  return hearing === undefined || hearing.dissents.size > 0 || !sameFinding(hearing.before.statement, found);
}
