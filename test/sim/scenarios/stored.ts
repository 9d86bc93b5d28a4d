/** Worlds that campaigns have found, kept as data so that a change to the generators leaves them alone. */
import { readFileSync } from "node:fs";
import { plainScenario } from "../../../sim/contest/plain.ts";

const VARIATIONS = 8;

/**
 * The stored world, and then the same one with slower and slower disks. Its faults are fixed, but any change to the
 * protocol shifts its races, so a test takes the first variation in which its situation occurs.
 */
export function variationsOf(name) {
  const fields = JSON.parse(readFileSync(new URL(`testdata/${name}.json`, import.meta.url), "utf8"));
  // Every campaign that has guests among its faults lets contestants host them.
  // The version is part of the contest's id, which decides every lot. The first term moves the world to today's rules.
  const stored = plainScenario({ contestantsHost: true, ...fields, manifest: { protocol: 7, ...fields.manifest } });
  return Array.from({ length: VARIATIONS }, (_, index) => ({ ...stored, diskMicros: stored.diskMicros + 300 * index }));
}
