/** One contest in a process: locks its folder, starts its node and servers, and cleans up however it ends. */
import { flushCompileCache } from "node:module";
import process from "node:process";
import { currentTime, delay } from "../../system/clock/index.ts";
import { handledElsewhere, logFailure } from "../../system/errors/index.ts";
import type { Sandbox } from "../../sandbox/index.ts";
import { undeliveredWarning } from "../../protocol/model/undelivered.ts";
import {
  Activity,
  isRoomPreset,
  type NodeService,
  presetOfFolder,
  type TeamLogin,
  undeliveredAt,
} from "../api/service/index.ts";
import type { LinkView } from "../api/views/index.ts";
import { type ApiServer, serveApi } from "../servers/socket/index.ts";
import { allowWrites, writeIn } from "../../system/files/index.ts";
import type { Signer } from "../../protocol/model/index.ts";
import {
  markForGuests,
  markLeft,
  type Membership,
  membershipIn,
  saveMembership,
  type Settings,
} from "../node/config/index.ts";
import { fastSigner, keepSpareKey } from "../node/identity/index.ts";
import type { MdnsResponder } from "../node/nearby/index.ts";
import type { Budget, SharedPorts } from "../node/network/index.ts";
import type { OrganizedContest } from "../node/organizer/index.ts";
import { isolationCheck } from "../node/readiness/index.ts";
import { type Log, openLog, openSandbox, type RunningNode, startNode } from "../node/runtime/index.ts";
import { type Lock, lockSoon, type Store } from "../node/store/index.ts";
import type { Guests, GuestServers } from "../servers/guests/index.ts";
import type { Helpers } from "../servers/helpers/index.ts";
import { type Carrier, startCarrying } from "./carrying.ts";
import { handOver, isCleanStop } from "./hand-over.ts";
import type { PageBackend } from "../servers/page/index.ts";
import { type Follow, keepNotices } from "./follow.ts";
import { keepAwake } from "./keep-awake.ts";
import { startMdnsResponder } from "./nearby.ts";
import type { ServedTools, ToolsOptions } from "./tools.ts";
import { StartupFiles } from "./startup-files.ts";
import { keyOf } from "./key.ts";
import { forgetRoomChoice, opensToOthers, portReachOf, saveRoomChoice, withinChosenReach } from "./own-reach.ts";
import { guardIfDeleted } from "./removal.ts";
import type { ResourceMeter } from "./resource-meter.ts";
import { isRestored, RESTORED } from "./restored.ts";
import { isRoomChosen, saveSettings, switchGuestsOffIfAsked } from "./saved-settings.ts";
import type { SharedSandboxes } from "./shared-sandboxes.ts";
import { SummaryKeeper } from "./summary.ts";
import { version } from "./version.ts";
import { openTeamLogin } from "./team-login.ts";
import { openCheckedStore, untilCopyIsChecked, warnOfDamage } from "./damage/index.ts";
import { superviseOpenItems } from "./open-items.ts";

export type { Membership };

export interface Prepared extends Membership {
  readonly organized?: OrganizedContest;
  readonly openAtRegistered?: number | null;
  readonly leadMs?: number;
}

export interface DaemonContext {
  /** Its `dataDirectory` is the contest's own folder. */
  readonly settings: Settings;
  /** Holds the key, and a sage's card. */
  readonly root: string;
  readonly signer: Signer;
  /** 32 bytes. */
  readonly secretKey: Uint8Array;
  readonly sandbox: () => Promise<Sandbox>;
  readonly store: Store;
}

/** What the node serves. An address is null if its server is off. */
export interface Served {
  readonly service: NodeService;
  readonly teamLogin: TeamLogin;
  /** Aborts when the contest begins to stop. */
  readonly stopped: AbortSignal;
  /** Includes the browser's access token. */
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
  /** `end` stops the contest: with an error it becomes the command's failure. */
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
  /** True if it is opened for its guests, and the owner has not asked for it. */
  readonly isForGuests?: boolean;
  /** True if an option on this very contest's command line opens it to other networks. */
  readonly isOpenedByCommand?: boolean;
  /** True for a new contest that stays on this network until its organizer chooses Elsewhere. */
  readonly startsInRoom?: boolean;
}

