/**
 * How `dikast sage` creates, joins or resumes its contest, and what it prints. The host process runs the returned
 * *plan*: it calls `prepare` before the node starts, and `onReady` once it listens.
 *
 * An *organized* contest is what a sage stores: the signed manifest and the problems' keys. The `source` is the folder
 * that it was made from, and the `stamp` recognizes it after a move. A contest *in the room* can be reached only from
 * the local network.
 *
 * A *membership* is the data directory's record of a contest that this machine takes part in. A sage's *card* has its
 * id and addresses, for another organizer's contest.yaml.
 */
import { timeoutSignal } from "../../../system/clock/index.ts";
import { inviteOf } from "../../../src/api/service/index.ts";
import { openManifest } from "../../../protocol/model/index.ts";
import { fastVerifier } from "../../../src/node/identity/index.ts";
import { contestsIn, type Invite, membershipIn, rootOf, type Settings } from "../../../src/node/config/index.ts";
import {
  keepOrganized,
  loadCard,
  loadOrganized,
  type OrganizedContest,
  stampOf,
} from "../../../src/node/organizer/index.ts";
import type { RunningNode } from "../../../src/node/runtime/index.ts";
import { commandLine } from "../../../system/platform/index.ts";
import type { ContestPlan, DaemonContext, Prepared, Served } from "../../../src/host/contest-run.ts";
import { commonPort } from "../../../src/host/common-port.ts";
import { isRoomChosen, optionsFor } from "../../../src/host/saved-settings.ts";
import type { Follow } from "../../../src/host/follow.ts";
import { noticeLine } from "../../support/notices.ts";
import { NodeNames } from "../../support/console/names.ts";
import { NodeConsole } from "../../support/console/index.ts";
import type { SageOptions } from "./options.ts";
import { CommandError, print, printable, printJson, printNoticeJson, printNote } from "../../support/output.ts";
import { askAsNewcomer } from "../../../src/node/sages/index.ts";
import { forumText } from "../../support/forum-text.ts";
import { assertJoinable, openInvite } from "../../support/invites.ts";
import type { KnownProblem } from "../../../src/api/views/index.ts";
import { type ContestPlace, currentBank, knownProblemsOf } from "../../../src/classroom/bank/index.ts";
import { warnUnknown } from "../../support/unknown.ts";
import { reportExposures } from "./exposures.ts";
import { sageFolder } from "./place.ts";
import { withRequestedAddresses, reportChanges } from "./restart.ts";
import { titleOf } from "../../support/contests.ts";
import { printGreeting } from "./greeting.ts";
import { createContest, overridesOf, replacedBy } from "./organizing.ts";
import { deleteReplaced } from "./replace.ts";

/** The default delay between the end of registration and the start. */
export const LEAD_MS = 5_000;

export type { SageOptions };

export async function planSage(options: SageOptions, settings: Settings): Promise<ContestPlan> {
  const json = options.json === true;
  const invite = options.join === undefined ? undefined : openInvite(options.join);
  const choice = { contest: options.contest, joined: invite, isNew: options.new === true, keys: options.keys };
  const { directory, source } = await sageFolder(rootOf(settings.dataDirectory), choice);
  const isNew = invite === undefined && membershipIn(directory) === undefined;

  // A replacement reaches as far as the contest that it replaces.
  const startsInRoom = isNew && options.replaced === undefined && options.startsInRoom === true;
  const replaced = replacedBy(options, rootOf(directory));
  const staysInRoom = startsInRoom || (replaced !== undefined && (await isRoomChosen(replaced.directory)));
  // A new contest may listen on the port of another contest of this machine.
  const sharedPort = isNew
    ? await commonPort({ ...settings, dataDirectory: directory }, { source, staysInRoom })
    : undefined;

  // A machine keeps its name from one round to the next.
  const earlierMembership = isNew
    ? contestsIn(rootOf(settings.dataDirectory)).find(({ role }) => role === "sage")
    : membershipIn(directory);
  const name = settings.name || (earlierMembership?.displayName ?? "");

  // `prepare` sets this for `onReady`. It stays undefined unless the contest is resumed.
  let organized: OrganizedContest | undefined;
  let known: readonly KnownProblem[] = [];
  return {
    settings: { ...settings, ...sharedPort?.settings, name, dataDirectory: directory },
    mayJudgeAlone: true,
    startsInRoom,
    replaces: options.replaced,
    prepare: async (context) => {
      organized = await loadOrganized(directory);
      const membership = membershipIn(directory);
      if (!json && membership !== undefined && options.isNewStandby !== true)
        print(`Resuming ${titleOf(membership)} (${(membership.contest as string).slice(0, 8)}).`);
      if (sharedPort !== undefined && !json) {
        const portOptions = commandLine(optionsFor(sharedPort.settings));
        printNote(
          `sharing the port of ${printable(sharedPort.name)}: ${portOptions} (--port gives a contest its own)\n`,
        );
      }
      const prepared = {
        ...(await prepare(context, options, invite, organized)),
        source: source ?? membership?.source ?? null,
      };
      known = await knownProblems(context.root, { ...prepared, directory }, isNew).catch(
        (error: unknown) => warnUnknown("which tests are still secret")(error) ?? [],
      );
      return {
        ...prepared,
        stamp: source === null ? membership?.stamp : await stampOf(context.root, source, membership?.stamp),
      };
    },
    onReady: (node, _end, served, follow) => {
      startPrinting(node, options, { isNew, known }, served, follow);
      const replacedContest = replacedBy(options, rootOf(directory));
      if (replacedContest !== undefined) void deleteReplaced(replacedContest, options.unusedAt);
      void reportExposures(served.service, json);
      if (options.forum !== undefined) void postToForum(served, options.forum, json);

      // A resumed contest reports how its folder has been edited since it was signed.
      if (organized === undefined || source === null) return;
      const compared = { source, keys: options.keys, organized, overrides: overridesOf(options) };
      void reportChanges(node, compared, json);
    },
  };
}

