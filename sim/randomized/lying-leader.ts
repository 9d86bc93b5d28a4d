/** Most lies need power, and a liar that is picked at random rarely leads. */
import { ContestWorld } from "../contest/contest-world.ts";
import { isParticipant, type Scenario } from "../contest/scenario.ts";
import type { IdealKeys } from "../crypto/ideal.ts";

const FIRST_ELECTION_MICROS_MAX = 8_000_000;

/** Gives `lyingLeader` to the participant that wins the first election in a rehearsal, or else to the first. */
export function castLyingLeader(scenario: Scenario, keys: IdealKeys): Scenario {
  if (scenario.lyingLeader === undefined) return scenario;
  const rehearsal = new ContestWorld(scenario, keys);
  const { world } = rehearsal;
  const leader = (): number => world.hosts.findIndex((host) => rehearsal.stateOf(host)?.live?.leading != null);
  rehearsal.begin();
  world.runWhile(() => leader() < 0, FIRST_ELECTION_MICROS_MAX);
  return {
    ...scenario,
    liars: { [isParticipant(scenario, leader()) ? leader() : scenario.sages]: scenario.lyingLeader },
  };
}