/** What the contests of a process share. */
export interface Shared {
  /** The data directory, which holds the key. */
  readonly root: string;
  readonly sandboxes: SharedSandboxes;
  readonly budget?: Budget;
  readonly ports?: SharedPorts;
  readonly meter?: ResourceMeter;
  readonly guestServers: () => Promise<GuestServers>;
  /** Returns the address of the contest's page with the browser's token, or null if no page is served. */
  readonly showPage: (run: ContestRun) => Promise<string | null>;
  /** True if a command in a terminal waits for the contest. */
  readonly isOfCommand: (run: ContestRun) => boolean;
  /** Resolves when the owner no longer wants to wait for a hand-over. */
  readonly hurried?: Promise<unknown> | undefined;
  /** Called for `dikast stop`. */
  readonly onStop: (run: ContestRun) => void;
}

/** How long to wait for a sandbox that is still starting. Its processes exit with this one anyway. */
const SANDBOX_STOP_MS_MAX = 500;
/** How long to wait for a start that was stopped. Packing the problems can take minutes, and Ctrl-C must not. */
const START_STOP_MS_MAX = 1_000;
/** A command that only reads a contest holds its lock for about this long. */
const LOCK_WAIT_MS = 3_000;

export class ContestRun {
  readonly plan: ContestPlan;
  /** Resolves when the contest is served. If it cannot start, this rejects after {@link ended} has settled. */
  readonly ready: Promise<void>;
  /** Resolves with the reason when everything is closed. Rejects with a failure. */
  readonly ended: Promise<unknown>;
  readonly activity = new Activity();
  readonly #ending = Promise.withResolvers<unknown>();
  readonly #handedOver = Promise.withResolvers<void>();
  readonly #parts: Parts;
  readonly #stopping = new AbortController();

  constructor(plan: ContestPlan, shared: Shared) {
    this.plan = plan;
    this.#parts = { isKept: membershipIn(this.directory) !== undefined };
    const started = Promise.withResolvers<void>();
    this.ready = started.promise;
    this.ended = this.#run(shared, started.resolve);
    const stopped = new Error("the contest was stopped while it started");
    this.ended.then(() => started.reject(stopped), started.reject);
    this.ready.catch(handledElsewhere);
  }

  get directory(): string {
    return this.plan.settings.dataDirectory;
  }

  get isEnding(): boolean {
    return this.stopped.aborted;
  }

  /** Resolves when the contest begins to close its node and servers. */
  get handedOver(): Promise<void> {
    return this.#handedOver.promise;
  }

  get stopped(): AbortSignal {
    return this.#stopping.signal;
  }

  /** Undefined while it starts. */
  get node(): RunningNode | undefined {
    return this.#parts.node;
  }

  /** What its page calls. Undefined while it starts. */
  get backend(): PageBackend | undefined {
    return this.#parts.backend;
  }

  get guestsPort(): number | undefined {
    return this.#parts.guests?.port;
  }

  get servesToolsOrJury(): boolean {
    return this.#parts.tools !== undefined || this.#parts.helpers?.isListening === true;
  }

  get store(): Store | undefined {
    return this.#parts.store;
  }

  get logger(): Log["logger"] | undefined {
    return this.#parts.log?.logger;
  }

  /** With an error, the contest has failed. */
  readonly end = (reason: unknown): void => {
    this.#stopping.abort();
    this.#ending.resolve(reason);
  };

  /** Its files stay when it stops, even if the contest has never answered. */
  keepFiles(): void {
    this.#parts.isKept = true;
  }

  async saveSummary(): Promise<void> {
    await this.#parts.summary?.save();
  }

