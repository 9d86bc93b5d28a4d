/** What a recorded run reads from a node. None of these views may change what the node does next. */
import * as sessions from "../../sessions/index.ts";

/** The newest submissions are the most likely to be in an unusual phase. */
const SUBMISSIONS_MAX = 6;

export function viewsOf(m: sessions.ParticipantState): unknown {
  const submissions = sessions.submissionsOf(m, null, SUBMISSIONS_MAX);
  return [
    sessions.statusOf(m),
    sessions.peersOf(m),
    sessions.membersOf(m),
    sessions.judgesView(m),
    sessions.mandateStatus(m),
    sessions.lockedBundlesOf(m),
    sessions.boardOf(m),
    sessions.boardOf(m, true),
    sessions.standingsView(m),
    sessions.standingsView(m, m.self),
    submissions,
    submissions.map(({ submission }) => [sessions.proofView(m, submission), sessions.testsOf(m, submission)]),
    sessions.ordersOf(m),
    sessions.heldCommandsOf(m),
    sessions.readableQuestionsOf(m),
    sessions.reviewOf(m),
    sessions.ownOutages(m),
    m.live && [
      sessions.administrationView(m, m.live),
      sessions.announcementsFor(m, m.live),
      sessions.disputesOf(m, m.live),
      sessions.confirmationProgress(m, m.live),
      sessions.blockersAt(m, m.live).map((blocker) => [blocker, sessions.blockerText(blocker)]),
    ],
  ];
}

/** The basis and the rulebook are the ledger's input, and the tests share parts of them. */
export function ledgerOf({ live }: sessions.ParticipantState): unknown {
  return live && { ...live.ledger, basis: undefined, rulebook: undefined };
}
