/** How `dikast sage` creates or resumes its contest, and what it prints. */
import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import path from "node:path";
import { inviteOf } from "../../../src/api/service/index.ts";
import { type Manifest, openManifest } from "../../../protocol/model/index.ts";
import { packLanguagesOf } from "../../../sandbox/packs/using/index.ts";
import { LANGUAGE_NAMES } from "../../../protocol/model/language-table.ts";
import { BundleFiles } from "../../../src/node/bundles/index.ts";
import { fastVerifier } from "../../../src/node/identity/index.ts";
import { contestsIn, type Invite, membershipIn, rootOf, type Settings } from "../../../src/node/config/index.ts";
import {
  keepDueDate,
  keepOrganized,
  loadCard,
  loadOrganized,
  openContestSource,
  organize,
  type OrganizedContest,
} from "../../../src/node/organizer/index.ts";
import type { RunningNode } from "../../../src/node/runtime/index.ts";
import { formatWarning, readContest, type Warning } from "../../../problems/packages/index.ts";
import { commandLine } from "../../../system/platform/index.ts";
import type { ContestPlan, DaemonContext, Prepared, Served } from "../../../src/host/contest-run.ts";
import { commonPort } from "../../../src/host/common-port.ts";
import { optionsFor } from "../../../src/host/saved-settings.ts";
import type { Follow } from "../../../src/host/follow.ts";
import { noticeLine } from "../../support/notices.ts";
import { NodeNames } from "../../support/console/names.ts";
import { NodeConsole } from "../../support/console/index.ts";
import { type DaemonOptions, rootDirectory } from "../../support/options.ts";
import { CommandError, print, printable, printJson, printNoticeJson, printNote, styled } from "../../support/output.ts";
import { askAsNewcomer } from "../../../src/node/sages/index.ts";
import { printGuests } from "../../support/guests-address.ts";
import { forumText } from "../../support/forum-text.ts";
import { openInvite } from "../../support/invites.ts";
import { settleContest } from "../judging/verification.ts";
import { reportExposures } from "./exposures.ts";
import { sageFolder } from "./place.ts";
import { withRequestedAddresses, reportChanges } from "./restart.ts";
import { describeLevel } from "../../../protocol/contest/index.ts";
import { keepInitialRoster } from "../../../src/node/roster/index.ts";
import { keepInitialClass } from "../../../src/classroom/store/index.ts";
import { precautionsOf } from "../../../src/api/service/index.ts";
import { keepsBackup, PRECAUTION_ADVICE } from "../../support/survival.ts";
import { hinted } from "../../support/command-scope.ts";
import { labelOf } from "../../support/contests.ts";
import { rulesSummary } from "../../support/rules-summary.ts";

const WARNINGS_SHOWN_MAX = 12;
export const LEAD_MS = 5_000;

export interface SageOptions extends DaemonOptions {
  readonly contest?: string;
  readonly keys?: string;
  readonly join?: string;
  readonly openAt?: number;
  readonly lead?: number;
  readonly sessionLength?: number;
  readonly clusterSize?: number;
  readonly rehearsal?: true;
  readonly new?: true;
  readonly forum?: string;
  readonly verbose?: true;
  readonly stopWithInput?: true;
}

export async function planSage(options: SageOptions, given: Settings): Promise<ContestPlan> {
  const json = options.json === true;
  const joined = options.join === undefined ? undefined : openInvite(options.join);
  const choice = { contest: options.contest, joined, isNew: options.new === true };
  const { directory, source } = await sageFolder(rootOf(given.dataDirectory), choice);
  const isNew = joined === undefined && membershipIn(directory) === undefined;
  const common = isNew ? await commonPort({ ...given, dataDirectory: directory }) : undefined;
  // A machine keeps its name from one round to the next.
  const earlier = isNew
    ? contestsIn(rootOf(given.dataDirectory)).find(({ role }) => role === "sage")
    : membershipIn(directory);
  const name = given.name || (earlier?.displayName ?? "");
  let served: OrganizedContest | undefined;
  return {
    settings: { ...given, ...common?.settings, name, dataDirectory: directory },
    prepare: async (context) => {
      served = await loadOrganized(directory);
      if (common !== undefined && !json) {
        const words = commandLine(optionsFor(common.settings));
        printNote(`sharing the port of ${printable(common.name)}: ${words} (--port gives a contest its own)\n`);
      }
      return {
        ...(await prepare(context, options, joined, served)),
        source: source ?? membershipIn(directory)?.source ?? null,
      };
    },
    onReady: (node, _end, places, follow) => {
      onReady(node, json, options.verbose === true, places, follow);
      void reportExposures(places.service, json);
      if (options.forum !== undefined) void postToForum(places, options.forum, json);
      if (served === undefined || source === null) return;
      const compared = { source, keys: options.keys, organized: served, overrides: overridesOf(options) };
      void reportChanges(node, compared, json);
    },
  };
}

