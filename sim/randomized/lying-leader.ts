/** Most lies need power, and liars that are picked at random rarely have it. A rehearsal shows who will. */
import { ContestWorld } from "../contest/contest-world.ts";
import { isParticipant, nodesFrom, type Plot, type Scenario } from "../contest/scenario.ts";
import type { IdealKeys } from "../crypto/ideal.ts";
import type { Fault } from "../faults/fault.ts";

const FIRST_ELECTION_MICROS_MAX = 8_000_000;

/** Gives `lyingLeader` to the participant that wins the first election in a rehearsal, or else to the first. */
export function castLyingLeader(scenario: Scenario, keys: IdealKeys): Scenario {
  if (scenario.lyingLeader === undefined) return scenario;
  const [leader = -1] = firstInPower(scenario, keys);
  return { ...scenario, liars: { [isParticipant(scenario, leader) ? leader : scenario.sages]: scenario.lyingLeader } };
}

/** Chooses the members of the scenario's `plot`. */
export function castCartel(scenario: Scenario, keys: IdealKeys): Scenario {
  const { plot, sages, participants } = scenario;
  if (plot === undefined) return scenario;
  const candidates = new Set([
    ...firstInPower(scenario, keys, scenario.safetyMs * 1000),
    ...nodesFrom(sages, participants),
  ]);
  const members = [...candidates].filter((node) => isParticipant(scenario, node)).slice(0, plot.size);
  return withCartel(scenario, members, plot);
}

export function withCartel(scenario: Scenario, members: readonly number[], plot: Omit<Plot, "size">): Scenario {
  const { judging, attacks, pretendedOutage } = plot;
  const roles = judging === undefined ? [] : members.map((node) => [node, judging]);
  const pretence: readonly Fault[] =
    pretendedOutage === undefined ? [] : [{ type: "partition", side: members, oneWay: false, ...pretendedOutage }];
  return {
    ...scenario,
    cartel: { members, attacks },
    evaluatorRoles: { ...scenario.evaluatorRoles, ...Object.fromEntries(roles) },
    faults: [...scenario.faults, ...pretence],
  };
}

/** The first central leader after any warm-up, followed by its council. */
export function firstInPower(
  scenario: Scenario,
  keys: IdealKeys,
  limitMicros = FIRST_ELECTION_MICROS_MAX,
): readonly number[] {
  const rehearsal = new ContestWorld(scenario, keys);
  const { world, nodeOf } = rehearsal;
  const leader = () => world.hosts.find((host) => rehearsal.stateOf(host)?.live?.leading != null);
  rehearsal.begin();
  if (scenario.warmUpMs !== undefined) world.runUntil(scenario.warmUpMs * 1000);
  world.runWhile(() => leader() === undefined, world.now + limitMicros);
  const host = leader();
  const council = (host && rehearsal.stateOf(host)?.live?.chain.committed.councils.flat()) ?? [];
  return host === undefined ? [] : [host.index, ...council.flatMap((id) => nodeOf.get(id) ?? [])];
}
