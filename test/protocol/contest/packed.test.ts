/** Standings packed for a page: the same submissions come out. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { fc } from "../../support/properties.ts";
import {
  type JudgedSubmission,
  packed,
  packedOne,
  type ScoringRules,
  unpacked,
} from "../../../protocol/contest/index.ts";
import { type Hash, type Instant, type NodeId, VERDICTS } from "../../../protocol/model/index.ts";

const teams = ["ann", "bob"].map((id) => ({ id: id as NodeId, displayName: id }));
const rules = { problems: ["a", "b"].map((id) => ({ id })) } as unknown as ScoringRules;

/** `stranger` and `gone` are in no list. */
const submissions = fc.array(
  fc.record(
    {
      id: fc.constantFrom("0a", "1b", "2c") as fc.Arbitrary<Hash>,
      submitter: fc.constantFrom("ann", "bob", "stranger") as fc.Arbitrary<NodeId>,
      problem: fc.constantFrom("a", "b", "gone"),
      at: fc.nat() as unknown as fc.Arbitrary<Instant>,
      index: fc.nat(),
      verdict: fc.constantFrom(...VERDICTS),
      scoreMicros: fc.nat(),
      groupScoresMicros: fc.array(fc.nat(), { maxLength: 3 }),
    },
    { requiredKeys: ["id", "submitter", "problem", "at", "index"], noNullPrototype: true },
  ) as fc.Arbitrary<JudgedSubmission>,
);

test("standings: packed, sent as JSON and unpacked they are what they were", () => {
  fc.assert(
    fc.property(submissions, submissions, (known, later) => {
      const whole = packed({ rules, teams, submissions: known });
      const sent = JSON.parse(JSON.stringify(whole)) as typeof whole;
      const all = { ...sent, submissions: [...sent.submissions, ...later.map((each) => packedOne(each))] };
      assert.deepEqual(unpacked(all), [...known, ...later]);
    }),
  );
});
