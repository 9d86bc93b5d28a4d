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
import {
  contestsIn,
  type Invite,
  type KnownContest,
  membershipIn,
  rootOf,
  type Settings,
} from "../../../src/node/config/index.ts";
import {
  keepDueDate,
  keepOrganized,
  loadCard,
  loadOrganized,
  openContestSource,
  organize,
  type OrganizedContest,
  stampOf,
  titledEntriesOf,
} from "../../../src/node/organizer/index.ts";
import type { RunningNode } from "../../../src/node/runtime/index.ts";
import { commandLine } from "../../../system/platform/index.ts";
import type { ContestPlan, DaemonContext, Prepared, Served } from "../../../src/host/contest-run.ts";
import { commonPort } from "../../../src/host/common-port.ts";
import { optionsFor } from "../../../src/host/saved-settings.ts";
import type { Follow } from "../../../src/host/follow.ts";
import { noticeLine } from "../../support/notices.ts";
import { NodeNames } from "../../support/console/names.ts";
import { NodeConsole } from "../../support/console/index.ts";
import type { SageOptions } from "./options.ts";
import {
  CommandError,
  isTerminal,
  print,
  printable,
  printJson,
  printNoticeJson,
  printNote,
  styled,
} from "../../support/output.ts";
import { askAsNewcomer } from "../../../src/node/sages/index.ts";
import { forumText } from "../../support/forum-text.ts";
import { openInvite } from "../../support/invites.ts";
import { settleContest } from "../judging/verification.ts";
import { reportExposures } from "./exposures.ts";
import { sageFolder } from "./place.ts";
import { withRequestedAddresses, reportChanges } from "./restart.ts";
import { inheritFiles, inheritPeople, keepInitialRoster } from "../../../src/node/roster/index.ts";
import { keepInitialClass, readRegistry } from "../../../src/classroom/store/index.ts";
import { titleOf } from "../../support/contests.ts";
import { rulesSummary } from "../../support/rules-summary.ts";
import { effectiveSettings } from "../../../src/api/views/index.ts";
import { checkedForSigning, judgingTable } from "../contest/folder-check.ts";
import { printGreeting, problemsText } from "./greeting.ts";
import { deleteReplaced, rosterFolderFor } from "./replace.ts";
import { watchSolutions } from "./solutions.ts";
import { capacityLine } from "./capacity.ts";

export const LEAD_MS = 5_000;

export type { SageOptions };

export async function planSage(options: SageOptions, given: Settings): Promise<ContestPlan> {
  const json = options.json === true;
  const joined = options.join === undefined ? undefined : openInvite(options.join);
  const choice = { contest: options.contest, joined, isNew: options.new === true, keys: options.keys };
  const { directory, source } = await sageFolder(rootOf(given.dataDirectory), choice);
  const isNew = joined === undefined && membershipIn(directory) === undefined;
  const common = isNew ? await commonPort({ ...given, dataDirectory: directory }) : undefined;
  // A machine keeps its name from one round to the next.
  const earlier = isNew
    ? contestsIn(rootOf(given.dataDirectory)).find(({ role }) => role === "sage")
    : membershipIn(directory);
  const name = given.name || (earlier?.displayName ?? "");
  let served: OrganizedContest | undefined;
  let sandbox: DaemonContext["sandbox"] | undefined;
  return {
    settings: { ...given, ...common?.settings, name, dataDirectory: directory },
    mayJudgeAlone: true,
    replaces: options.replaced,
    prepare: async (context) => {
      served = await loadOrganized(directory);
      ({ sandbox } = context);
      const before = membershipIn(directory);
      const old = replacedBy(options, context.root);
      if (!json && before !== undefined && options.isNewStandby !== true)
        print(`Resuming ${titleOf(before)} (${(before.contest as string).slice(0, 8)}).`);
      if (!json && old !== undefined) print(`Replacing ${titleOf(old)}. Everyone keeps their link, name and password.`);
      if (common !== undefined && !json) {
        const words = commandLine(optionsFor(common.settings));
        printNote(`sharing the port of ${printable(common.name)}: ${words} (--port gives a contest its own)\n`);
      }
      return {
        ...(await prepare(context, options, joined, served)),
        source: source ?? before?.source ?? null,
        stamp: source === null ? before?.stamp : await stampOf(context.root, source, before?.stamp),
      };
    },
    onReady: (node, _end, places, follow) => {
      onReady(node, options, isNew, places, follow);
      const old = replacedBy(options, rootOf(directory));
      if (old !== undefined) void deleteReplaced(old, options.unusedAt);
      void reportExposures(places.service, json);
      // A rehearsal submits the solutions anyway.
      if (sandbox !== undefined && options.rehearsal !== true)
        void watchSolutions({ node, sandbox, isNew, stopped: places.stopped });
      if (options.forum !== undefined) void postToForum(places, options.forum, json);
      if (served === undefined || source === null) return;
      const compared = { source, keys: options.keys, organized: served, overrides: overridesOf(options) };
      void reportChanges(node, compared, json);
    },
  };
}

