/**
 * Invariant 8: a dispute panel's result is in force on every node, and only evaluators that signed a different one are
 * excluded. A panel shares no member with the verdict's cluster and outnumbers its signers. An honest evaluator that
 * was outvoted gets a review.
 */
import { peersOf, statusOf } from "../../sessions/index.ts";
import type { Hash, NodeId } from "../../protocol/model/index.ts";
import type { Host } from "../world/host.ts";
import { type CheckerMaker, Violation } from "./checker.ts";
import { isSecretLevel } from "../../protocol/model/secrecy.ts";
import { openedStatement } from "../contest/secrets.ts";

const NAME = "8-disputes";

export const disputes: CheckerMaker = ({ contest, isHonest, maps, model, excuses }) => {
  /** The results of honest evaluators, by node, incarnation and task. */
  const found = new Map<string, string>();
  /** Submissions whose verdict contradicts an honest evaluator's earlier result, with that evaluator. */
  const contradicted = new Map<Hash, number>();
  const disputed = new Set<Hash>();
  /** Nodes that were excluded, rightly or by a panel with a dishonest majority. */
  const excluded = new Set<NodeId>();
  /** These nodes sit on no panel until they are released. */
  const quarantined = new Set<NodeId>();
  const judges = (host: Host): boolean =>
    isHonest(host.index) && (contest.scenario.evaluatorRoles[host.index] ?? "honest") === "honest";
  const idsOf = (host: Host): ReadonlySet<NodeId> => {
    const state = contest.stateOf(host);
    const peers = state === undefined ? [] : peersOf(state);
    return new Set(peers.filter(({ standing }) => standing === "excluded").map(({ peer }) => peer));
  };
  /** Whether enough other nodes are in clusters that a panel must be possible. */
  const couldBeHeard = (host: Host, submission: Hash): boolean => {
    const { scenario } = contest;
    const state = contest.stateOf(host);
    const session = state === undefined ? null : statusOf(state).session;
    if (session === null) return false;
    const present = maps.membersOf(session);
    const known = model.submissions.get(submission);
    const said = known?.verdict;
    if (known === undefined || said === undefined) return false;
    const judged = maps.clustersOf(said.session, said.cluster).flat();
    const others = [...contest.nodeOf.keys()].filter((id) => {
      const node = contest.nodeOf.get(id) as number;
      const isThere = node >= scenario.sages && isHonest(node) && !scenario.leftDown.includes(node);
      const mayJudge = scenario.evaluatorRoles[node] === undefined && !quarantined.has(id) && !judged.includes(id);
      return isThere && present.has(id) && mayJudge;
    });
    return others.length >= Math.max(3, known.signers.length + 1) + SPARE;
  };
  const unheardEvaluator = (): string | undefined => {
    const [, node] = [...contradicted].find(([submission]) => !disputed.has(submission)) ?? [];
    return node === undefined ? undefined : `node ${node} was outvoted, found something else, and was not heard`;
  };
  return {
    name: NAME,
    noticed(host, notice, incarnation = host.incarnation) {
      if (notice.type === "evaluation-finished" && judges(host)) {
        const place = `${host.index}/${incarnation}/${notice.submission}/${notice.attempt}`;
        if (notice.verdict !== "abstained") found.set(place, notice.verdict);
      }
      if (notice.type === "verdict-settled" && judges(host)) {
        const place = `${host.index}/${incarnation}/${notice.submission}/${notice.attempt}`;
        const own = found.get(place);
        const isOwn = notice.submitter === host.id;
        const isOutvoted = own !== undefined && own !== notice.verdict && notice.verdict !== "JE" && !isOwn;
        if (isOutvoted && !excluded.has(host.id) && !excuses("no-panel", !couldBeHeard(host, notice.submission)))
          contradicted.set(notice.submission, host.index);
      }
      if (notice.type === "disputed") disputed.add(notice.submission);
      if (notice.type === "verdicts-confirmed") for (const id of notice.submissions) disputed.add(id);
      if (notice.type === "excluded") excluded.add(notice.node);
      if (notice.type === "quarantined") quarantined.add(notice.node);
      if (notice.type === "released") quarantined.delete(notice.node);
      if (notice.type !== "jury-drawn" || !isHonest(host.index)) return;
      const known = model.submissions.get(notice.submission);
      if (known === undefined) throw new Violation(NAME, "a jury hears of an unknown submission");
      const other = maps.panelOf(notice.submission, notice.attempt);
      if (other !== undefined) {
        if (other.join() === notice.members.join()) return;
        throw new Violation(NAME, `node ${host.index} draws another jury than an earlier node`);
      }
      maps.seePanel(notice.submission, notice.attempt, notice.members);
      // After a rejudging the panel reviews the new verdict, in which the first one's signers have no stake.
      const evaluators = known.rejudgedBy.get(notice.disputed) ?? [...known.signers, ...known.contradicting];
      // At a secret level the trusted judges hear every dispute, also about their own verdicts.
      const involved = [known.submitter, ...(isSecretLevel(contest.scenario) ? [] : evaluators)];
      if (notice.members.some((member) => involved.includes(member))) {
        throw new Violation(NAME, "somebody sits in the jury of its own case");
      }
      if (new Set(notice.members).size !== notice.members.length) throw new Violation(NAME, "a juror sits twice");
    },
    awaited: unheardEvaluator,
    settled() {
      for (const host of contest.world.hosts) {
        const state = contest.stateOf(host);
        if (state === undefined || host.status !== "up" || !isHonest(host.index)) continue;
        const unheard = idsOf(host);
        for (const known of model.submissions.values()) {
          const { id, perjurers } = known;
          const verdict = known.verdict && openedStatement(contest, known, known.verdict);
          // A freeze or a ruling may cover the certified verdict. The checkers of results follow it from here.
          const held = state.live?.ledger.submissions.get(id)?.verdict?.statement;
          const inForce = held && openedStatement(contest, known, held).verdict;
          if (verdict !== undefined && inForce !== undefined && inForce !== verdict.verdict)
            throw new Violation(NAME, `node ${host.index} has ${inForce}, the log says ${verdict.verdict}`);
          const unpunished = perjurers.find((node) => node !== host.id && !unheard.has(node));
          if (unpunished !== undefined) {
            throw new Violation(
              NAME,
              `node ${contest.nodeOf.get(unpunished)} signed a wrong verdict and is not excluded`,
            );
          }
        }
      }
      const what = unheardEvaluator();
      if (what !== undefined) throw new Violation(NAME, what);
    },
  };
};

/** The leader's log may draw one member fewer than this node's: an input came late. */
const SPARE = 1;
