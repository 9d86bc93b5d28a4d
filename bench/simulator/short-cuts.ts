/**
 * What each short cut of the simulator is worth (`sim/crypto/short-cuts.ts`): the same seeds without one of them, in
 * turns, as processor time against all of them. `node bench/simulator/short-cuts.ts [SEEDS [ROUNDS]]`
 */
import { median } from "../support/statistics.ts";
import { codec, useSigningDigest } from "../../src/model/index.ts";
import { poolEncodings } from "../../src/model/cbor.ts";
import { drawScenario, idealKeys, runScenario } from "../../sim/index.ts";
import { idealDigest } from "../../sim/crypto/ideal.ts";

const [seeds = 40, rounds = 5] = process.argv.slice(2).map(Number);

/** Turns some of them on; `runScenario` is told to leave them alone. */
const VARIANTS: Readonly<Record<string, () => void>> = {
  "all of them": () => {
    codec.shareEncodings(true);
    useSigningDigest(idealDigest);
  },
  "without the ideal digest": () => codec.shareEncodings(true),
  "without shared memory of encodings": () => {
    codec.shareEncodings(true);
    poolEncodings(false);
    useSigningDigest(idealDigest);
  },
  "without shared readings": () => {
    poolEncodings(true);
    useSigningDigest(idealDigest);
  },
  "none of them": () => undefined,
};

function measure(turnOn: () => void): number {
  turnOn();
  const before = process.cpuUsage();
  for (let seed = 1; seed <= seeds; seed += 1)
    runScenario(drawScenario(seed), { keys: idealKeys(seed), isPlain: true });
  const { user, system } = process.cpuUsage(before);
  codec.shareEncodings(false);
  useSigningDigest(undefined);
  return (user + system) / 1000;
}

const times = new Map<string, number[]>();
// The first round warms the engine up.
for (let round = 0; round <= rounds; round += 1) {
  for (const [name, turnOn] of Object.entries(VARIANTS)) {
    const ms = measure(turnOn);
    if (round > 0) times.set(name, [...(times.get(name) ?? []), ms]);
  }
}
const all = median(times.get("all of them") ?? []);
for (const [name, each] of times) {
  const ms = median(each);
  console.log(`${name.padEnd(36)} ${Math.round(ms)} ms ${(ms / all).toFixed(2)}×`);
}
