/**
 * What a command says about a contest that this process is to run, and what it gets back once the contest is served.
 *
 * In a hand-over, a node that stops passes its work to others.
 */
import type { PracticeHub } from "../classroom/practice/index.ts";
import type { Sandbox } from "../../sandbox/index.ts";
import type { NodeService, TeamLogin } from "../api/service/index.ts";
import type { LinkView } from "../api/views/index.ts";
import type { Signer } from "../../protocol/model/index.ts";
import type { Membership, Settings } from "../node/config/index.ts";
import type { Budget, SharedPorts } from "../node/network/index.ts";
import type { OrganizedContest } from "../node/organizer/index.ts";
import type { OtherRounds, RunningNode } from "../node/runtime/index.ts";
import type { Store } from "../node/store/index.ts";
import type { GuestServers } from "../servers/guests/index.ts";
import type { Follow } from "./follow.ts";
import type { ResourceMeter } from "./resource-meter.ts";
import type { SharedSandboxes } from "./shared-sandboxes.ts";
import type { ToolsListeners } from "./tools.ts";

/** The contest that a plan has chosen, and how this node takes part in it. */
export interface Prepared extends Membership {
  /** The organizer's signed rules and secrets. Only a sage has them. */
  readonly organized?: OrganizedContest;
  /** Without a start time, a sage opens the contest when this many nodes have registered. */
  readonly openAtRegistered?: number | null;
  /** The time from opening the contest to its start. */
  readonly leadMs?: number;
}

/** What `prepare` may use. */
export interface DaemonContext {
  /** Its `dataDirectory` is the contest's own folder. */
  readonly settings: Settings;
  /** The data directory, which holds the key and a sage's card. */
  readonly root: string;
  readonly signer: Signer;
  /** The signer's key, of 32 bytes. */
  readonly secretKey: Uint8Array;
  readonly sandbox: () => Promise<Sandbox>;
  readonly store: Store;
}

/** What the node serves. An address is null if its server is off. */
export interface Served {
  readonly service: NodeService;
  /** Lets the node's owner act as a team of the roster. */
  readonly teamLogin: TeamLogin;
  /** Aborts when the contest begins to stop. */
  readonly stopped: AbortSignal;
  /** The address of the owner's page, with the browser's access token. */
  readonly page: string | null;
  /** The HTTP API. */
  readonly api: string | null;
  /** The URLs for guests, best first. */
  readonly guests: readonly string[];
  /** The contestants' link as it is now. Absent if this node can serve no browsers. */
  readonly link?: (() => LinkView) | undefined;
}

export interface ContestPlan {
  /** Its `dataDirectory` is the contest's own folder (`src/node/config/contests.ts`). */
  readonly settings: Settings;
  /** Chooses the contest. At this point its folder is locked and the key is loaded. */
  readonly prepare: (context: DaemonContext) => Promise<Prepared>;
  /** Called once the contest is served. `end` stops it, and with an error makes the command fail. */
  readonly onReady?: (node: RunningNode, end: (reason: unknown) => void, served: Served, follow: Follow) => void;
  /** Plans the same command again, because another contest may have taken its folder meanwhile. */
  readonly again?: () => Promise<ContestPlan>;
  /** Plans the stored contest that has replaced this one, with the same options. */
  readonly successor?: (contest: string) => Promise<ContestPlan>;
  /** The contest whose open pages move to this one. */
  readonly replaces?: string | undefined;
  readonly onWarning?: (text: string) => void;
  /** The warnings about stored settings that are not in `settings`. The page shows them too. */
  readonly ignoredSettings?: readonly string[];
  /** Gets the note that a hand-over is taking a while, instead of `onWarning`. */
  readonly onSlowStop?: (text: string) => void;
  /** Gets the warnings about damaged data, instead of `onWarning`. */
  readonly onDamage?: ((text: string) => void) | undefined;
  /** True for an organizer's machine or a judge, which then judges at normal priority. */
  readonly mayJudgeAlone?: boolean;
  /** Opens the stored contest without a network, and signs nothing. */
  readonly isReadOnly?: boolean;
  /** True if it is opened for one request. The sandbox then starts no process until a program has to run. */
  readonly isBrief?: boolean;
  /** True if it is opened for its guests, and the owner has not asked for it. */
  readonly isForGuests?: boolean;
  /** True if an option on this very contest's command line opens it to other networks. */
  readonly isOpenedByCommand?: boolean;
  /** True for a new contest that stays on this network until its organizer chooses Elsewhere. */
  readonly startsInRoom?: boolean;
}

/** What the contests of a process share. */
export interface SharedBy<Run> {
  /** The data directory, which holds the key. */
  readonly root: string;
  readonly sandboxes: SharedSandboxes;
  readonly budget?: Budget;
  readonly ports?: SharedPorts;
  readonly meter?: ResourceMeter;
  readonly practice?: PracticeHub;
  readonly toolsListeners?: ToolsListeners;
  readonly roundsBeside?: (directory: string) => OtherRounds;
  readonly guestServers: () => Promise<GuestServers>;
  /** Returns the address of the contest's page with the browser's token, or null if no page is served. */
  readonly showPage: (run: Run) => Promise<string | null>;
  /** True if a command in a terminal waits for the contest. */
  readonly isOfCommand: (run: Run) => boolean;
  /** Resolves when the owner no longer wants to wait for a hand-over. */
  readonly hurried?: Promise<unknown> | undefined;
  /** Called for `dikast stop`. */
  readonly onStop: (run: Run) => void;
}
