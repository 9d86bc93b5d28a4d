/** `dikast sage`: serves a contest. */
import { rm } from "node:fs/promises";
import path from "node:path";
import { type Command, InvalidArgumentError, Option } from "commander";
import { inviteOf } from "../../src/api/service/index.ts";
import { type Manifest, openManifest } from "../../src/model/index.ts";
import { BundleFiles } from "../../src/node/bundles/index.ts";
import { fastVerifier } from "../../src/node/identity/index.ts";
import { type Invite, membershipIn, rootOf } from "../../src/node/config/index.ts";
import {
  keepOrganized,
  loadCard,
  loadOrganized,
  openContestSource,
  organize,
  type OrganizedContest,
} from "../../src/node/organizer/index.ts";
import type { RunningNode } from "../../src/node/runtime/index.ts";
import { formatWarning, readContest, type Warning } from "../../src/packages/index.ts";
import { commandLine } from "../../src/platform/index.ts";
import { secondsOrDuration } from "../support/durations.ts";
import { type DaemonContext, type Prepared, runDaemon, type Served } from "../support/daemon.ts";
import type { Follow } from "../support/follow.ts";
import { noticeLine } from "../support/notices.ts";
import { NodeNames } from "../support/window/names.ts";
import { Window } from "../support/window/index.ts";
import { type DaemonOptions, settingsOf, withDaemonOptions } from "../support/options.ts";
import { CommandError, print, printable, printJson, styled } from "../support/output.ts";
import { askAsNewcomer } from "../../src/node/sages/index.ts";
import { printGuests } from "../support/guests-address.ts";
import { inviteText, openInvite } from "../support/invites.ts";
import { settleContest } from "./judging/verification.ts";
import { registerCard } from "./sage/card.ts";
import { placeOfSage } from "./sage/place.ts";
import { movedAsAsked, tellChanges } from "./sage/restart.ts";
import { registerTransfer } from "./sage/transfer.ts";

const WARNINGS_SHOWN_MAX = 12;

interface SageOptions extends DaemonOptions {
  readonly contest?: string;
  readonly keys?: string;
  readonly join?: string;
  readonly openAt?: number;
  readonly lead: number;
  readonly sessionLength?: number;
  readonly clusterSize?: number;
  readonly new?: true;
  readonly verbose?: true;
  readonly stopWithInput?: true;
}

export function registerSage(program: Command): void {
  // `dikast sage transfer --data-dir D`: the option is the subcommand's.
  const sage = program.command("sage").enablePositionalOptions();
  withDaemonOptions(sage)
    .description("serve a contest: register participants, start it, help newcomers")
    .option("--join <invite>", "be a further sage of a contest whose contest.yaml names this one (`dikast sage card`)")
    .option(
      "--contest <path>",
      "a folder with contest.yaml and problem packages, or of packages only; a zip of it; or what `contest pack` wrote",
    )
    .option("--keys <file>", "the keys of a packed contest (default: its name with .keys.json)")
    .option("--open-at <n>", "start the contest by itself when so many nodes are registered", wholeNumber)
    .addOption(
      new Option("--lead <seconds>", "from the end of the registration to the start")
        .argParser(secondsOrDuration)
        .default(5_000, "5"),
    )
    .option("--session-length <seconds>", "instead of what the contest says", secondsOrDuration)
    .option("--cluster-size <n>", "instead of what the contest says", wholeNumber)
    .option("--new", "make another contest, though this data directory has one from the same folder")
    .option("--verbose", "also tell of leaders, votes and verdicts (the log has them always)")
    .option("--stop-with-input", "stop when standard input ends")
    .addHelpText(
      "after",
      `
The first start reads the contest, seals its problems and prints the invite; participants need nothing else. Later
starts with the same data directory go on with the same contest, also without --contest; what has changed in its folder
since then is told. Another folder is another contest, with its own place in the data directory; --contest also takes
the name of one that is there.

A contest with a start time starts by itself. Without one it starts when --open-at nodes are registered, or when you
say \`dikast open\`. The sage may be stopped once the contest runs: the participants carry it.

Examples:
  dikast sage --contest spring/ --port 9000
  dikast sage --contest spring.zip --data-dir sage
  dikast sage --contest spring.packed --keys spring.packed.keys.json
  dikast sage --contest packages/ --open-at 9 --json
  dikast sage --contest spring/ --guests    # a class takes part with browsers alone: it opens the address or scans the code
  dikast sage --join dikast://… --data-dir sage2
`,
    )
    .action(async (options: SageOptions) => {
      const json = options.json === true;
      const given = await settingsOf(options);
      const root = rootOf(given.dataDirectory);
      const joined = options.join === undefined ? undefined : await joinedInvite(options.join);
      const { directory, source } = await placeOfSage(root, {
        contest: options.contest,
        joined,
        isNew: options.new === true,
      });
      let served: OrganizedContest | undefined;
      await runDaemon({
        settings: { ...given, dataDirectory: directory },
        root,
        stopWithInput: options.stopWithInput === true,
        prepare: async (context) => {
          served = await loadOrganized(directory);
          return {
            ...(await prepare(context, options, joined, served)),
            source: source ?? membershipIn(directory)?.source ?? null,
          };
        },
        opensPage: options.open !== false && !json,
        onReady: (node, _end, places, follow) => {
          onReady(node, json, options.verbose === true, places, follow);
          if (served === undefined || source === null) return;
          const compared = { source, keys: options.keys, organized: served, overrides: overridesOf(options) };
          void tellChanges(node, compared, json);
        },
      });
    });
  registerCard(sage);
  registerTransfer(sage);
}

