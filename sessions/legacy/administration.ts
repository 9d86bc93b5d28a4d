/** How the organizer gives commands in older contests, and what the guard waits for. */
import { signedBoardOf } from "../../protocol/contest/index.ts";
import { boardHashOf } from "../../protocol/ledger/administration/orders.ts";
import { supports } from "../../protocol/model/index.ts";
import { before, type Difference } from "../../protocol/model/legacy/differences.ts";
import { withholdsStatements } from "../../protocol/model/messages/manifest.ts";
import { encryptedVerdictsField, prepareAction, resultFields } from "../administration/command.ts";
import { loggedResult } from "../administration/deciding.ts";
import { knownTimeline } from "../administration/finishing.ts";
import { replaceCommand } from "../administration/late-end.ts";
import { freezeBeforeShortening, freezeOnSchedule } from "../administration/legacy/freezes.ts";
import { mergeViews } from "../administration/legacy/merge-view.ts";
import { headField } from "../administration/requests.ts";
import { organizerParts } from "../administration/view.ts";
import { readableLedger } from "../secrecy/readable.ts";
import { localDoubts, silentOrganizers, standingDoubts } from "../guard/doubts.ts";
import { withOlderDoubts, withOlderWarnings } from "../guard/legacy/doubts.ts";
import { noteOlderReport } from "../guard/legacy/reports.ts";
import { requestReports } from "../guard/reports.ts";
import { doubtsAboutEnd } from "../guard/unheard-council.ts";
import { canBeRevised } from "../guard/waiting.ts";
import { onKeysKnown } from "../joining/routes.ts";
import { greet } from "../liveness/greeting.ts";
import { onStatusReply } from "../liveness/heartbeats.ts";
import { hasLobby, lobbyLedger } from "../lobby/ledger.ts";
import { pastEnd } from "../review/roll-call.ts";
import { reviewOf } from "../review/view.ts";
import { inviteField, judgeTokenFor } from "../secrecy/approval.ts";
import { isAsFarAsItGets, lacksOnlyHiddenSources } from "../secrecy/automatic-orders.ts";
import { duties, watchKeysAndJudges } from "../secrecy/duties.ts";
import type { SessionRulebook } from "../state.ts";
import { watchRemoval } from "../unlogged/delivery.ts";
import { involveCouncil } from "../unlogged/requests.ts";
import { travelsAsFact } from "../unlogged/stamps.ts";

export const ADMINISTRATION: readonly Difference<SessionRulebook>[] = [
  // A command is no decision, so there is nothing to decide before the start and nothing to review afterwards.
  before("facts").replace(loggedResult, () => undefined),
  before("facts").replace(lobbyLedger, () => undefined),
  before("facts").never(hasLobby),
  before("facts").never(travelsAsFact),
  before("facts").replace(reviewOf, () => null),
  before("facts").replace(pastEnd, () => undefined),
  before("facts").replace(knownTimeline, (_m, { ledger }) => ledger.administration.timeline),
  before("facts").replace(prepareAction, (_m, _live, action) => action),
  before("facts").replace(resultFields, (m, live) => ({
    board: boardHashOf(signedBoardOf(readableLedger(m, live).standings)),
    ...encryptedVerdictsField(live),
  })),
  before("facts").skip(watchRemoval),
  before("facts").wrap(onKeysKnown, (newer, m, live) => {
    if (withholdsStatements(live.basis.manifest)) newer(m, live);
  }),
  before("facts").wrap(organizerParts, (newer, m, live) => {
    const { refuses, ...parts } = newer(m, live);
    const { manifest } = live.basis;
    const tooNew = {
      withdrawals: !supports(manifest, "withdrawals"),
      lateRejudging: !supports(manifest, "lateRejudging"),
    };
    const merges = mergeViews(live.ledger);
    return { ...parts, ...(refuses && { refuses: { ...refuses, ...tooNew } }), ...(merges.length > 0 && { merges }) };
  }),
  before("confirmations").replace(encryptedVerdictsField, () => ({})),
  before("merge").replace(headField, () => ({})),
  before("leaderChecks").skip(involveCouncil),

  // The fold can lose or backdate the scheduled freeze.
  before("scheduledFreeze").wrap(prepareAction, (newer, m, live, action, isCleared) => {
    freezeBeforeShortening(m, live, action);
    return newer(m, live, action, isCleared);
  }),
  before("scheduledFreeze").wrap(replaceCommand, (newer, m, live, id, action) => {
    freezeBeforeShortening(m, live, action);
    newer(m, live, id, action);
  }),
  before("scheduledFreeze").wrap(watchKeysAndJudges, (newer, m, live) => [
    freezeOnSchedule(m, live, m.timing.deadMs / 2),
    ...newer(m, live),
  ]),

  // There is only one finalization, so the guard has more reasons to wait.
  before("facts").never(canBeRevised),
  before("facts").replace(doubtsAboutEnd, () => []),
  before("facts").wrap(localDoubts, (newer, m, live, step, since) =>
    withOlderDoubts(m, live, step, since, newer(m, live, step, since)),
  ),
  before("facts").wrap(standingDoubts, (newer, m, live) => {
    const { silent = [], own = [] } = Object.groupBy(newer(m, live), ({ type }) => (type === "silent" ? type : "own"));
    return [...silent, ...withOlderWarnings(m, live, own)];
  }),
  before("syncReports").replace(requestReports, (m, live, nodes) => {
    if (nodes.length > 0) greet(m, live, nodes);
  }),
  before("syncReports").wrap(onStatusReply, (newer, m, live, body, signer) => {
    const validity = newer(m, live, body, signer);
    noteOlderReport(m, live, body.head, signer);
    return validity;
  }),
  before("fallback").replace(silentOrganizers, () => []),

  // Final tests wait for every source, and judges are approved with fewer precautions.
  before("facts").replace(
    isAsFarAsItGets,
    (_m, { ledger }, run) => ledger.administration.rejudgings.get(run)?.status === "judged",
  ),
  before("facts").never(lacksOnlyHiddenSources),
  before("invitedJudges").replace(inviteField, () => ({})),
  before("confirmations").wrap(judgeTokenFor, (newer, m) =>
    m.manifest?.problems[0]?.rootKeyHash === undefined ? undefined : newer(m),
  ),
  before("secrecy").replace(duties, () => []),
];
