/** `dikast join`: takes part in a contest. */
import { stat } from "node:fs/promises";
import path from "node:path";
import process from "node:process";
import { createInterface } from "node:readline";
import type { Command } from "commander";
import { claimedExpiryOf } from "../../sage/index.ts";
import type { ProblemStatus, RunningNode } from "../../src/node/runtime/index.ts";
import { setTimeout as delay } from "node:timers/promises";
import { printReadiness } from "../support/readiness.ts";
import { contestsIn, placeOfContest, rootOf } from "../../src/node/config/index.ts";
import { contestNamed } from "../support/contests.ts";
import { type Membership, type Prepared, runDaemon, type Served } from "../support/daemon.ts";
import type { Follow } from "../support/follow.ts";
import { inviteText, openInvite } from "../support/invites.ts";
import { printGuests } from "../support/guests-address.ts";
import { Window } from "../support/window/index.ts";
import { type DaemonOptions, settingsOf, withDaemonOptions } from "../support/options.ts";
import { CommandError, EXIT_USAGE, print, printable, printJson, Progress, styled } from "../support/output.ts";

interface JoinOptions extends DaemonOptions {
  readonly role: string;
  readonly verbose?: true;
  readonly stopWithInput?: true;
}

export function registerJoin(program: Command): void {
  withDaemonOptions(program.command("join"))
    .description("take part in a contest with an invite; runs until it is stopped")
    .argument(
      "[invite]",
      "dikast://… as the sage prints it, or a file that holds it; - reads standard input; none goes on where it was",
    )
    .option("--role <role>", "participant, juror (only evaluates) or observer (only watches)", "participant")
    .option("--contest <name>", "without an invite: which contest of this data directory to go on with, by name or id")
    .option("--verbose", "also tell of leaders, votes, and others' submissions (the log has them always)")
    .option("--stop-with-input", "stop when standard input ends")
    .addHelpText(
      "after",
      `
The node registers with the sage, then keeps the contest running with the others: it votes, may lead, and evaluates
submissions of others in a sandbox. Submit with \`dikast submit\` from another terminal. A node that was stopped, killed
or cut off goes on where it was; what it has submitted is delivered when the network is back.

Examples:
  dikast join dikast://5f0c…/check/a81f03 --name "Team Kattis"
  dikast join --data-dir ~/contest
  dikast join "$INVITE" --role juror --slots 4
  dikast join "$INVITE" --role observer --guests    # others take part here with a browser alone
`,
    )
    .action(async (text: string | undefined, options: JoinOptions) => {
      const given = await settingsOf(options);
      const root = rootOf(given.dataDirectory);
      const role = roleOf(options.role);
      const line = text === "-" ? firstLine() : undefined;
      line?.catch(() => undefined);
      // What standard input says is waited for when all else is ready, where no other contest's place could be meant.
      const isFirst = line !== undefined && contestsIn(root).length === 0;
      const known = isFirst ? undefined : chosen(root, (await line) ?? (await inviteText(text)), options.contest, role);
      const settings = {
        ...given,
        dataDirectory: known?.directory ?? root,
        name: given.name === "" ? (known?.displayName ?? "") : given.name,
      };
      let sages: Membership["sages"] = [];
      await runDaemon({
        settings,
        root,
        stopWithInput: options.stopWithInput === true,
        prepare: async () => {
          const membership = known ?? chosen(root, await line, undefined, role);
          ({ sages } = membership);
          return { ...membership, ...(await authorityOf(settings.dataDirectory, membership)) };
        },
        opensPage: options.open !== false && options.json !== true,
        onReady: (node, end, served, follow) => onReady(node, end, options, sages, served, follow),
      });
    });
}

interface Chosen extends Membership {
  /** The contest's place in the data directory. */
  readonly directory: string;
}

/** The contest of an invite; without one that of `named`, else the last one of this data directory. Before anything is started: a mistake is told at once. */
function chosen(root: string, text: string | undefined, named: string | undefined, role: Membership["role"]): Chosen {
  const all = contestsIn(root);
  if (text === undefined) {
    const last = named === undefined ? (all.find((each) => each.role !== "sage") ?? all[0]) : contestNamed(root, named);
    if (last !== undefined) return last;
    throw new CommandError(
      "DIKAST_NO_INVITE",
      "this data directory belongs to no contest yet: an invite is needed",
      EXIT_USAGE,
    );
  }
  const invite = openInvite(text);
  const earlier = all.find(({ contest }) => contest === invite.contest);
  const expiredMs = claimedExpiryOf(invite.token);
  if (earlier === undefined && expiredMs !== undefined && expiredMs <= Date.now()) {
    throw new CommandError(
      "DIKAST_REJECTED_EXPIRED",
      `this invite expired at ${new Date(expiredMs).toLocaleString()}; ask the organizer for a new one`,
    );
  }
  return {
    role,
    ...invite,
    // A returning node has the name of the last time.
    displayName: (earlier ?? all[0])?.displayName ?? null,
    directory: placeOfContest(root, invite.contest),
  };
}

/** A sage may have signed its authority over to this node. */
async function authorityOf(directory: string, { contest }: Membership): Promise<Pick<Prepared, "organized">> {
  if ((await stat(path.join(directory, "contest.json")).catch(() => undefined)) === undefined) return {};
  const { loadOrganized } = await import("../../src/node/organizer/index.ts");
  const organized = await loadOrganized(directory);
  return organized?.contest === contest ? { organized } : {};
}

function roleOf(text: string): Membership["role"] {
  if (text === "participant" || text === "juror" || text === "observer") return text;
  throw new CommandError("DIKAST_USAGE", `--role is "${text}"; expected is participant, juror or observer`, EXIT_USAGE);
}

