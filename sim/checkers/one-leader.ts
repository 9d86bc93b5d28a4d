/**
 * Invariant 1: at most one leader certificate per (scope, session, round); at most one central leader commits per term.
 */
import { codec, ELECTION_BYTES_MAX, type NodeId, VOTE_KIND, vote } from "../../protocol/model/index.ts";
import { hasLots } from "../contest/scenario.ts";
import { type CheckerMaker, Violation } from "./checker.ts";

const NAME = "1-one-leader";

export const oneLeader: CheckerMaker = ({ contest, isHonest, contradicted, fork }) => {
  /**
   * By scope, session, round and the clusters that the believing node knows: late inputs change a session's clusters.
   */
  const elected = new Map<string, { readonly leader: NodeId; readonly voters: readonly NodeId[] }>();
  const maps = new Map<number, { readonly session: number; readonly clusters: string }>();
  /** Votes that honest nodes announced or sent. A vote that became durable just as its node died has no notice. */
  const cast = new Set<string>();
  /**
   * An elected leader never sends its own vote. If it died just as that became durable, only its log shows it after the
   * restart.
   */
  const died = new Set<NodeId>();
  contest.world.observers.push({ crashed: (host) => died.add(host.id) });
  const committing = new Map<number, NodeId>();
  const blocks = new Map<string, { readonly term: number; readonly signer: NodeId }>();
  const isLiedTo = (): boolean => hasLots(contest.scenario) && contradicted.size > 0;
  /** A council and the one that replaces it may each elect a leader for the same term. */
  const mayHaveTwoCouncils = (): boolean => isLiedTo() || (hasLots(contest.scenario) && fork.hasRecovery);
  return {
    name: NAME,
    survivesForks: true,
    kinds: [VOTE_KIND],
    noticed(host, notice) {
      if (!isHonest(host.index)) return;
      if (notice.type === "vote-cast") {
        cast.add(`${notice.scope}/${notice.session}/${notice.round}/${notice.candidate} by ${host.id}`);
      }
      if (notice.type === "session-started")
        maps.set(host.index, { session: notice.session, clusters: JSON.stringify(notice.clusters) });
      if (notice.type === "leader-elected") {
        const ballot = `${notice.scope}/${notice.session}/${notice.round}/${notice.leader}`;
        for (const voter of notice.voters) {
          const isKnown = isHonest(contest.nodeOf.get(voter) ?? -1);
          if (voter === notice.leader && died.has(voter)) continue;
          if (isKnown && !cast.has(`${ballot} by ${voter}`)) {
            throw new Violation(NAME, `node ${host.index} believes in a vote that was never cast`);
          }
        }
        const known = maps.get(host.index);
        const map = notice.scope === "central" ? "" : known?.clusters;
        const round = `${notice.scope}/${notice.session}/${notice.round}/${map}`;
        const other = elected.get(round);
        // A node that catches up reports a past session's leaders, but not the draws that a recovery made in it.
        const isPastSession = notice.session < (known?.session ?? 0);
        const isOtherCouncil =
          (notice.scope === "central" || isPastSession) &&
          mayHaveTwoCouncils() &&
          !notice.voters.some((each) => other?.voters.includes(each));
        if (other !== undefined && other.leader !== notice.leader && !isOtherCouncil && !isLiedTo()) {
          throw new Violation(
            NAME,
            `two leaders of ${notice.scope}/${notice.session}/${notice.round}: node ${host.index} believes in another than an earlier node`,
          );
        }
        elected.set(round, notice);
      }
      if (notice.type === "leading") {
        const other = committing.get(notice.term);
        if (other !== undefined && other !== host.id && !mayHaveTwoCouncils())
          throw new Violation(NAME, `two leaders in term ${notice.term}`);
        committing.set(notice.term, host.id);
      }
    },
    sent(host, message) {
      if (message.kind !== VOTE_KIND || message.signer !== host.id || !isHonest(host.index)) return;
      const ballot = codec.decode(vote, message.body, ELECTION_BYTES_MAX);
      if (ballot === undefined) return;
      const scope = ballot.cluster ?? (ballot.head === null ? 0 : "central");
      cast.add(`${scope}/${ballot.session}/${ballot.round}/${ballot.candidate} by ${host.id}`);
    },
    committed({ hash, block, message }) {
      blocks.set(hash, { term: block.term, signer: message.signer });
      const parent = blocks.get(block.previous);
      const onBranch = parent?.term === block.term ? parent.signer : undefined;
      const other = mayHaveTwoCouncils() ? onBranch : committing.get(block.term);
      if (other !== undefined && other !== message.signer) {
        throw new Violation(NAME, `a block of term ${block.term} was committed that its leader did not sign`);
      }
      committing.set(block.term, message.signer);
    },
  };
};
