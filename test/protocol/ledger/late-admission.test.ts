import assert from "node:assert/strict";
import { test } from "node:test";
import { boardOf } from "../../../protocol/contest/index.ts";
import { teamsOf } from "../../../protocol/ledger/administration/orders.ts";
import { applyBlock } from "../../../protocol/ledger/fold.ts";
import { nameKey } from "../../../protocol/model/index.ts";
import { copyOfLedger } from "../../../sim/contest/ledger-copy.ts";
import { idealKeys } from "../../../sim/crypto/ideal.ts";
import { Randomness } from "../../../sim/index.ts";
import { sized } from "../../support/forms.ts";
import { ANN, GUS, newLog, verifier } from "./support/log.ts";

const LATECOMERS = Array.from({ length: 14 }, (_, index) => idealKeys(5).signer(index));
const NAMES = ["Owls", "owls", "Owls (2)", "Foxes", "guest 0", "Bees"];

/** Everything that an admission can change, in order. */
function peopleIn({ maps, standings, administration, excluded, facts }) {
  const { teams, disqualified } = administration;
  const tables = [maps.members, maps.guests, standings.teams, teams, disqualified, excluded, facts.shownEntries];
  return [...tables.map((table) => [...table]), boardOf(standings, null)];
}

function randomStep(log, random, step) {
  const someone = () => random.pick([ANN, GUS, ...LATECOMERS]);
  const entry = () => ({
    id: someone().id,
    revision: 1 + random.integer(step + 1),
    displayName: random.pick(NAMES),
    ...random.pick([{}, { unofficial: true }, { enrolled: true }, { category: "Juniors" }]),
  });
  const draw = random.integer(40);
  if (draw < 18) {
    const role = random.pick(["guest", "guest", "participant", "juror"]);
    log.carry(log.admission(someone(), { role, displayName: random.pick(NAMES) }));
  } else if (draw < 34) {
    log.carry(log.command({ type: "teams", teams: Array.from({ length: 1 + random.integer(3) }, entry) }));
  } else if (draw < 39) {
    log.carry(log.command({ type: "disqualify", node: someone().id, out: draw < 37, reason: "copied" }));
  } else if (log.administration.finalized === null) log.finalize();
}

test("late admission: among renamings and disqualifications: the indexes change no result", () => {
  for (let seed = 1; seed <= sized(30, 500); seed += 1) {
    const random = new Randomness(seed).stream(0, "admissions");
    const log = newLog();
    for (let step = 0; step < 30; step += 1) {
      // A copy has no index, so it reads everyone.
      const { ledger: copy } = copyOfLedger(log.ledger);
      const folded = log.blocks.length;
      randomStep(log, random, step);
      for (const block of log.blocks.slice(folded)) applyBlock(copy, block, verifier);

      assert.deepEqual(peopleIn(log.ledger), peopleIn(copy), `seed ${seed}, step ${step}`);
      const { maps, standings, administration } = log.ledger;
      if (administration.finalized === null) assert.deepEqual([...standings.teams.values()], teamsOf(log.ledger));
      const names = [...maps.guests.values()].map(({ displayName }) => nameKey(displayName));
      assert.equal(new Set(names).size, names.length, `seed ${seed}, step ${step}`);
    }
  }
});
