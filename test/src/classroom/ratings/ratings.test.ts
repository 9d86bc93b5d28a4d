/** A club's ratings are a function of its rounds' results. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ratingCurves, ratingsOf } from "../../../../src/classroom/ratings/index.ts";
import { createMemberFinder, readRegistry } from "../../../../src/classroom/store/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";

/** Each argument is one place. `a+b` is a team, and `a=b` a tie. */
const round = (...places) =>
  places.flatMap((place, rank) => place.split("=").map((team) => ({ members: team.split("+"), rank })));
const last = (curves, member) => curves.get(member).findLast((each) => each !== null);

test("rating: one round: the order is the scoreboard's, ties are equal, and the mean stays", () => {
  const curves = ratingCurves([round("a", "b=c", "d")]);
  const [a, b, c, d] = ["a", "b", "c", "d"].map((member) => last(curves, member));
  assert.ok(a > b && c > d);
  assert.deepEqual([b, c, a + d], [1500, 1500, 3000]);
});

test("rating: a missed round and a round alone leave a gap in the curve, and cost nothing", () => {
  const curves = ratingCurves([round("a", "b"), round("b", "c"), round("a")]);
  assert.deepEqual(curves.get("a"), [ratingCurves([round("a", "b")]).get("a")[0], null, null]);
  assert.equal(curves.get("c")[0], null);
});

const after = (rival) => last(ratingCurves([round("strong", "weak"), round("new", rival)]), "new");

test("rating: beating a strong rival is worth more than beating a weak one", () => {
  assert.ok(after("strong") > after("weak"));
});

test("rating: a team's place counts for each member, and a larger team is not expected to win", () => {
  const curves = ratingCurves([round("a+b+c=solo", "z")]);
  assert.ok(last(curves, "a") > 1500 && last(curves, "a") === last(curves, "c"));
  assert.equal(last(ratingCurves([round("a+b+c=solo")]), "solo"), 1500);
});

const field = (size) => ratingCurves([round(...Array.from({ length: size }, (_, place) => `${place}`))]);

test("rating: a win among 3,000 is worth about as much as one among 30, and the order holds across heats", () => {
  const large = field(3_000);
  assert.ok(Math.abs(last(large, "0") - last(field(30), "0")) <= 1);
  for (let place = 1; place < 3_000; place += 1) assert.ok(last(large, `${place}`) <= last(large, `${place - 1}`));
});

const row = (name, solved, more = {}) => ({
  team: name,
  name,
  cells: [{ micros: solved * 1e6 }],
  submissions: 1,
  pending: 0,
  penalty: 0,
  ...more,
});

test("ratings: a round's rows count for their members, except for the unofficial and those who submitted nothing", async (t) => {
  const registry = readRegistry(await temporaryDirectory(t));
  const teams = [
    row("Coach", 1, { isUnofficial: true }),
    row("Red", 1, { members: ["Ada  Park", "Bo"] }),
    row("Cy", 0),
    row("Idle", 0, { submissions: 0 }),
  ];
  const rated = ratingsOf(
    "club",
    [{ hasPoints: false, problems: [{ maxMicros: 1e6 }], teams }],
    createMemberFinder(registry, "club"),
  );
  assert.deepEqual(
    rated.map(({ id, name, rating }) => [id, name, Math.sign(rating - 1500)]),
    [
      ["name/ada park", "Ada  Park", 1],
      ["name/bo", "Bo", 1],
      ["Cy", "Cy", -1],
    ],
  );
});
