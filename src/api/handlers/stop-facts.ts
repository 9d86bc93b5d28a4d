/** Collects what decides how the contest would fare without this machine. */
import { isOverForAll, isPaused, type Timeline } from "../../../protocol/contest/index.ts";
import { hiddenFrom } from "../../../protocol/ledger/administration/orders.ts";
import { COUNCIL_MIN } from "../../../protocol/ledger/clusters/attendance.ts";
import { isTrustedJudge, keepsSecrets } from "../../../protocol/ledger/secrecy/judges.ts";
import { SOLVERS_MIN } from "../../../protocol/ledger/secrecy/solvers.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import type { StopFacts } from "../../../protocol/model/if-stopped.ts";
import type { StandbyView } from "../operations/standbys.ts";
import type { ServiceNode } from "./node-info.ts";
import type { CountedPaths } from "./second-paths.ts";

export function stopFactsAt(node: ServiceNode, machines: readonly StandbyView[], paths: CountedPaths): StopFacts {
  const guests = guestsWithout(node, paths);
  const { live, now, joining } = node.stateNow();
  const ready = machines.filter(({ isSelf, state }) => !isSelf && state === "ready");
  const areEnough = ready.length > 0 && joining.seats?.areMajority(ready.map((each) => each.node)) === true;
  const others = node.peers().filter(({ id, connected }) => connected && id !== node.id);
  // A standby that only dials out loses nothing with this machine, unless it has others to reach.
  const isStandbyAlone = others.length === 1 && ready[0]?.node === others[0]?.id;
  const dependents = isStandbyAlone ? [] : node.connectivity().dependents;
  const facts = {
    standbys: areEnough ? ready.map(({ name }) => name) : [],
    guests,
    dependents: dependents.length,
  } as const;
  if (live === null) return { ...facts, stage: "before", hasCouncil: false, hasJudge: false, hasSolvers: false };
  const { ledger } = live;
  const members = others.filter(({ id }) => ledger.maps.members.has(id) && joining.seats?.wasSage(id) !== true);
  return {
    ...facts,
    stage: stageOf(ledger.administration.timeline, now),
    // Below this number the organizer's machines are the council.
    hasCouncil: members.length - dependents.length >= COUNCIL_MIN,
    hasJudge: !keepsSecrets(ledger) || others.some(({ id }) => isTrustedJudge(ledger, id)),
    hasSolvers: hiddenFrom(ledger, now) === null && hasSolversAmong(ledger, new Set(members.map(({ id }) => id))),
  };
}

function hasSolversAmong({ scheduler }: Ledger, connected: ReadonlySet<string>): boolean {
  const isAble = (cluster: readonly string[]): boolean =>
    cluster.filter((node) => connected.has(node)).length >= SOLVERS_MIN;
  return [...scheduler.solvers.values()].some(({ map }) => map.clusters.some(isAble));
}

/** During the countdown, only the organizer's machines have the problems' keys. */
function stageOf(timeline: Timeline, now: number): StopFacts["stage"] {
  if (now < timeline.startsAt) return "before";
  if (isPaused(timeline, now)) return "paused";
  return isOverForAll(timeline, now) ? "ended" : "running";
}

function guestsWithout(node: ServiceNode, paths: CountedPaths): StopFacts["guests"] {
  const { guests, withSecondPath, without, hasOtherMachines } = paths;
  if (node.state.guests.pages.length === 0) return "none";
  if (guests === 0) return hasOtherMachines ? "untested" : "stranded";
  const stranded = Object.values(without).reduce((sum, count) => sum + count, 0);
  if (stranded > 0) return stranded === guests ? "stranded" : "partly-stranded";
  if (withSecondPath === 0) return "untested";
  return withSecondPath < guests ? "partly-tested" : "carried";
}
