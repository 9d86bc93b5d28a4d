/** What still holds in a world that is known to fail. */
import assert from "node:assert/strict";

/** To the signer, the machine that has reclaimed looks like one that was switched off after its hand-over. */
export function askedEveryKnownHolder({ contest, what }) {
  const [signer, reclaimer] = what.match(/(?<=node )\d+/g).map((index) => contest.world.hosts[index]);
  const { joining, guard } = contest.stateOf(signer);
  const others = joining.seats.holders().filter((id) => id !== signer.id);
  assert.ok(!others.includes(reclaimer.id));
  assert.deepEqual([...guard.reports.keys()], others);
}
