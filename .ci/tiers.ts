/** When each test file runs. CI runs every file that neither waits for a release nor repeats another. */
import { existsSync } from "node:fs";
import { homedir } from "node:os";
import path from "node:path";
import { PUBLIC_DATA } from "../test/support/public-data.ts";

/** Installers, emulators, other browser engines, containers and soak tests, which `npm run test:release` runs. */
export const BEFORE_RELEASE: readonly string[] = [
  ...["busy", "compliance", "contest", "hostile", "lifetime"].map((name) => `test/sandbox/docker/${name}.long.test.ts`),
  "test/web/sandbox/other-engines.long.test.ts",
  "test/web/engines/engines.long.test.ts",
  "test/sandbox/wasm/evaluator/stability.long.test.ts",
  // Compiles the whole C++ runtime again. prebuilt.test.ts checks by a hash that the shipped one is current.
  "test/sandbox/wasm/clang/prebuilt.long.test.ts",
  "test/deployment/windows.long.test.ts",
  "test/sim/mutants/mutants.long.test.ts",
  "test/sim/mutants/campaign.long.test.ts",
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

/**
 * Integration files that have only a full form. Each repeats a subject in another setting, and lists the files that
 * test that subject in CI.
 */
export const REPETITIONS: Readonly<Record<string, readonly string[]>> = {
  // The host and its API
  "test/src/host/model/model.long.test.ts": [
    "test/src/host/many-contests.long.test.ts",
    "test/src/host/lost-laptop.long.test.ts",
    "test/src/host/kinds/page.test.ts",
  ],
  "test/src/host/model/term.long.test.ts": ["test/src/classroom/operations/classes.long.test.ts"],
  "test/src/site/demo.long.test.ts": [
    "test/src/site/website.long.test.ts",
    "test/web/sandbox/determinism.long.test.ts",
  ],

  // Commands, installation and networks
  "test/internet/sleeping-laptop.long.test.ts": [
    "test/internet/second-path.long.test.ts",
    "test/web/guest-client/second-path.long.test.ts",
  ],
  "test/bin/demo/story.long.test.ts": ["test/install/newcomer.long.test.ts"],
  "test/bin/false-verdicts.long.test.ts": ["test/sim/rules/confirmation.test.ts", "test/web/demo.long.test.ts"],
  "test/bin/rounds.long.test.ts": [
    "test/bin/weekly/three-weeks.long.test.ts",
    "test/bin/sages.long.test.ts",
    "test/sessions/administration/lobby.test.ts",
    "test/src/servers/forum.test.ts",
    "test/src/api/if-stopped.test.ts",
  ],
  "test/src/node/failures/slow-lines.long.test.ts": [
    "test/sim/rules/thin-lines.long.test.ts",
    "test/sessions/sending/uplink.test.ts",
    "test/src/node/network/long-running.test.ts",
  ],

  // The sandbox, problems and the simulator
  "test/sandbox/wasm/interpreter/determinism.long.test.ts": ["test/sandbox/wasm/runner/determinism.long.test.ts"],
  "test/web/sandbox/compliance.long.test.ts": [
    "test/sandbox/wasm/compliance.long.test.ts",
    "test/web/sandbox/determinism.long.test.ts",
  ],
  // These two show that scripted tests can fail. CI runs those tests, and checks that each mutant still applies.
  "test/sim/mutants/guard.long.test.ts": ["test/sim/forks/guard.test.ts", "test/sim/mutants/mutants.test.ts"],
  "test/sim/mutants/secrecy.long.test.ts": ["test/sim/proving/secrecy.test.ts", "test/sim/mutants/mutants.test.ts"],

  // Pages
  "test/web/demo-presses.long.test.ts": ["test/web/demo.long.test.ts", "test/bin/demo/controls.test.ts"],
  "test/web/practice.long.test.ts": [
    "test/src/api/archive/training.long.test.ts",
    "test/src/site/website.long.test.ts",
    "test/src/api/editor.test.ts",
  ],
  "test/web/organizer/bell.long.test.ts": [
    "test/src/api/outages.test.ts",
    "test/src/api/open-items/outages.test.ts",
    "test/web/organizer/drafts.test.ts",
  ],
  "test/web/organizer/open-items.long.test.ts": [
    "test/src/api/open-items/list.test.ts",
    "test/web/organizer/dashboard/outage.test.ts",
    "test/web/organizer/drafts.test.ts",
  ],
  "test/web/organizer/setup/rehearsal.long.test.ts": [
    "test/web/organizer/setup/real-packages.long.test.ts",
    "test/src/setup/rehearsal.test.ts",
  ],
};

/**
 * The journey that shows each mechanism with real processes or a real browser. A test of a rule belongs in a world
 * instead, so a new integration file of nodes or pages needs a mechanism that is missing here.
 */
export const JOURNEYS: Readonly<Record<string, string>> = {
  "SIGKILL and SIGSTOP of nodes with real sockets and LevelDB": "test/src/node/failures/failures.long.test.ts",
  "a kill in the middle of a migration": "test/src/host/released.long.test.ts",
  "restoring a backup after a kill": "test/src/host/lost-laptop.long.test.ts",
  "a process's own measures of its use": "test/src/host/resources.long.test.ts",
  "loading modules while the network already answers": "test/bin/slow-start.long.test.ts",
  "the launcher and its bundles": "test/bin/bundles.long.test.ts",
  "colours in a terminal": "test/bin/terminal.long.test.ts",
  "a pseudo-terminal": "test/bin/tui/screen.long.test.ts",
  "hooks that Git starts": "test/bin/hook/hook.long.test.ts",
  "the demo's child processes": "test/bin/demo.long.test.ts",
  "the background evaluator": "test/bin/evaluator.long.test.ts",
  "the real sandbox behind nodes, and its audit": "test/src/host/kinds/audit.long.test.ts",
  "language packs between nodes": "test/src/node/language-packs.long.test.ts",
  "nodes of the last release beside today's": "test/released/continuing.long.test.ts",
  "the system's lock against sleep": "test/system/platform/sleep.long.test.ts",
  "multicast in a room": "test/src/node/nearby/hosts.long.test.ts",
  "home routers": "test/internet/homes.long.test.ts",
  "WebRTC channels": "test/web/guest-client/second-path.long.test.ts",
  "a mail server": "test/src/host/mail.long.test.ts",
  "reverse proxies": "test/src/servers/nginx.long.test.ts",
  Prometheus: "test/src/servers/integrations/node.long.test.ts",
  "TLS in a browser": "test/web/guests/proxy.long.test.ts",
  "a browser's profile on disk": "test/src/servers/markers.long.test.ts",
  "a browser's storage between two logins": "test/src/host/shared-computer.long.test.ts",
  "frozen tabs": "test/web/guests/tabs.long.test.ts",
  "an outage without a service worker": "test/web/guests/plain-http.long.test.ts",
  "the sandbox in a browser": "test/web/guests/browser-runs.long.test.ts",
  "statements with PDFs and pictures": "test/web/guests/start.long.test.ts",
  "layout on a phone and a laptop": "test/web/guests/stages.long.test.ts",
  uploads: "test/web/organizer/setup/setup.long.test.ts",
  "downloads, and a second window": "test/web/organizer/end/end.long.test.ts",
  "a static website": "test/src/site/website.long.test.ts",
};

/** Integration files share processes, unless their path begins with one of these. */
export const OWN_PROCESS: readonly string[] = [
  // They change V8's flags, or measure their process.
  "test/sandbox/",
  "test/web/sandbox/",
  // They rewrite the product's modules as these are loaded.
  "test/sim/rules/slow-contestant.long",
  "test/sim/scenarios/fixed.long",
  // They fake the clock, and a module that is first used meanwhile may keep the fake.
  "test/bin/first-start.long",
  "test/src/node/bundles/lines.long",
  "test/src/node/roster/external-ids.long",
  // They import modules that declare tests or hooks, which happens only once in a process.
  "test/web/explanations.long",
  "test/web/pdf.long",
  "test/web/views.long",
];

/** Mailpit comes from conda-forge. `.ci/install-programs` leaves a mark if it has tried and failed. */
function canInstallMailpit(): boolean {
  const folders = (process.env["PATH"] ?? "").split(path.delimiter);
  const hasMicromamba = folders.some((folder) => existsSync(path.join(folder, "micromamba")));
  return hasMicromamba && !existsSync(path.join(homedir(), ".cache", "dikast", "mailpit-failed"));
}

/** A test may be skipped if the reason that it gives matches one of these. */
export const EXPECTED_SKIPS: readonly RegExp[] = [
  /^only the full form repeats /,
  // No registry has DOMjudge's client.
  /^set DOMJUDGE_SUBMIT /,
  // The launcher replaces such a Node, but only some machines have one.
  /^there is no Node between /,
  // A shallow clone has no earlier releases.
  /^the Git history lacks /,
  /^the npm registry cannot be reached/,
  /^needs a Docker engine/,
  /^needs a private cluster/,
  ...(canInstallMailpit() ? [] : [/^needs Mailpit/]),
  // Other people's problems and schemas are not part of the repository.
  ...(existsSync(PUBLIC_DATA) ? [] : [/^needs the public data /]),
];
