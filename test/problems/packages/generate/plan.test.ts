import assert from "node:assert/strict";
import { test } from "node:test";
import { readGeneratorsYaml } from "../../../../problems/packages/generate/generators-yaml.ts";

const plan = (text, warnings = []) => readGeneratorsYaml(text, { n: "5" }, ({ message }) => warnings.push(message));

test("generators.yaml: tests are numbered, counted and included as in BAPCtools", () => {
  const warnings = [];
  const { tests, included } = plan(
    `anchors: [&small "gen.py {{n}} {seed}"]
data:
  secret:
    data:
      - small:
          data:
            - a: *small
            - b: {generate: "gen.py {count}", count: 9..=10}
      - large: {include: [small, "1"]}
  sample:
    data:
      "1": {in: "1 2"}`,
    warnings,
  );
  assert.deepEqual(
    tests.map(({ id, command, written }) => `${id}: ${command ?? written.in}`),
    [
      "sample/1: 1 2\n",
      "secret/1-small/1-a: gen.py 5 {seed}",
      "secret/1-small/2-b-09: gen.py 9",
      "secret/1-small/3-b-10: gen.py 10",
    ],
  );
  assert.deepEqual(
    [...included.keys()],
    ["1-a", "2-b-09", "3-b-10", "1"].map((name) => `secret/2-large/${name}`),
  );
  assert.deepEqual(warnings, ['unknown key "anchors"']);
});

test("generators.yaml: seeds are those that BAPCtools computes", () => {
  const { tests } = plan(
    'data: {sample: {data: [a: "stdout.py {seed}", b: {generate: "stdout.py {seed:42}", random_salt: bob}]}}',
  );
  assert.deepEqual(
    tests.map(({ seed }) => seed),
    [162981470, 593058468],
  );
});

test("generators.yaml: faults are named", () => {
  for (const [text, message] of [
    ["data: {secret: {data: {../x: a}}}", /"\.\.\/x" in "secret" cannot be the name/],
    ["data: {secret: {include: [later]}}", /includes "later"/],
    ["data: {secret: {data: {a: {generate: x, count: 1000}}}}", /"count" must be/],
    ["data: {secret: {data: {a: {in: 007}}}}", /must be a string/],
    ["data: &self {secret: {data: *self}}", /levels deep/],
  ])
    assert.throws(() => plan(text), message);
});

test("generators.yaml: a merge key: the test gets the anchor's keys, and its own win", () => {
  const { tests } = plan(
    "data: {secret: {data: {a: &many {generate: small, count: 2}, b: {generate: large, <<: *many}}}}",
  );
  assert.deepEqual(
    tests.map(({ command }) => command),
    ["small", "small", "large", "large"],
  );
});
