/** What CI does not run. Every other test file runs, and every other skipped test fails the run. */
import { existsSync } from "node:fs";

/** These did not fit the time limit. Measure one before moving it into CI. */
const OVER_TIME_LIMIT = [
  "test/archive/live.long.test.ts",
  "test/bin/contest-verify.long.test.ts",
  "test/bin/explain.long.test.ts",
  "test/bin/habits.long.test.ts",
  "test/bin/one-laptop.long.test.ts",
  "test/bin/roster.long.test.ts",
  "test/bin/sages.long.test.ts",
  "test/bin/team-seats.long.test.ts",
  "test/sandbox/explain/explanations.long.test.ts",
  "test/sandbox/wasm/clang/toolchain.long.test.ts",
  "test/sandbox/wasm/interpreter/input.long.test.ts",
  "test/sim/contest/long-contest.long.test.ts",
  "test/systems/page.long.test.ts",
  "test/web/directory.long.test.ts",
  "test/web/explanations.long.test.ts",
  "test/web/guests/explanations.long.test.ts",
  "test/web/organizer/dashboard/outage.long.test.ts",
  "test/web/organizer/homework.long.test.ts",
  "test/web/organizer/setup/club.long.test.ts",
  "test/web/organizer/setup/import.long.test.ts",
  "test/web/pdf.long.test.ts",
];

/**
 * Long test files that `.ci/run` leaves out, each with its reason. The scheduled workflow runs them. Tests of hostile
 * input, of the evaluator's crashes and leaks, and of guests' fail-over and secrecy do not belong here.
 */
export const EXCLUDED: Readonly<Record<string, string>> = {
  ...Object.fromEntries(OVER_TIME_LIMIT.map((file) => [file, "no time within the limit"])),
  "test/bin/demo.long.test.ts": "no time within the limit: it runs several demos, and test/install runs one",
  "test/bin/verify.long.test.ts": "takes minutes to judge real packages; the demo's are judged in test/install",
  "test/host/browser.long.test.ts": "no time within the limit; many-contests covers the same without a browser",
  "test/host/released.long.test.ts": "no time within the limit: it starts dikast four times for each release",
  "test/bin/sim-study.long.test.ts": "no time within the limit: it runs one study several times",
  "test/internet/bundles.long.test.ts": "takes minutes to send 300 MB over a slow link",
  "test/node/failures/departures.long.test.ts": "takes minutes; the simulator's campaign has the same outages",
  "test/node/language-packs.long.test.ts": "takes minutes; test/systems/windows judges Java on two nodes",
  "test/sandbox/jvm/kotlin.long.test.ts": "takes minutes to start kotlinc; Java's tests cover the same virtual machine",
  "test/sandbox/wasm/go/programs.long.test.ts": "no time within the limit; Go's compliance suite runs",
  "test/sim/mutants/mutants.long.test.ts": "takes minutes, and tests the simulator's checkers instead of the product",
  "test/node/days.long.test.ts": "takes more than five minutes, and needs an idle machine",
  "test/packages/polygon/polygon.long.test.ts": "no time within the limit: it compiles checkers and interactors",
  "test/sandbox/docker/compliance.long.test.ts": "needs a Docker engine",
  "test/sandbox/docker/hostile.long.test.ts": "needs a Docker engine",
  "test/sandbox/docker/lifetime.long.test.ts": "needs a Docker engine",
  "test/sandbox/wasm/clang/contest.long.test.ts": "no time within the limit: it compiles many C++ programs",
  "test/sandbox/wasm/clang/prebuilt.long.test.ts": "no time within the limit: it rebuilds the C++ runtime",
  "test/sandbox/wasm/clang/programs.long.test.ts": "no time within the limit: it compiles many C++ programs",
  "test/sandbox/wasm/clang/snapshot.long.test.ts": "no time within the limit: it compiles many C++ programs twice",
  "test/sandbox/wasm/python/time.long.test.ts": "no time within the limit: it runs the whole Python corpus",
  "test/web/guests/browser-runs.long.test.ts": "no time within the limit: it prepares Python for browsers",
  "test/web/sandbox/compliance.long.test.ts": "takes minutes: it starts clang and CPython in two browsers",
  "test/web/sandbox/determinism.long.test.ts": "takes minutes: it starts every compiler in two browsers",
  "test/sim/proving/large-contests.long.test.ts": "takes more than five minutes for a hundred large contests",
  "test/sim/proving/random-worlds.long.test.ts": "takes minutes; .ci/run has a shorter campaign of its own",
  "test/host/kinds/audit.long.test.ts": "no time within the limit: it compiles five examples on real nodes",
  "test/host/kinds/page.long.test.ts":
    "no time within the limit; the model-based test has the same kinds without a browser",
  "test/site/demo.long.test.ts": "takes minutes to judge the demo's solutions in a browser",
  "test/site/website.long.test.ts": "no time within the limit: it runs a contest, and then its site in a browser",
  "test/systems/classroom.long.test.ts": "takes minutes under Wine; the same guide runs on Linux",
  "test/systems/installer.long.test.ts": "takes minutes to build and install under Wine",
  "test/systems/linux.long.test.ts": "takes minutes to install Debian and to compile under qemu",
  "test/systems/quick-tests.long.test.ts": "repeats all quick tests under Wine",
  "test/web/organizer/setup/languages.long.test.ts": "no time within the limit: it adds the Go pack",
  "test/web/organizer/setup/real-packages.long.test.ts": "takes minutes to judge real packages",
  "test/web/organizer/setup/rehearsal.long.test.ts": "no time within the limit: it starts a whole network",
};

const hasOutsideData = existsSync(new URL("../../shared", import.meta.url));

/** A test may be skipped if the reason that it gives matches one of these. */
export const EXPECTED_SKIPS: readonly RegExp[] = [
  // No registry has DOMjudge's client.
  /^set DOMJUDGE_SUBMIT /,
  // The launcher replaces such a Node, but only some machines have one.
  /^there is no Node between /,
  /^the npm registry cannot be reached/,
  /^needs a Docker engine/,
  // Other people's problems and schemas are not part of the repository.
  ...(hasOutsideData ? [] : [/\.\.\/shared\b/]),
];