function replacedBy({ replaced }: SageOptions, root: string): KnownContest | undefined {
  return contestsIn(root).find(({ contest }) => contest === replaced);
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
  { settings, root, signer, sandbox, store }: DaemonContext,
): Promise<OrganizedContest> {
  const keys = options.keys === undefined ? undefined : path.resolve(options.keys);
  const source = await openContestSource(path.resolve(given), work, keys);
  const checking = { sandbox: settings.sandbox, shared: settings.sandbox === "wasm" ? sandbox : undefined };
  // Checked before waiting for the sandbox, so that a mistake in the files is reported at once.
  const read = source.type === "folder" ? await checkedForSigning(source.directory, given, checking) : source.contest;
  const old = replacedBy(options, root);
  const oldClass = (old && readRegistry(root).contests.get(old.contest)) ?? null;
  const folder = source.type === "folder" ? source.directory : null;
  const { class: className = oldClass, due } = options.rehearsal === true ? {} : read.settings;
  await keepInitialClass(className, settings.dataDirectory);
  const untilDue = await keepDueDate(due, read.start, settings.dataDirectory);
  if (className !== null && folder !== null && existsSync(path.join(folder, "roster.csv")))
    printNote("note: roster.csv is not used, because the contest belongs to a class\n");
  const rosterFolder = old === undefined ? folder : await rosterFolderFor(old, folder);
  const keepsRoster = className === oldClass && (className !== null || rosterFolder === old?.directory);
  for (const note of await keepInitialRoster(
    className !== null || keepsRoster ? null : rosterFolder,
    settings.dataDirectory,
  ))
    printNote(`${styled("yellow", printable(`note: ${note}`))}\n`);
  const judging = await sandbox();
  const { profile } = judging;
  const effective = effectiveSettings(read, profile.languages);
  for (const language of effective.missingLanguages) {
    const remedy = packLanguagesOf(profile).includes(language)
      ? `\`dikast languages add ${language}\``
      : "--sandbox docker";
    printNote(`note: the contest will not offer ${LANGUAGE_NAMES[language]}, which needs ${remedy}\n`);
  }
  const contest =
    "entries" in read
      ? read
      : await settleContest(read, judging, ({ id }) =>
          printNote(`measuring a time limit for ${id}, because its package does not set one\n`),
        );
  if (options.json !== true) {
    if (!("entries" in contest)) print(`${judgingTable(contest)}\n${capacityLine(contest, given)}`);
    else if (isTerminal())
      print(`${printable(problemsText(titledEntriesOf(contest)))}\n${capacityLine(contest, given)}`);
    print(`${rulesSummary(effective)}\n`);
  }
  const organized = await organize({
    dataDirectory: settings.dataDirectory,
    files: new BundleFiles(path.join(settings.dataDirectory, "bundles")),
    contest,
    signer,
    profile,
    deterministic: profile.sandbox !== "docker",
    listen: settings.listen,
    announce: settings.announce,
    nowMs: Date.now(),
    replaced: old && (await loadOrganized(old.directory)),
    overrides: { ...overridesOf(options), ...untilDue },
  });
  if (old === undefined) return organized;
  await inheritPeople(old.directory, { contest: organized.contest, signer, store, keepsRoster });
  await inheritFiles(old.directory, settings.dataDirectory);
  return organized;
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
  { json, verbose }: SageOptions,
  isNew: boolean,
  served: Served,
  follow: Follow,
): void {
  const { page, api, guests } = served;
  const manifest = node.organized && openManifest(fastVerifier, node.contest, node.organized.manifest);
  const invite = inviteOf(node);
  const reachability = node.reachability();
  if (json === true) {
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
  printGreeting(node, served, isNew);
  const names = new NodeNames(node);
  const output = new NodeConsole({
    node,
    served,
    verbose: verbose === true,
    line: (notice) => {
      names.onNotice(notice);
      return ORGANIZING.has(notice.type) ? noticeLine(notice as Parameters<typeof noticeLine>[0], names) : undefined;
    },
  });
  follow((notice) => output.onNotice(notice));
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