async function postToForum({ service }: Served, url: string, json: boolean): Promise<void> {
  try {
    const reply = await service.ask("post-to-forum", { url });
    if (json) printJson(reply);
    else print(forumText(reply));
  } catch (error) {
    printNote(`the contest is not posted to ${url}: ${(error as Error).message}\n`);
  }
}

async function prepare(
  context: DaemonContext,
  options: SageOptions,
  joined: Invite | undefined,
  known: OrganizedContest | undefined,
): Promise<Prepared> {
  const organized =
    known === undefined
      ? joined === undefined
        ? await organizeNew(context, options)
        : await joinSages(context, joined)
      : await withRequestedAddresses(context.settings, known);
  return {
    role: "sage",
    contest: organized.contest,
    sages: [],
    token: null,
    organized,
    openAtRegistered: options.openAt ?? null,
    leadMs: options.lead ?? LEAD_MS,
  };
}

/** How long an additional sage waits for a sage that already serves the contest. */
const JOIN_MS_MAX = 60_000;

async function joinSages(
  { settings, root, signer, secretKey }: DaemonContext,
  invite: Invite,
): Promise<OrganizedContest> {
  const card = await loadCard(root, signer.id);
  if (card === undefined) {
    throw new CommandError(
      "DIKAST_NO_CARD",
      "this data directory has no sage card yet; create one with `dikast sage card`, and ask the organizer to add it to contest.yaml",
    );
  }
  const signal = AbortSignal.timeout(JOIN_MS_MAX);
  printNote("contacting the contest's other sages …\n");
  const found = await askAsNewcomer({ secretKey, contest: invite.contest, sages: invite.sages, signal });
  if (found === "unreachable")
    throw new CommandError(
      "DIKAST_NO_SAGE",
      "none of the sages in the invite answered; check that one is running and that its port is open",
    );
  const manifest = found === "unknown" ? undefined : openManifest(fastVerifier, invite.contest, found.manifest);
  if (found === "unknown" || manifest === undefined) {
    throw new CommandError(
      "DIKAST_NOT_A_SAGE",
      `the contest does not list this sage (${signer.id}); add the output of \`dikast sage card\` to contest.yaml before the contest's first start`,
    );
  }
  return await keepOrganized(settings.dataDirectory, {
    manifest: found.manifest,
    problemKeys: found.keys,
    secret: card.secret,
    seat: signer.id,
    listen: card.listen,
    token: found.token,
  });
}

