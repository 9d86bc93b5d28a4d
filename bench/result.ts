/**
 * The time that the result needs for one more fact, in a contest of 100,000 submissions beside one of 10,000.
 * Exits with 1 if the ratio is above 1.5. Usage: node bench/result.ts
 */
import { hashOf, type Instant, type NodeId } from "../protocol/model/index.ts";
import type { Fact } from "../protocol/result/facts.ts";
import { addFact, copyOfResult, type Result, resultOf } from "../protocol/result/result.ts";
import { plainManifest } from "../sim/contest/plain-manifest.ts";

const RATIO_MAX = 1.5;
const SUBMISSIONS_PER_TEAM = 20;
const FURTHER = 1000;
const ROUNDS = 15;
const SAGE = "sage" as NodeId;

/** A submission, the council's stamp and the sage's, as a node gets them. */
function factsOf(serial: number, teams: number): readonly Fact[] {
  const id = hashOf(new TextEncoder().encode(`submission ${serial}`));
  const stamp = hashOf(new TextEncoder().encode(`stamp ${serial}`));
  const team = `team ${(serial * 7919) % teams}` as NodeId;
  const at = 1000 + 10 * serial;
  return [
    { type: "submission", id, team, problem: "hello", signedAt: at - 50, login: undefined },
    { type: "council-stamp", fact: id, at, isOpen: true, council: [] },
    { type: "stamp", id: stamp, by: SAGE, at: at + 20, previous: null, items: [{ fact: id, at: at + 20, open: true }] },
  ];
}

function contestOf(submissions: number): { readonly result: Result; readonly further: readonly Fact[] } {
  const teams = submissions / SUBMISSIONS_PER_TEAM;
  const facts = Array.from({ length: submissions + FURTHER }, (_, serial) => factsOf(serial, teams));
  const result = resultOf(
    { manifest: plainManifest(SAGE), startsAt: 0 as Instant },
    facts.slice(0, submissions).flat(),
  );
  return { result, further: facts.slice(submissions).flat() };
}

function microsPerFact({ result, further }: ReturnType<typeof contestOf>): number {
  const copy = copyOfResult(result);
  const startedAt = performance.now();
  for (const fact of further) addFact(copy, fact);
  return (1000 * (performance.now() - startedAt)) / further.length;
}

const small = contestOf(10_000);
const large = contestOf(100_000);
const rounds = Array.from({ length: ROUNDS }, () => ({ small: microsPerFact(small), large: microsPerFact(large) }));
const median = (size: "small" | "large"): number =>
  rounds.map((round) => round[size]).toSorted((a, b) => a - b)[Math.floor(ROUNDS / 2)] as number;
const ratio = median("large") / median("small");
console.log(`10,000 submissions: ${median("small").toFixed(2)} µs for one more fact`);
console.log(`100,000 submissions: ${median("large").toFixed(2)} µs, or ${ratio.toFixed(2)} times as long`);
process.exitCode = ratio <= RATIO_MAX ? 0 : 1;
