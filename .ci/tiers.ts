/** When each test file runs. Every long file that these rules leave over is in one of CI's rotating shares. */
import { existsSync } from "node:fs";
import { PUBLIC_DATA } from "../test/support/public-data.ts";

/**
 * Besides the tests that docs/promises.md names, `npm test` runs the quick files whose path begins with one of these:
 * the pure core, the problem formats, the commands, what releases and the manual have promised, and one real contest.
 */
export const FOUNDATIONS: readonly string[] = [
  "test/bin/",
  "test/docs/",
  "test/problems/",
  "test/protocol/",
  "test/released/",
  "test/sage/",
  "test/sessions/",
  "test/system/",
  "test/src/node/runtime/real-contest.test.ts",
];

/** Every `.ci/run` has these: hostile programs, secrecy, failures, stored data, and each way into the product. */
export const CORE: readonly string[] = [
  "test/bin/demo.long.test.ts",
  "test/bin/node-commands.long.test.ts",
  "test/src/classroom/operations/classes.long.test.ts",
  "test/src/host/damage.long.test.ts",
  "test/src/host/lost-laptop.long.test.ts",
  "test/src/host/many-contests.long.test.ts",
  "test/install/install.long.test.ts",
  "test/install/newcomer.long.test.ts",
  "test/src/node/crowds/small.long.test.ts",
  "test/src/node/failures/failures.long.test.ts",
  "test/src/node/failures/slow-lines.long.test.ts",
  "test/src/node/secrecy/leaks.long.test.ts",
  "test/released/scripts.long.test.ts",
  "test/released/upgrade.long.test.ts",
  "test/sandbox/hostile/wasm.long.test.ts",
  "test/sandbox/wasm/compliance.long.test.ts",
  "test/sim/reality.long.test.ts",
  "test/sim/scenarios/fixed.long.test.ts",
  "test/deployment/manifests.long.test.ts",
  "test/web/guests/guests.long.test.ts",
  "test/web/organizer/setup/classroom.long.test.ts",
];

/** A file that adds at most this much to a run on two cores also belongs to the core. */
export const CHEAP_SECONDS = 5;

/** Installers, emulators, other browser engines, containers and soak tests, which `npm run test:release` runs. */
export const BEFORE_RELEASE: readonly string[] = [
  ...["busy", "compliance", "contest", "hostile", "lifetime"].map((name) => `test/sandbox/docker/${name}.long.test.ts`),
  "test/web/sandbox/other-engines.long.test.ts",
  "test/deployment/windows.long.test.ts",
  "test/sim/mutants/mutants.long.test.ts",
  "test/sim/proving/coverage.long.test.ts",
  "test/internet/bundles.long.test.ts",
  "test/src/node/crowds/large.long.test.ts",
  "test/src/node/days.long.test.ts",
  "test/sim/proving/large-contests.long.test.ts",
  "test/sim/proving/random-worlds.long.test.ts",
  "test/deployment/classroom.long.test.ts",
  "test/deployment/clone.long.test.ts",
  "test/deployment/fleet.long.test.ts",
  "test/deployment/installer.long.test.ts",
  "test/deployment/linux.long.test.ts",
  "test/deployment/page.long.test.ts",
  "test/deployment/quick-tests.long.test.ts",
];

/** The time for the core and one share on two cores. The checks, builds and quick tests need about ten minutes more. */
export const INTEGRATION_SECONDS = 25 * 60;

/** A test may be skipped if the reason that it gives matches one of these. */
export const EXPECTED_SKIPS: readonly RegExp[] = [
  // No registry has DOMjudge's client.
  /^set DOMJUDGE_SUBMIT /,
  // The launcher replaces such a Node, but only some machines have one.
  /^there is no Node between /,
  // A shallow clone has no earlier releases.
  /^the Git history lacks /,
  /^the npm registry cannot be reached/,
  /^needs a Docker engine/,
  /^needs a private cluster/,
  // Other people's problems and schemas are not part of the repository.
  ...(existsSync(PUBLIC_DATA) ? [] : [/^needs the public data /]),
];
