/** How `dikast join` chooses its contest, and what it prints. */
import path from "node:path";
import { currentTime, delay } from "../../../system/clock/index.ts";
import { exists } from "../../../system/files/index.ts";
import { claimedExpiryOf } from "../../../sage/index.ts";
import type { ProblemStatus, RunningNode } from "../../../src/node/runtime/index.ts";
import { printReadiness } from "../../support/readiness.ts";
import { contestsIn, freePlace, placeOfContest, rootOf, type Settings } from "../../../src/node/config/index.ts";
import { contestNamed, contestToResume, labelOf } from "../../support/contests.ts";
import type { ContestPlan, Membership, Prepared, Served } from "../../../src/host/contest-run.ts";
import type { Follow } from "../../../src/host/follow.ts";
import { assertJoinable, openInvite } from "../../support/invites.ts";
import { printGuests } from "../../support/guests-address.ts";
import { NodeConsole } from "../../support/console/index.ts";
import { followAsJson } from "../../support/console/json.ts";
import type { DaemonOptions } from "../../support/options.ts";
import { CommandError, EXIT_USAGE, print, printable, printJson, Progress, styled } from "../../support/output.ts";
import { standbyProofIn } from "../../../protocol/model/recovery-key.ts";
import { counted } from "../../../protocol/model/words.ts";
import { isJudgeToken } from "../../../protocol/model/secrecy.ts";
import { formatTime } from "../../../system/platform/index.ts";
import { hinted } from "../../support/command-scope.ts";

export interface JoinOptions extends DaemonOptions {
  readonly role?: Membership["role"];
  readonly from?: string;
  readonly secretFile?: string;
  readonly verbose?: true;
  readonly stopWithInput?: true;
}

/**
 * `invite` is still to come if it is read from standard input. In an empty data directory the contest's folder does not
 * depend on it, so the node can start meanwhile.
 */
export async function planJoin(
  invite: string | undefined | Promise<string>,
  options: JoinOptions,
  given: Settings,
): Promise<ContestPlan> {
  const root = rootOf(given.dataDirectory);
  const { role = "participant" } = options;
  const isFirst = invite instanceof Promise && contestsIn(root).length === 0 && freePlace(root, "") === root;
  const known = isFirst ? undefined : chosen(root, await invite, options.contest, role);
  const dataDirectory = known?.directory ?? root;
  let sages: Membership["sages"] = [];
  return {
    settings: { ...given, dataDirectory, name: given.name === "" ? (known?.displayName ?? "") : given.name },
    mayJudgeAlone: ["sage", "juror"].includes(known?.role ?? role) || isJudgeToken(known?.token ?? null),
    prepare: async () => {
      const membership = known ?? chosen(root, await invite, undefined, role);
      ({ sages } = membership);
      return { ...membership, ...(await authorityOf(dataDirectory, membership)) };
    },
    onReady: (node, end, served, follow) => onReady(node, end, options, sages, served, follow),
  };
}

interface Chosen extends Membership {
  /** The contest's folder in the data directory. */
  readonly directory: string;
}

/**
 * Picks the invite's contest, else the named one, else one to resume. This runs before the node starts, so that a
 * mistake is reported at once.
 */
