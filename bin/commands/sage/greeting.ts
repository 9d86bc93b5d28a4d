/** What a sage prints once it serves its contest. It fits one screen, and scripts read its invite and addresses. */
import { describeLevel } from "../../../protocol/contest/index.ts";
import { type Manifest, openManifest } from "../../../protocol/model/index.ts";
import { isSecretLevel } from "../../../protocol/model/secrecy.ts";
import { inviteOf, precautionsOf } from "../../../src/api/service/index.ts";
import type { KnownProblem } from "../../../src/api/views/index.ts";
import type { Served } from "../../../src/host/contest-run.ts";
import { rootOf } from "../../../src/node/config/index.ts";
import { fastVerifier } from "../../../src/node/identity/index.ts";
import type { RunningNode } from "../../../src/node/runtime/index.ts";
import { commandLine } from "../../../system/platform/index.ts";
import { hinted } from "../../support/command-scope.ts";
import { labelOf } from "../../support/contests.ts";
import { printGuests } from "../../support/guests-address.ts";
import { knownTestsLine } from "../../support/known-tests.ts";
import { rootDirectory } from "../../support/options.ts";
import { forTerminal, isTerminal, print, printable, styled } from "../../support/output.ts";
import { keepsBackup } from "../../support/survival.ts";

/** On a screen, more problems than this share their lines. */
const PROBLEM_LINES_MAX = 4;

/** A standby's invite has only the addresses that the other sages have signed, and a tunnel can be started later. */
const TUNNEL_NOTE =
  "A tunnel to the organizer's machine does not lead here, and this invite may lack its address. If you use one, send that machine's link. People elsewhere need to reach this machine only if that one fails.";

/**
 * For a new contest, the check has just printed the problems and the rules. Scripts still get the list here.
 * @param isFromPage guests are about to be let in, and the page opens a contest to the internet without a restart
 */
export function printGreeting(
  node: RunningNode,
  { page, api, guests, link }: Served,
  isNew: boolean,
  isFromPage = false,
  known: readonly KnownProblem[] = [],
): void {
  const manifest = node.organized && openManifest(fastVerifier, node.contest, node.organized.manifest);
  print(styled("bold", printable(manifest?.name ?? "contest")));
  if (manifest !== undefined) {
    if (!isNew || !isTerminal()) print(printable(problemsText(node.named(manifest.problems))));
    if (!isNew || isSecretLevel(manifest)) print(describeLevel(manifest.evaluators, known.length > 0));
    for (const problem of known) print(styled("yellow", knownTestsLine(problem)));
  }
  const isStandby = node.state.joining.seats?.standbys().includes(node.id) === true;
  if (isStandby) print("This machine is a standby. It judges, and takes over automatically if the others fail.");
  const invite = inviteOf(node);
  if (invite !== null) {
    print(`Participants join with:\n\n  ${commandLine(["dikast", "join", invite])}\n`);
    if (guests.length === 0) print(guestsHint(page));
    const { state, text, fix } = node.reachability();
    // The link has its own report, and other remedies. `dikast web --internet` would open the lessons too.
    if (!isFromPage && (guests.length === 0 || link?.().isElsewhere !== true))
      print(styled(state === "fail" ? "red" : "dim", printable(`Note: ${text}${fix === "" ? "" : `; ${fix}`}.`)));
    if (isStandby && state !== "ok") print(styled("dim", TUNNEL_NOTE));
  }
  printGuests(guests, node.addresses(), link?.());
  if (page !== null) print(`Open the contest in your browser: ${styled("bold", page)}`);
  if (api !== null) print(`HTTP API: ${api}`);
  const warning = node.diskWarning();
  if (warning !== null) print(styled("red", printable(warning)));
  for (const step of nextSteps(node, guests.length > 0 || isFromPage))
    print(hinted(step, labelOf(node.settings.dataDirectory)));
}

export function problemsText(problems: readonly Pick<Manifest["problems"][number], "label" | "name" | "id">[]): string {
  if (isTerminal() && problems.length > PROBLEM_LINES_MAX)
    return forTerminal(`  ${problems.map(({ label, id }) => `${label} ${id}`).join(", ")}`);
  return problems.map(({ label, name, id }) => `  ${label}  ${name}  (${id})`).join("\n");
}

function nextSteps(node: RunningNode, hasGuests: boolean): readonly string[] {
  const { dataDirectory } = node.settings;
  const root = rootOf(dataDirectory);
  const command = (...words: readonly string[]): string =>
    commandLine(["dikast", ...words, ...(root === rootDirectory({}) ? [] : ["--data-dir", root])]);
  const steps: string[] = [];
  const isAlone = node.organizing.organizers().length === 1 && node.organized?.recoverySecret !== undefined;
  const hasPrecaution = keepsBackup(dataDirectory) || precautionsOf(node, dataDirectory).length > 0;
  // The recovery key opens only what another node holds, and browsers hold nothing.
  const precaution = hasGuests ? command("backup", "--keep", "FOLDER") : command("recovery-key");
  if (isAlone && node.state.live === null && !hasPrecaution)
    steps.push(`To survive the loss of this machine, run: ${precaution}`);
  const { startsAt, phase } = node.status();
  // A standby or a replacement learns only from the other machines whether the contest has begun.
  const when = node.organized?.authorities === undefined ? "When everyone has joined" : "Unless it has already begun";
  if (startsAt === null && phase !== "running" && phase !== "ended")
    steps.push(`${when}, start the contest with:\n  ${command("contest", "start")}`);
  return steps;
}

/** The setup page turns guest access on only after this greeting. */
function guestsHint(page: string | null): string {
  const how = page === null ? "add --guests" : "see Invite in the page, or use --guests";
  return `For contestants who only have a browser, ${how}.`;
}