  async #run(shared: Shared, onStarted: () => void): Promise<unknown> {
    const parts = this.#parts;
    const ending = this.#ending.promise;
    const starting = this.activity.during(async () => await start(parts, this, shared));
    try {
      // A node that is stopped while it starts does not finish starting.
      const reason = await Promise.race([starting.then(onStarted).then(async () => await ending), ending]);
      if (reason instanceof Error) throw reason;
      parts.log?.logger.info({ reason }, "the node is stopping");
      if (parts.node !== undefined && isCleanStop(reason)) {
        const outcome = await handOver(parts.node, shared.hurried, this.plan.onSlowStop ?? this.plan.onWarning);
        parts.log?.logger.info({ outcome }, "the hand-over has ended");
        const { count } = undeliveredAt({ node: parts.node, teamLogin: parts.teamLogin });
        if (count > 0 && !parts.node.isReadOnly) this.plan.onWarning?.(undeliveredWarning(count));
      }
      return reason;
    } catch (error) {
      parts.log?.logger.fatal({ err: error }, "the node is stopping");
      throw error;
    } finally {
      this.#stopping.abort();
      this.#handedOver.resolve();
      // The start may be in the middle of a step, and what to clean up depends on how far it has come.
      await Promise.race([Promise.allSettled([starting]), delay(START_STOP_MS_MAX, undefined, { ref: false })]);
      await stop(parts);
      // The process lives on, so whatever the start still opens must be closed too.
      const stopRest = async (): Promise<void> => await stop(parts);
      void starting.then(stopRest, stopRest);
    }
  }
}

interface Parts {
  /** True once the contest is known to exist. Otherwise its folder is removed when the node stops. */
  isKept: boolean;
  startupFiles?: StartupFiles;
  lock?: Lock;
  finishWrites?: () => Promise<void>;
  log?: Log;
  store?: Store;
  sandbox?: Promise<Sandbox>;
  node?: RunningNode;
  teamLogin?: TeamLogin;
  api?: ApiServer;
  summary?: SummaryKeeper;
  stopSupervising?: () => Promise<void>;
  responder?: MdnsResponder | undefined;
  allowSleep?: () => void;
  backend?: PageBackend;
  tools?: ServedTools;
  stopTraces?: () => void;
  helpers?: Helpers;
  guests?: Guests;
  carrier?: Carrier;
}