async function organizeNew(context: DaemonContext, options: SageOptions): Promise<OrganizedContest> {
  if (options.contest === undefined) {
    throw new CommandError(
      "DIKAST_NO_CONTEST",
      "this data directory has no contest yet; give one with --contest DIR, or join another sage with --join INVITE",
    );
  }
  const work = path.join(context.settings.dataDirectory, "contest-source");
  await rm(work, { recursive: true, force: true });
  try {
    return await organizeFrom(options.contest, work, options, context);
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

async function organizeFrom(
  given: string,
  work: string,
  options: SageOptions,
  { settings, signer, sandbox }: DaemonContext,
): Promise<OrganizedContest> {
  const keys = options.keys === undefined ? undefined : path.resolve(options.keys);
  const source = await openContestSource(path.resolve(given), work, keys);
  const defaultFactors = settings.sandbox !== "docker";
  // Read before waiting for the sandbox, so that a mistake in the files is reported at once.
  const read = source.type === "folder" ? await readContest(source.directory, { defaultFactors }) : source.contest;
  if ("warnings" in read) printWarnings(read.warnings);
  const folder = source.type === "folder" ? source.directory : null;
  const { class: className = null, due } = options.rehearsal === true ? {} : read.settings;
  await keepInitialClass(className, settings.dataDirectory);
  const untilDue = await keepDueDate(due, read.start, settings.dataDirectory);
  if (className !== null && folder !== null && existsSync(path.join(folder, "roster.csv")))
    printNote("note: roster.csv is not used, because the contest belongs to a class\n");
  for (const note of await keepInitialRoster(className === null ? folder : null, settings.dataDirectory))
    printNote(`${styled("yellow", printable(`note: ${note}`))}\n`);
  const judging = await sandbox();
  const { profile } = judging;
  for (const language of read.languages?.filter((id) => !profile.languages.includes(id)) ?? []) {
    const remedy = packLanguagesOf(profile).includes(language)
      ? `\`dikast languages add ${language}\``
      : "--sandbox docker";
    printNote(`note: the contest will not offer ${LANGUAGE_NAMES[language]}, which needs ${remedy}\n`);
  }
  if (options.json !== true) print(`${rulesSummary(read, profile.languages)}\n`);
  const contest =
    "entries" in read
      ? read
      : await settleContest(read, judging, ({ id }) =>
          printNote(`measuring a time limit for ${id}, because its package does not set one\n`),
        );
  return await organize({
    dataDirectory: settings.dataDirectory,
    files: new BundleFiles(path.join(settings.dataDirectory, "bundles")),
    contest,
    signer,
    profile,
    deterministic: profile.sandbox !== "docker",
    listen: settings.listen,
    announce: settings.announce,
    nowMs: Date.now(),
    overrides: { ...overridesOf(options), ...untilDue },
  });
}

/** Prints the settings that dikast ignores or interprets differently. */
function printWarnings(warnings: readonly Warning[]): void {
  for (const warning of warnings.slice(0, WARNINGS_SHOWN_MAX))
    printNote(`${styled("yellow", printable(`note: ${formatWarning(warning)}`))}\n`);
  if (warnings.length > WARNINGS_SHOWN_MAX)
    printNote(`… and ${warnings.length - WARNINGS_SHOWN_MAX} more; dikast contest check lists them all\n`);
}

function overridesOf({
  sessionLength,
  clusterSize,
}: SageOptions): Partial<Pick<Manifest, "sessionMs" | "clusterSize">> {
  return {
    ...(sessionLength === undefined ? {} : { sessionMs: sessionLength }),
    ...(clusterSize === undefined ? {} : { clusterSize }),
  };
}

function onReady(node: RunningNode, json: boolean, verbose: boolean, served: Served, follow: Follow): void {
  const { page, api, guests } = served;
  const manifest = node.organized && openManifest(fastVerifier, node.contest, node.organized.manifest);
  const invite = inviteOf(node);
  const reachability = node.reachability();
  if (json) {
    printJson({
      type: "ready",
      node: node.id,
      contest: node.contest,
      name: manifest?.name,
      invite,
      addresses: node.addresses(),
      reachability,
      page,
      api,
      guests,
    });
    follow(printNoticeJson);
    return;
  }
  print(styled("bold", manifest?.name ?? "contest"));
  for (const problem of manifest?.problems ?? []) print(`  ${problem.label}  ${problem.name}  (${problem.id})`);
  if (manifest !== undefined) print(`\n${describeLevel(manifest.evaluators)}`);
  if (node.state.joining.seats?.standbys().includes(node.id) === true)
    print("\nThis machine is a standby. It judges, and takes over automatically if the others fail.");
  if (invite !== null) {
    print("\nParticipants join with:\n");
    print(`  ${commandLine(["dikast", "join", invite])}\n`);
    if (guests.length === 0) print("For contestants who only have a browser, add --guests.\n");
    const { state, text, fix } = reachability;
    print(`${styled(state === "fail" ? "red" : "dim", printable(`Note: ${text}${fix === "" ? "" : `; ${fix}`}.`))}\n`);
  }
  if (page !== null) print(`Open the contest in your browser: ${styled("bold", page)}\n`);
  if (api !== null) print(`HTTP API: ${api}\n`);
  printGuests(guests, node.addresses());
  const label = labelOf(node.settings.dataDirectory);
  const isAlone = node.organizing.organizers().length === 1 && node.organized?.recoverySecret !== undefined;
  const { dataDirectory } = node.settings;
  const hasPrecaution = keepsBackup(dataDirectory) || precautionsOf(node, dataDirectory).length > 0;
  if (isAlone && node.state.live === null && !hasPrecaution) print(hinted(PRECAUTION_ADVICE, label));
  const warning = node.diskWarning();
  if (warning !== null) print(styled("red", printable(warning)));
  const names = new NodeNames(node);
  const output = new NodeConsole({
    node,
    served,
    verbose,
    line: (notice) => {
      names.onNotice(notice);
      return ORGANIZING.has(notice.type) ? noticeLine(notice as Parameters<typeof noticeLine>[0], names) : undefined;
    },
  });
  follow((notice) => output.onNotice(notice));
  // A standby or a replacement learns only from the other machines whether the contest has begun.
  const when = node.organized?.authorities === undefined ? "When everyone has joined" : "Unless it has already begun";
  const root = rootOf(node.settings.dataDirectory);
  const start = commandLine([
    "dikast",
    "contest",
    "start",
    ...(root === rootDirectory({}) ? [] : ["--data-dir", root]),
  ]);
  if (node.status().startsAt === null && node.status().phase !== "running" && node.status().phase !== "ended") {
    output.say(`${when}, start the contest with:\n`);
    // `say` would break a long command, which could then not be copied.
    print(hinted(`  ${start}\n`, label));
  }
}

/** Events that an organizer always sees. Votes, leaders and verdicts need --verbose. */
const ORGANIZING: ReadonlySet<string> = new Set([
  "admitted",
  "latecomer",
  "rejected",
  "removed",
  "registration-closed",
  "roster",
  "keys-released",
  "dead-letter",
  "excluded",
  "recovery",
  "council-recovered",
  "clock-changed",
  "contest-changed",
  "order-void",
  "queued-command-failed",
  "fact-refused",
]);