async function joinedInvite(text: string): Promise<Invite> {
  return openInvite((await inviteText(text)) ?? "");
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
      : await movedAsAsked(context.settings, known);
  return {
    role: "sage",
    contest: organized.contest,
    sages: [],
    token: null,
    organized,
    openAtRegistered: options.openAt ?? null,
    leadMs: options.lead,
  };
}

/** How long a further sage waits for one that serves the contest. */
const JOIN_MS_MAX = 60_000;

async function joinSages(
  { settings, root, signer, secretKey }: DaemonContext,
  invite: Invite,
): Promise<OrganizedContest> {
  const card = await loadCard(root, signer.id);
  if (card === undefined) {
    throw new CommandError(
      "DIKAST_NO_CARD",
      "this data directory has no sage's card yet: make one with `dikast sage card`, and let the organizer put it into contest.yaml",
    );
  }
  const signal = AbortSignal.timeout(JOIN_MS_MAX);
  process.stderr.write("asking the contest's other sages …\n");
  const found = await askAsNewcomer({ secretKey, contest: invite.contest, sages: invite.sages, signal });
  if (found === "unreachable")
    throw new CommandError("DIKAST_NO_SAGE", "no sage of the invite answers; is it running, and is its port open?");
  const manifest = found === "unknown" ? undefined : openManifest(fastVerifier, invite.contest, found.manifest);
  if (found === "unknown" || manifest === undefined) {
    throw new CommandError(
      "DIKAST_NOT_A_SAGE",
      `the contest does not name this sage (${signer.id}): its contest.yaml needs the lines of \`dikast sage card\` before its first start`,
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
      "this data directory holds no contest yet; name one with --contest DIR, or join another sage with --join INVITE",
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
  // Before the sandbox is waited for: a mistake in the file is told at once.
  const read = source.type === "folder" ? await readContest(source.directory) : source.contest;
  if ("warnings" in read) tellWarnings(read.warnings);
  const judging = await sandbox();
  const { profile } = judging;
  const contest =
    "entries" in read
      ? read
      : await settleContest(read, judging, ({ id }) =>
          process.stderr.write(`measuring the time limit of ${id}: its package states none\n`),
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
    overrides: overridesOf(options),
  });
}

/** What the folder says and dikast reads in another way, or not at all. */
function tellWarnings(warnings: readonly Warning[]): void {
  for (const warning of warnings.slice(0, WARNINGS_SHOWN_MAX))
    process.stderr.write(`${styled("yellow", printable(`note: ${formatWarning(warning)}`))}\n`);
  if (warnings.length > WARNINGS_SHOWN_MAX)
    process.stderr.write(`… and ${warnings.length - WARNINGS_SHOWN_MAX} more: dikast contest check tells them all\n`);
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

function onReady(
  node: RunningNode,
  json: boolean,
  verbose: boolean,
  { page, api, guests }: Served,
  follow: Follow,
): void {
  const manifest = node.organized && openManifest(fastVerifier, node.contest, node.organized.manifest);
  const invite = inviteOf(node);
  if (json) {
    printJson({
      type: "ready",
      node: node.id,
      contest: node.contest,
      name: manifest?.name,
      invite,
      addresses: node.addresses(),
      page,
      api,
      guests,
    });
    follow((notice) => printJson({ at: Date.now(), ...notice }));
    return;
  }
  print(styled("bold", manifest?.name ?? "contest"));
  for (const problem of manifest?.problems ?? []) print(`  ${problem.label}  ${problem.name}  (${problem.id})`);
  if (invite !== null) {
    print("\nEverybody takes part with:\n");
    print(`  ${commandLine(["dikast", "join", invite])}\n`);
  }
  if (page !== null) print(`The contest in your browser: ${styled("bold", page)}\n`);
  if (api !== null) print(`For other tools: ${api}\n`);
  printGuests(guests);
  const warning = node.diskWarning();
  if (warning !== null) print(styled("red", printable(warning)));
  const names = new NodeNames(node);
  const window = new Window({
    node,
    verbose,
    line: (notice) => {
      names.hear(notice);
      return ORGANIZING.has(notice.type) ? noticeLine(notice as Parameters<typeof noticeLine>[0], names) : undefined;
    },
  });
  follow((notice) => window.hear(notice));
  if (manifest?.startsAt === null && node.status().phase !== "running" && node.status().phase !== "ended")
    window.say("Start it when everybody is there: dikast open\n");
}

/** Who comes, and what an organizer has to know; votes, leaders and verdicts with --verbose. */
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
  "contest-changed",
  "order-void",
]);

export function wholeNumber(text: string): number {
  if (!/^\d{1,9}$/.test(text) || Number(text) === 0)
    throw new InvalidArgumentError("a positive whole number is needed");
  return Number(text);
}
