/**
 * Invariant 16: a team has one seat, however many nodes it signs in on. No draw of clusters, council or dispute panel
 * has two of them, and none of them decides its own team's verdict. In the end one with the current login has the seat.
 */
import { isBehindAcknowledged } from "../../sessions/index.ts";
import type { NodeId } from "../../src/model/index.ts";
import { GUEST_KEYS_FROM } from "../contest/scenario.ts";
import { type CheckerMaker, Violation } from "./checker.ts";
import { longest } from "./one-log.ts";

const NAME = "16-one-seat";

export const oneSeat: CheckerMaker = ({ contest, isHonest }) => {
  const { scenario, keys, world } = contest;
  const teamOf = new Map(
    Object.entries(scenario.teamNodes ?? {}).map(([node, { guest }]) => [
      keys.signer(Number(node)).id,
      keys.signer(GUEST_KEYS_FROM + guest).id,
    ]),
  );
  if (teamOf.size === 0) return { name: NAME, kinds: [] };
  const assertOneEach = (nodes: readonly NodeId[], where: string): void => {
    const teams = nodes.flatMap((node) => teamOf.get(node) ?? []);
    if (new Set(teams).size < teams.length) throw new Violation(NAME, `a team has two nodes ${where}`);
  };
  const wronglySeated = (): string | undefined => {
    const up = world.hosts.filter((host) => isHonest(host.index) && host.status === "up");
    const ledger = longest(contest, up)?.ledger;
    if (ledger === undefined) return undefined;
    const { teams, disqualified, merges } = ledger.administration;
    // After a finalization, a login that was reset on the other side of a fork is reported and not applied.
    if (merges.some(({ failed }) => failed.some(({ order }) => order.action.type === "teams"))) return undefined;
    for (const team of new Set(teamOf.values())) {
      const entry = teams.get(team);
      const hosts = up.filter(({ id }) => teamOf.get(id) === team);
      const isSignedIn = (host: (typeof hosts)[number]): boolean => {
        const proof = contest.stateOf(host)?.joining.teamProof;
        return proof != null && proof.login?.key === entry?.login;
      };
      const present = hosts.filter(({ id }) => ledger.maps.members.has(id) && !ledger.attendance.absent.has(id));
      if (present.length > 1) return "a team has two seats";
      if (!present.every(isSignedIn)) return "a node with an old login has its team's seat";
      const isPenalized = disqualified.has(team) || hosts.some(({ id }) => ledger.excluded.has(id));
      // After a fork, the holder stays absent until the log has passed what it signed, and an idle log never does.
      const holder = hosts.find(({ id }) => id === ledger.attendance.teamSeats.get(team)?.holder);
      const live = holder && contest.stateOf(holder)?.live;
      if (live != null && isBehindAcknowledged(live)) continue;
      if (present.length === 0 && entry !== undefined && !isPenalized && hosts.some(isSignedIn))
        return "a team has signed in on a node, and has no seat";
    }
    return undefined;
  };
  return {
    name: NAME,
    kinds: [],
    survivesForks: true,
    noticed(host, notice) {
      if (!isHonest(host.index)) return;
      if (notice.type === "session-started") assertOneEach(notice.clusters.flat(), "in the clusters");
      if (notice.type === "jury-drawn") assertOneEach(notice.members, "on a dispute panel");
      if (notice.type === "block-committed")
        assertOneEach(contest.stateOf(host)?.live?.ledger.council ?? [], "on the council");
      if (notice.type === "verdict-settled" && notice.voters.some((voter) => teamOf.get(voter) === notice.submitter))
        throw new Violation(NAME, "a team's node has judged the team's own submission");
    },
    awaited: wronglySeated,
    settled() {
      const what = wronglySeated();
      if (what !== undefined) throw new Violation(NAME, what);
    },
  };
};