/** A resumed contest may be urgent, so it does not wait for the bank to read the other contests. */
async function knownProblems(root: string, place: ContestPlace, isNew: boolean): Promise<readonly KnownProblem[]> {
  if (isNew) await currentBank(root);
  return await knownProblemsOf(place);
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

/** Resumes the `stored` contest, joins the one in the invite, or creates one. Returns what its node starts with. */
async function prepare(
  context: DaemonContext,
  options: SageOptions,
  invite: Invite | undefined,
  stored: OrganizedContest | undefined,
): Promise<Prepared> {
  let organized: OrganizedContest;
  if (stored !== undefined) organized = await withRequestedAddresses(context.settings, stored);
  else if (invite !== undefined) organized = await joinSages(context, invite);
  else organized = await createContest(context, options);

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

/** Fetches the contest from one of its sages. The organizer must have put this machine's *card* into contest.yaml. */
async function joinSages(
  { settings, root, signer, secretKey }: DaemonContext,
  invite: Invite,
): Promise<OrganizedContest> {
  assertJoinable(invite);
  const card = await loadCard(root, signer.id);
  if (card === undefined) {
    throw new CommandError(
      "DIKAST_NO_CARD",
      "this data directory has no sage card yet; create one with `dikast sage card`, and ask the organizer to add it to contest.yaml",
    );
  }

  const signal = timeoutSignal(JOIN_MS_MAX);
  printNote("contacting the contest's other sages …\n");
  const reply = await askAsNewcomer({ secretKey, contest: invite.contest, sages: invite.sages, signal });
  if (reply === "unreachable")
    throw new CommandError(
      "DIKAST_NO_SAGE",
      "none of the sages in the invite answered; check that one is running and that its port is open",
    );
  const manifest = reply === "unknown" ? undefined : openManifest(fastVerifier, invite.contest, reply.manifest);
  if (reply === "unknown" || manifest === undefined) {
    throw new CommandError(
      "DIKAST_NOT_A_SAGE",
      `the contest does not list this sage (${signer.id}); add the output of \`dikast sage card\` to contest.yaml before the contest's first start`,
    );
  }

  return await keepOrganized(settings.dataDirectory, {
    manifest: reply.manifest,
    problemKeys: reply.keys,
    secret: card.secret,
    // A seat is a sage's authority. It can move to another machine, and begins with this one.
    seat: signer.id,
    listen: card.listen,
    token: reply.token,
  });
}

/** Prints the invite, and from then on the node's events. */
function startPrinting(
  node: RunningNode,
  { json, verbose, isFromPage }: SageOptions,
  { isNew, known }: { readonly isNew: boolean; readonly known: readonly KnownProblem[] },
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

  printGreeting(node, served, isNew, isFromPage, known);
  const names = new NodeNames(node);
  const output = new NodeConsole({
    node,
    served,
    verbose: verbose === true,
    line: (notice) => {
      names.onNotice(notice);
      return ORGANIZER_NOTICES.has(notice.type)
        ? noticeLine(notice as Parameters<typeof noticeLine>[0], names)
        : undefined;
    },
  });
  follow((notice) => output.onNotice(notice));
}

/** Events that an organizer always sees. Votes, leaders and verdicts need --verbose. */
const ORGANIZER_NOTICES: ReadonlySet<string> = new Set([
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