async function firstLine(): Promise<string> {
  const lines = createInterface({ input: process.stdin });
  for await (const line of lines) {
    lines.close();
    // Closing pauses it, and then its end would go unnoticed.
    process.stdin.resume();
    return line;
  }
  throw new CommandError("DIKAST_NO_INVITE", "standard input ended before an invite came", EXIT_USAGE);
}

/** What a sage will not change its mind about by itself. */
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
  { page, api, guests }: Served,
  follow: Follow,
): void {
  follow((notice) => endIfRejected(notice, end));
  if (options.json === true) {
    printJson({ type: "ready", node: node.id, contest: node.contest, addresses: node.addresses(), page, api, guests });
    follow((notice) => printJson({ at: Date.now(), ...notice }));
    void tellIfUnanswered(node, (asked) => printJson({ at: Date.now(), type: "unanswered", asked }), sages);
    return;
  }
  print("your node is up; leave it running, Ctrl-C stops it");
  if (page !== null) print(`the contest in your browser: ${styled("bold", page)}`);
  if (api !== null) print(`for other tools: ${api}`);
  printGuests(guests);
  const window: Window = new Window({
    node,
    verbose: options.verbose === true,
    // Said at the end.
    isSilent: isFinalRejection,
    line: (notice) =>
      notice.type === "problem-changed"
        ? problemLine(notice as unknown as ProblemStatus, node, window.progress)
        : undefined,
  });
  follow((notice) => window.hear(notice));
  const asked = addressesOf(sages).join(", ");
  if (!isAnswered(node)) window.say(`asking ${sages.length === 1 ? "the sage" : "the sages"} at ${asked} …`);
  void tellIfUnanswered(node, () => window.say(styled("yellow", unansweredText(node, sages))), sages);
  void showReadiness(node, window.progress);
}

/** A sage that is reached and says nothing knows no such contest. */
function unansweredText(node: RunningNode, sages: Membership["sages"]): string {
  const asked = addressesOf(sages).join(", ");
  const isReached = node.peers().some(({ id, connected }) => connected && sages.some((sage) => sage.id === id));
  return isReached
    ? `the sage at ${asked} is there, but does not know this contest: is the invite the right one, and whole? This node goes on asking.`
    : `no answer from ${asked} yet; this node goes on asking. Does the sage run? Can this machine reach that address (network, firewall, VPN)? Is the invite whole? If the sage has moved, ask the organizer for a new invite.`;
}

/** How long a sage in reach may take to answer. */
const ANSWER_MS_MAX = 4_000;

async function tellIfUnanswered(
  node: RunningNode,
  tell: (asked: readonly string[]) => void,
  sages: Membership["sages"],
): Promise<void> {
  await delay(ANSWER_MS_MAX, undefined, { ref: false });
  if (!isAnswered(node)) tell(addressesOf(sages));
}

/** Somebody has told this node what the contest is. */
function isAnswered(node: RunningNode): boolean {
  return node.status().name !== null;
}

function addressesOf(sages: Membership["sages"]): readonly string[] {
  return sages.flatMap(({ addresses }) => addresses);
}

/** Only a node that was not admitted, or was banned: one that is registered goes on whatever else it is told. */
function endIfRejected(notice: { readonly type: string }, end: (reason: unknown) => void): void {
  if (!isFinalRejection(notice)) return;
  const { code, reason } = notice;
  const named = `DIKAST_REJECTED_${code.toUpperCase().replaceAll("-", "_")}` as const;
  const said = code === "banned" ? "" : "the sage did not register this node: ";
  end(new CommandError(named, said + printable(reason)));
}

interface Rejection {
  readonly type: "registration-rejected";
  readonly code: string;
  readonly reason: string;
}

function isFinalRejection(notice: { readonly type: string }): notice is Rejection {
  return notice.type === "registration-rejected" && FINAL.has((notice as Rejection).code);
}

/** The last fault told of each problem. */
const told = new Map<string, string | null>();

function problemLine(status: ProblemStatus, node: RunningNode, progress: Progress): string | undefined {
  const { state, chunksDone, chunksTotal, fault } = status;
  const label = node.problems().find(({ id }) => id === status.problem)?.label ?? status.problem;
  // It is tried again and again; said once.
  if (state === "failed" && told.get(label) !== fault) {
    told.set(label, fault);
    return styled("red", `problem ${label}: ${printable(fault ?? "")}`);
  }
  if (state === "fetching" && chunksTotal > 0)
    progress.show(`fetching problem ${label}: ${Math.floor((100 * chunksDone) / chunksTotal)} %`);
  return undefined;
}

/** How long joining may take before the screen says what is missing. */
const READY_MS_MAX = 30_000;
const LOOK_MS = 250;

/** One screen, once everything is there or it takes too long; and again when what was waited for has come. */
async function showReadiness(node: RunningNode, progress: Progress): Promise<void> {
  for (const endMs = Date.now() + READY_MS_MAX; Date.now() < endMs && !isSettled(node); ) await delay(LOOK_MS);
  const readiness = await node.readiness();
  progress.clear();
  printReadiness(readiness);
  if (readiness.ready || !readiness.healthy) return;
  while (!isSettled(node)) await delay(LOOK_MS, undefined, { ref: false });
  printReadiness(await node.readiness());
}

function isSettled(node: RunningNode): boolean {
  const problems = node.problems();
  const fetched = problems.length > 0 && problems.every(({ state }) => state === "sealed" || state === "open");
  const { direct, relayed } = node.reach();
  return fetched && (direct === true || relayed.length > 0);
}