async function start(parts: Parts, run: ContestRun, shared: Shared): Promise<void> {
  const { plan, end, directory } = run;
  const { isOpenedByCommand = false } = plan;
  const { root } = shared;
  const isReadOnly = plan.isReadOnly === true || isRestored(directory);
  parts.startupFiles = await StartupFiles.in(directory);
  parts.lock = await lockSoon(directory, LOCK_WAIT_MS);
  parts.finishWrites = allowWrites(directory);
  await markForGuests(directory, plan.isForGuests === true);
  if (plan.startsInRoom === true) await saveRoomChoice(directory, true);
  const onKeptInRoom = plan.startsInRoom === true ? undefined : plan.onWarning;
  const settings = isOpenedByCommand ? plan.settings : await withinChosenReach(plan.settings, onKeptInRoom);
  const secretKey = await keyOf(root);
  const signer = fastSigner(secretKey);
  parts.log = openLog(directory, settings.logLevel, { node: signer.id.slice(-6) });
  const { logger } = parts.log;
  logger.info({ version: version(), runtime: process.version, id: signer.id, cpuMs: cpuMs() }, "the node is starting");
  const opened = openSandbox(settings, shared.sandboxes.share, plan.mayJudgeAlone);
  opened.catch(handledElsewhere); // The first evaluation that needs the sandbox reports the error.
  parts.sandbox = opened;
  const sandbox = async (): Promise<Sandbox> => await opened;
  const store = await openCheckedStore(root, directory, { isReadOnly });
  parts.store = store;
  const prepared = await plan.prepare({ settings, root, signer, secretKey, sandbox, store });
  run.stopped.throwIfAborted();
  if (!parts.isKept) await guardIfDeleted(root, prepared.contest, store);
  const onFatal = (error: unknown): void => end(error instanceof Error ? error : new Error(String(error)));
  const isLesson = !isReadOnly && prepared.source != null && isRoomPreset(await presetOfFolder(prepared.source));
  const isForRoom = isLesson || (prepared.organized !== undefined && (await isRoomChosen(directory)));
  const node = await startNode({
    ...prepared,
    settings,
    secretKey,
    store,
    logger,
    sandbox,
    isReadOnly,
    onFatal,
    budget: shared.budget,
    ports: shared.ports,
    reach: () => portReachOf(settings, parts.guests?.choice, isForRoom),
  });
  parts.node = node;
  run.stopped.throwIfAborted();
  if (!isReadOnly) parts.stopSupervising = superviseOpenItems(node);
  const { follow, forget } = keepNotices(node);
  let page: string | null = null;
  const teamLogin = (parts.teamLogin = await openTeamLogin(node, directory));
  const onStop = (): void => shared.onStop(run);
  const { activity } = run;
  const options = { node, dataDirectory: directory, version: version(), activity, sandbox, meter: shared.meter };
  const ignoredSettings = [...(plan.ignoredSettings ?? [])];
  parts.api = await serveApi({
    ...options,
    ignoredSettings,
    teamLogin,
    pageAddress: () => page,
    helpers: () => parts.helpers,
    guests: () => parts.guests,
    onStop,
  });
  const { service } = parts.api;
  run.stopped.throwIfAborted();
  if (!isReadOnly)
    await writeIn(directory, async () => {
      await keepSpareKey(root);
      await keepMembership(parts, node, settings, prepared, follow);
      await switchGuestsOffIfAsked(settings);
      if (isOpenedByCommand) await forgetRoomChoice(directory);
      await markLeft(directory, false);
    });
  parts.summary = new SummaryKeeper(node, service);
  const guestSettings = isReadOnly ? { ...settings, guests: "off" as const, guestsUrl: "" } : settings;
  if (settings.web !== "off" || guestSettings.guests !== "off" || guestSettings.guestsUrl !== "") {
    const { openGuests } = await import("./guests.ts");
    const token = prepared.organized?.token ?? prepared.token;
    parts.guests = await openGuests(options, service, guestSettings, token, await shared.guestServers(), {
      isOptionShared: !isOpenedByCommand && opensToOthers(plan.settings),
      onWarning: (text) => {
        ignoredSettings.push(text);
        plan.onWarning?.(text);
      },
    });
    if (parts.guests.warning !== null) plan.onWarning?.(parts.guests.warning);
  }
  if (!isReadOnly) parts.carrier = await startCarrying(options, settings, plan.onWarning);
  if (settings.web !== "off" || settings.juryPort > 0 || Boolean(settings.juryUrl)) {
    const { openHelpers } = await import("./helpers.ts");
    const warn = plan.onWarning ?? ((text: string): void => logger.warn(text));
    parts.helpers = await openHelpers(options, parts.guests ?? service, settings, warn);
  }
  parts.backend =
    settings.web === "off" || parts.helpers === undefined ? service : await pageOf(parts.helpers, directory, sandbox);
  const isOfCommand = (): boolean => shared.isOfCommand(run);
  if (!isReadOnly) await startIntegrations(parts, { node, service, root, logger, isOfCommand }, settings);
  else if (isRestored(directory)) plan.onWarning?.(RESTORED);
  if (!isReadOnly && settings.smtpFile)
    await (await import("./mail-file.ts")).applyMailFile(node, plan.onWarning ?? ((text) => logger.warn(text)));
  // A setting with which the start has failed, such as a taken port, must not make the next start fail too.
  if (!isReadOnly) await writeIn(directory, async () => await saveSettings(settings));
  // Participants see this among the checks after joining.
  if (!isReadOnly) await reportIsolation(settings, logger, prepared.organized && plan.onWarning);
  warnOfDamage(node, follow, plan.onDamage ?? plan.onWarning ?? ((text) => logger.warn(text)));
  run.stopped.throwIfAborted();
  await untilCopyIsChecked(node);
  await parts.summary.save();
  page = await shared.showPage(run);
  logger.info({ cpuMs: cpuMs() }, "the node is up");
  run.stopped.throwIfAborted();
  const { guests } = parts;
  const link = guests && ((): LinkView => guests.link);
  const addresses = { page, api: parts.tools?.url ?? null, guests: guests?.addresses ?? [], link };
  plan.onReady?.(node, end, { ...addresses, service, teamLogin, stopped: run.stopped }, follow);
  forget();
  // Otherwise Node keeps the compile cache in memory until the process exits.
  flushCompileCache();
}

async function reportIsolation(
  settings: Settings,
  logger: Log["logger"],
  warn?: (text: string) => void,
): Promise<void> {
  if (settings.sandbox !== "wasm" || settings.evaluator !== "") return;
  const { state, text, fix } = await isolationCheck();
  logger[state === "ok" ? "info" : "warn"](text);
  if (state !== "ok") warn?.(`${text}; ${fix}`);
}

/** Adds the organizer's operations that only the page has. */
async function pageOf(helpers: Helpers, directory: string, sandbox: DaemonContext["sandbox"]): Promise<PageBackend> {
  const { HostedContestPage } = await import("./hosted-contest.ts");
  return new HostedContestPage(helpers, directory, sandbox);
}

