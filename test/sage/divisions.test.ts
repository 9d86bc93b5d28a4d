/** A node chooses its division when it registers. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ada, bea, cyd, LoneSage } from "./lone-sage.ts";

const chosenAt = (sage) => sage.registrations().map(({ division }) => division);

test("divisions: a choice survives a restart and a request without one, and a region of that name is one too", () => {
  const sage = new LoneSage({ divisionChoices: ["North", "South"] });
  sage.register(ada, { division: "north", region: "rack 1" });
  sage.register(bea, { region: "South" });
  sage.register(cyd, { region: "rack 1" });
  sage.restart();
  sage.now += 1;
  sage.register(ada, { region: "rack 1" });
  assert.deepEqual(chosenAt(sage), ["North", "South", undefined]);
  sage.now += 1;
  sage.register(ada, { division: "South" });
  assert.deepEqual(chosenAt(sage), ["South", "South", undefined]);
});

test("divisions: an unknown choice is refused until the organizer offers it", () => {
  const sage = new LoneSage({ divisionChoices: ["North"] });
  sage.register(ada, { division: "North" });
  sage.register(ada, { division: "East" });
  assert.equal(sage.sent("rejected").reason, "there is no division East; choose one of North");
  sage.command({ type: "offer-divisions", choices: ["North", "East"] });
  sage.now += 1;
  sage.register(ada, { division: "East" });
  assert.deepEqual(chosenAt(sage), ["East"]);
});
