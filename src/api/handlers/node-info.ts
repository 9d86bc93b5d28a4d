/**
 * Defines what the API's handlers need from a running node, and builds the reply in which a node describes itself.
 * `organized` is set on a sage. The manifest is null until this node has received it.
 */
import { mandateStatus, type SubmissionView } from "../../../sessions/index.ts";
import type { Sandbox } from "../../../sandbox/index.ts";
import { expiringToken } from "../../../sage/index.ts";
import { hasFallback } from "../../../protocol/ledger/clusters/attendance.ts";
import { type Manifest, type NodeId, inviteProtocolOf } from "../../../protocol/model/index.ts";
import { formatInvite, isEarlierNode } from "../../node/config/index.ts";
import type { RunningNode } from "../../node/runtime/index.ts";
import type { NodeInfo, ResourceUse } from "../views/index.ts";
import type { Activity } from "./activity.ts";
import type { ClubPractice } from "./club-practice.ts";
import { countsLast } from "../../../protocol/contest/index.ts";

/** The part of a running node that handlers may use. */
export type ServiceNode = Pick<
  RunningNode,
  | "id"
  | "contest"
  | "organized"
  | "command"
  | "connectedMs"
  | "status"
  | "subscribe"
  | "addresses"
  | "peers"
  | "counters"
  | "problemNamed"
  | "problems"
  | "readiness"
  | "sages"
  | "statement"
  | "state"
  | "transferAuthority"
  | "diskWarning"
  | "profile"
  | "manifest"
  | "organizing"
  | "library"
  | "archived"
  | "named"
  | "learnTitles"
  | "limits"
  | "setLimits"
  | "damage"
  | "battery"
  | "isReadOnly"
  | "isWarmingUp"
  | "testRun"
  | "escrow"
  | "reports"
  | "forum"
  | "sageSource"
  | "successors"
  | "stateNow"
  | "explain"
  | "connectivity"
  | "reachability"
  | "withTests"
  | "forBrowsers"
  | "budget"
  | "guestChannels"
  | "guestPipes"
  | "load"
  | "practice"
  | "solutions"
  | "settings"
  | "subscribeUnfiltered"
  | "tracing"
>;

export interface ServiceOptions {
  readonly node: ServiceNode;
  readonly dataDirectory: string;
  readonly version: string;
  readonly teamLogin?: TeamLogin | undefined;
  /** The node's own sandbox. Without it, checking a package may open another. */
  readonly sandbox?: () => Promise<Sandbox>;
  readonly activity?: Activity;
  /** Absent if the contest is opened only for one request. */
  readonly clubPractice?: ClubPractice | undefined;
  /** One warning for each stored setting that was left out when the node started. */
  readonly ignoredSettings?: readonly string[];
  /** Measures the resources that the process uses. */
  readonly meter?: { measure(): Promise<ResourceUse> } | undefined;
}

/** The guests' client of a team that the node's owner has signed in as. */
export interface TeamClient {
  readonly id: NodeId;
  readonly name: string;
  /** The number of the team's submissions that have no receipt yet. */
  readonly undelivered?: number;
  readonly unsent?: readonly SubmissionView[];
  /** Calls an operation at the team's host. */
  ask(name: string, request: unknown, onProgress: (progress: unknown) => void, signal?: AbortSignal): Promise<unknown>;
  listen(onEvent: (event: never) => void, onLost: () => void): () => void;
}

/** Lets the node's owner act as a team of the roster. */
export interface TeamLogin {
  readonly team: TeamClient | null;
  /** Returns the team's name. @throws an error with a `DIKAST_*` code */
  signIn(username: string, password: string): Promise<string>;
  signOut(): void;
  close(): Promise<void>;
  /** Calls the listener whenever `team` changes. */
  subscribe(listener: () => void): () => void;
}

export function nodeInfo({ node, dataDirectory, version }: ServiceOptions): NodeInfo {
  // This is the state of a team's mandate: its right to judge and vote, which one of its nodes holds at a time.
  const teamSeat = mandateStatus(node.state);
  const manifest = node.manifest();
  // A sage judges when too few other machines can.
  const isFallback =
    node.organized !== undefined && manifest !== null && hasFallback(manifest) && node.settings.slots !== 0;
  // This describes any data that the node has found damaged.
  const damage = node.damage.view();
  const { region } = node.state.config;
  // This is the judging time that the node has given to others, and that its submissions have used.
  const work = node.state.live?.ledger.work.get(node.id);

  const versionWarning = node.load.otherVersions?.warning();
  return {
    ...(teamSeat === null ? {} : { teamSeat }),
    ...(isEarlierNode(node) && { isEarlier: true }),
    type: "node",
    node: node.id,
    role: node.status().role,
    displayName: node.state.config.displayName,
    ...(region === "" ? {} : { region }),
    ...(work && { work: { givenMs: work.givenMs, usedMs: work.usedMs } }),
    contest: node.contest,
    pid: process.pid,
    version,
    dataDirectory,
    addresses: node.addresses(),
    invite: inviteOf(node),
    points: pointsOf(node.manifest()),
    judge: {
      sandbox: node.profile.sandbox,
      profile: node.profile.hash,
      // An upgrade during the contest replaces the manifest's profile.
      contestProfile:
        node.state.live?.ledger.administration.upgrades.at(-1)?.judgeProfile ?? manifest?.judgeProfile ?? null,
      costPerVirtualMs: node.profile.costPerVirtualMs,
      ...(isFallback && { isFallback }),
    },
    problemsOpen: node.library.openCount,
    diskWarning: node.diskWarning(),
    ...(node.battery.warning !== undefined && { batteryWarning: node.battery.warning }),
    ...(versionWarning !== undefined && { versionWarning }),
    ...(node.load.warnings.length > 0 && { loadWarnings: node.load.warnings }),
    ...(damage == null ? {} : { damage }),
    counters: node.counters(),
  };
}

/** What a page needs to turn scores into points. Null unless the contest has IOI rules. */
export function pointsOf(manifest: Manifest | null): NodeInfo["points"] {
  if (manifest?.rules.type !== "ioi") return null;
  // Where only the last submission counts, this says whether one that does not compile is the last.
  const last = manifest.rules.compileErrorPenalty ? "submitted" : "compiled";
  return manifest.problems.map(({ id, pointsMicros, fullScoreMicros, worstScoreMicros, optimization, outputOnly }) => ({
    id,
    pointsMicros,
    fullScoreMicros,
    ...(worstScoreMicros === undefined ? {} : { worstScoreMicros }),
    ...(optimization && { optimization }),
    ...(countsLast(manifest.rules, { outputOnly }) && { last }),
  }));
}

/** Null unless the node is a sage. If the contest has a token, the invite expires at `untilMs`. */
export function inviteOf(
  node: Pick<ServiceNode, "contest" | "organized" | "sages">,
  untilMs: number | null = null,
): string | null {
  const { organized } = node;
  if (organized === undefined) return null;
  const token =
    organized.token !== null && untilMs !== null ? expiringToken(organized.token, untilMs) : organized.token;
  return formatInvite({
    contest: node.contest,
    sages: node.sages(),
    token,
    protocol: inviteProtocolOf(organized.manifest),
  });
}