function chosen(root: string, text: string | undefined, named: string | undefined, role: Membership["role"]): Chosen {
  const all = contestsIn(root);
  if (text === undefined) {
    const joined = all.filter((each) => each.role !== "sage");
    const last = named === undefined ? contestToResume(joined.length > 0 ? joined : all) : contestNamed(root, named);
    if (last !== undefined) return last;
    throw new CommandError(
      "DIKAST_NO_INVITE",
      "this data directory has no contest yet; give an invite: dikast join INVITE",
      EXIT_USAGE,
    );
  }
  const invite = openInvite(text);
  if (standbyProofIn(invite.token) !== undefined)
    throw new CommandError("DIKAST_BAD_INVITE", "give a standby's invite as an argument or in a file", EXIT_USAGE);
  const earlier = all.find(({ contest }) => contest === invite.contest);
  // A node that has the contest may be restarted with its old command line, and then opens it for reading.
  if (earlier === undefined) assertJoinable(invite);
  const expiredMs = claimedExpiryOf(invite.token);
  if (earlier === undefined && expiredMs !== undefined && expiredMs <= currentTime()) {
    throw new CommandError(
      "DIKAST_REJECTED_EXPIRED",
      `this invite expired at ${formatTime(expiredMs)}; ask the organizer for a new one`,
    );
  }
  return {
    role,
    ...invite,
    // A returning node keeps its previous name.
    displayName: (earlier ?? all[0])?.displayName ?? null,
    directory: placeOfContest(root, invite.contest),
  };
}

/** A sage may have transferred its authority to this node. */
async function authorityOf(directory: string, { contest }: Membership): Promise<Pick<Prepared, "organized">> {
  if (!(await exists(path.join(directory, "contest.json")))) return {};
  const { loadOrganized } = await import("../../../src/node/organizer/index.ts");
  const organized = await loadOrganized(directory);
  return organized?.contest === contest ? { organized } : {};
}

/** Rejections that retrying cannot fix. */
const FINAL: ReadonlySet<string> = new Set([
  "closed",
  "wrong-token",
  "expired",
  "not-allowed",
  "name-taken",
  "banned",
  "clock",
  "full",
]);

function onReady(
  node: RunningNode,
  end: (reason: unknown) => void,
  options: JoinOptions,
  sages: Membership["sages"],
  served: Served,
  follow: Follow,
): void {
  const { page, api, guests } = served;
  follow((notice) => endIfRejected(notice, end));
  if (options.json === true) {
    printJson({ type: "ready", node: node.id, contest: node.contest, addresses: node.addresses(), page, api, guests });
    followAsJson(node, served, follow);
    void reportIfUnanswered(node, (asked) => printJson({ at: currentTime(), type: "unanswered", asked }), sages);
    return;
  }
  if (isJudgeToken(node.state.config.token))
    print("this is the judges' invite: this machine judges and does not compete");
  print("your node is running; leave it open, and press Ctrl-C to stop it");
  if (page !== null) print(`open the contest in your browser: ${styled("bold", page)}`);
  const screen = hinted("or compete from another terminal: dikast tui", labelOf(node.settings.dataDirectory));
  if (node.status().role === "participant") print(screen);
  if (api !== null) print(`HTTP API: ${api}`);
  printGuests(guests, node.addresses(), served.link?.());
  const output: NodeConsole = new NodeConsole({
    node,
    served,
    verbose: options.verbose === true,
    // A final rejection is printed when the command exits.
    isSilent: isFinalRejection,
    line: (notice) =>
      notice.type === "problem-changed"
        ? problemLine(notice as unknown as ProblemStatus, node, output.progress)
        : undefined,
  });
  follow((notice) => output.onNotice(notice));
  const [first, ...others] = addressesOf(sages);
  const more = others.length === 0 ? "" : ` and ${counted(others.length, "other address", "other addresses")}`;
  if (!isAnswered(node)) output.say(`contacting the organizer at ${first}${more} …`);
  void reportIfUnanswered(node, () => output.say(styled("yellow", unansweredText(node, sages))), sages);
  void showReadiness(node, output.progress);
}

/** A sage that is connected but silent is busy, or does not know this contest. Silence cannot tell which. */
function unansweredText(node: RunningNode, sages: Membership["sages"]): string {
  const asked = addressesOf(sages).join(", ");
  return isReached(node, sages)
    ? `the organizer's machine at ${asked} is reachable, but has not answered yet; still trying. It may be busy. If this lasts more than a minute, check that the invite is the current one and complete.`
    : `no answer from ${asked} yet; still trying. Check that the organizer's node is running, that no firewall or VPN blocks the address, and that the invite is complete. If the organizer's address has changed, ask for a new invite.`;
}

