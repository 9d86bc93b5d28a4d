/** What contestants and organizers do in any kind of world: resubmit at once, send equal sources, and upgrade. */
import { type GuestSubmission, isSage, type Scenario } from "../contest/scenario.ts";
import { Randomness, type RandomStream } from "../engine/random.ts";

const RESUBMISSIONS_SHARE = 0.4;
const RESUBMISSIONS = 3;
const COPIES_SHARE = 0.3;
const COPIES = 4;
/** The share of contests that 0.11.0 has created, whose first term must move them to today's rules. */
const EARLIER_SHARE = 0.1;
const EARLIER_PROTOCOL = 7;

export function withDrawnHabits(scenario: Scenario): Scenario {
  const world = withDrawnCopies(withDrawnResubmissions(scenario));
  const isEarlier = new Randomness(scenario.seed).stream(-1, "draw/protocol").chance(EARLIER_SHARE);
  return {
    ...world,
    ...(world.guests && { guests: world.guests.map((guest) => ({ ...guest, namesPrevious: true })) }),
    ...(isEarlier && { manifest: { ...world.manifest, protocol: EARLIER_PROTOCOL } }),
  };
}

/** A second submission can overtake the first one only if it follows it closely. */
function withDrawnResubmissions(scenario: Scenario): Scenario {
  const random = new Randomness(scenario.seed).stream(-1, "draw/resubmissions");
  if (!random.chance(RESUBMISSIONS_SHARE)) return scenario;
  const { workload, guests } = scenario;
  return {
    ...scenario,
    workload: [...workload, ...resubmitted(random, workload, RESUBMISSIONS)],
    ...(guests && {
      guests: guests.map((guest) => ({
        ...guest,
        submissions: [...guest.submissions, ...resubmitted(random, guest.submissions, 1)],
      })),
    }),
  };
}

function resubmitted<T extends GuestSubmission>(random: RandomStream, planned: readonly T[], count: number): T[] {
  return random
    .shuffle([...planned])
    .slice(0, count)
    .map((first) => ({ ...first, atMs: first.atMs + random.pick([1, 50, 500, 3000]) }));
}

/** Several teams send the same source, which a machine must run only once. */
function withDrawnCopies(scenario: Scenario): Scenario {
  const random = new Randomness(scenario.seed).stream(-1, "draw/copies");
  const { workload } = scenario;
  // A solver's own copy can need a trusted judge, and would wait for one that never returns.
  if (scenario.leftDown.some((node) => isSage(scenario, node))) return scenario;
  if (workload.length === 0 || !random.chance(COPIES_SHARE)) return scenario;
  const copyOf = random.integer(workload.length);
  const original = workload[copyOf] as Scenario["workload"][number];
  const copies = random
    .shuffle(workload.filter(({ decoy }) => decoy === original.decoy))
    .slice(0, COPIES)
    .map(({ node, atMs }) => ({ ...original, node, atMs: random.pick([atMs, original.atMs]), copyOf }));
  return { ...scenario, workload: [...workload, ...copies] };
}