async function startIntegrations(parts: Parts, options: Omit<ToolsOptions, "at">, settings: Settings): Promise<void> {
  const { node, service, logger } = options;
  if (settings.judgeSecretFile || settings.standbySecretFile) {
    const { offerInvites } = await import("./enrollment.ts");
    await offerInvites(node, service, logger);
  }
  if (settings.api !== "off") parts.tools = await openTools({ ...options, at: settings.api });
  // OpenTelemetry's standard variables, such as OTEL_EXPORTER_OTLP_ENDPOINT.
  if (Object.keys(process.env).some((name) => name.startsWith("OTEL_EXPORTER_OTLP_"))) {
    const { startTraces } = await import("./tools.ts");
    parts.stopTraces = startTraces(node, service, logger);
  }
  parts.responder = await startMdnsResponder(node, settings, logger);
  if (settings.keepAwake === "on") parts.allowSleep = keepAwake(node, logger, () => parts.guests?.port !== undefined);
}

/** The HTTP API is loaded only if it is enabled. */
async function openTools(options: ToolsOptions): Promise<ServedTools> {
  const { startTools } = await import("./tools.ts");
  return await startTools(options);
}

/** Rejections that a mistyped invite causes. Its files would only get in the way of the next attempt. */
const MISTYPED: ReadonlySet<string> = new Set(["wrong-token", "expired"]);

/** Saves at once, so that the node can resume after a power cut, and again when the contest's name is known. */
async function keepMembership(
  parts: Parts,
  node: RunningNode,
  settings: Settings,
  prepared: Prepared,
  follow: Follow,
): Promise<void> {
  const save = async (): Promise<void> => {
    const name = node.manifest()?.name ?? null;
    parts.isKept ||= name !== null;
    const displayName = settings.name === "" ? null : settings.name;
    await saveMembership(settings.dataDirectory, { ...prepared, name, displayName, usedAt: currentTime() });
  };
  await save();
  follow((notice) => {
    if (notice.type === "contest-known")
      void writeIn(settings.dataDirectory, save).catch(logFailure("save how this contest was joined"));
    // A rejected participant comes back with the same key.
    if (notice.type === "registration-rejected")
      parts.isKept ||= !MISTYPED.has((notice as { readonly code?: string }).code ?? "");
  });
}

/** This process's processor time so far, which measures the cost of starting. */
function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return Math.round((user + system) / 1_000);
}

/** Closes each part once, however often it is called. */
async function stop(open: Parts): Promise<void> {
  const parts = { ...open };
  for (const name of Object.keys(open)) if (name !== "isKept") Reflect.deleteProperty(open, name);
  const { logger } = parts.log ?? {};
  const attempt = async (what: string, work: Promise<void> | undefined): Promise<void> => {
    await work?.catch((error: unknown) => logger?.error({ err: error }, `${what} did not shut down cleanly`));
  };
  parts.allowSleep?.();
  await attempt("the open items", parts.stopSupervising?.());
  parts.responder?.close();
  parts.stopTraces?.();
  await attempt("the server for tools", parts.tools?.close());
  await attempt("helpers' links", parts.helpers?.close());
  await attempt("the summary", parts.summary?.close());
  await attempt("the guests' channels", parts.carrier?.close());
  await attempt("the guests' server", parts.guests?.close());
  await attempt("the API", parts.api?.close());
  await attempt("the node", parts.node?.stop());
  if (parts.node === undefined)
    await attempt("the sandbox", Promise.race([closeSandbox(parts.sandbox), delay(SANDBOX_STOP_MS_MAX)]));
  await attempt("the store", parts.store?.close());
  await parts.finishWrites?.();
  const isGone = !open.isKept && parts.lock !== undefined;
  if (isGone) await attempt("the cleanup", parts.startupFiles?.remove());
  await attempt("the lock", parts.lock?.release());
  if (isGone) await attempt("its folders", parts.startupFiles?.removeFolders());
  logger?.info("the node has stopped");
  parts.log?.close();
}

async function closeSandbox(sandbox: Promise<Sandbox> | undefined): Promise<void> {
  await (await sandbox?.catch(handledElsewhere))?.close();
}