function isReached(node: RunningNode, sages: Membership["sages"]): boolean {
  return node.peers().some(({ id, connected }) => connected && sages.some((sage) => sage.id === id));
}

const CONNECT_MS_MAX = 4_000;
/** A reachable sage gets this much longer, because many nodes may be joining at once. */
const ANSWER_MS_MAX = 8_000;

async function reportIfUnanswered(
  node: RunningNode,
  report: (asked: readonly string[]) => void,
  sages: Membership["sages"],
): Promise<void> {
  await delay(CONNECT_MS_MAX, undefined, { ref: false });
  if (isReached(node, sages)) await delay(ANSWER_MS_MAX, undefined, { ref: false });
  if (!isAnswered(node)) report(addressesOf(sages));
}

/** True once the node has received the contest's manifest. */
function isAnswered(node: RunningNode): boolean {
  return node.status().name !== null;
}

function addressesOf(sages: Membership["sages"]): readonly string[] {
  return sages.flatMap(({ addresses }) => addresses);
}

/** Stops a node that was refused or banned. A registered node keeps running after any other rejection. */
function endIfRejected(notice: { readonly type: string }, end: (reason: unknown) => void): void {
  if (!isFinalRejection(notice)) return;
  const { code, reason } = notice;
  const named = `DIKAST_REJECTED_${code.toUpperCase().replaceAll("-", "_")}` as const;
  const said = code === "banned" ? "" : "the organizer's node refused your registration: ";
  end(new CommandError(named, said + printable(reason)));
}

interface Rejection {
  readonly type: "registration-rejected";
  readonly code: string;
  readonly reason: string;
  readonly maySignIn?: true;
}

function isFinalRejection(notice: { readonly type: string }): notice is Rejection {
  const { type, code, maySignIn } = notice as Rejection;
  return (type as string) === "registration-rejected" && FINAL.has(code) && maySignIn !== true;
}

/** The last error printed for each problem. */
const reportedErrors = new Map<string, string | null>();

function problemLine(status: ProblemStatus, node: RunningNode, progress: Progress): string | undefined {
  const { state, chunksDone, chunksTotal, fault } = status;
  const label = printable(node.problems().find(({ id }) => id === status.problem)?.label ?? status.problem);
  // The download is retried forever, so each error is printed only once.
  if (state === "failed" && reportedErrors.get(label) !== fault) {
    reportedErrors.set(label, fault);
    return styled("red", `problem ${label}: ${printable(fault ?? "")}`);
  }
  if (state === "fetching" && chunksTotal > 0)
    progress.show(`downloading problem ${label}: ${Math.floor((100 * chunksDone) / chunksTotal)} %`);
  return undefined;
}

/** How long joining may take before the checklist shows what is missing. */
const READY_MS_MAX = 30_000;
const POLL_INTERVAL_MS = 250;

/** Prints the checklist when the node is ready or the timeout passes, and again if it becomes ready later. */
async function showReadiness(node: RunningNode, progress: Progress): Promise<void> {
  for (const endMs = currentTime() + READY_MS_MAX; currentTime() < endMs && !isSettled(node); )
    await delay(POLL_INTERVAL_MS);
  progress.show("loading the contest's languages …");
  const readiness = await node.readiness();
  progress.clear();
  printReadiness(readiness, labelOf(node.settings.dataDirectory));
  if (readiness.ready || !readiness.healthy) return;
  while (!isSettled(node)) await delay(POLL_INTERVAL_MS, undefined, { ref: false });
  await node.languages.load();
  printReadiness(await node.readiness(), labelOf(node.settings.dataDirectory));
}

function isSettled(node: RunningNode): boolean {
  const problems = node.problems();
  const fetched = problems.length > 0 && problems.every(({ state }) => state === "sealed" || state === "open");
  const { direct, relayed } = node.reach();
  return fetched && (direct === true || relayed.length > 0);
}
