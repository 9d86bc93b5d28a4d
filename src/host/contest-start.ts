/**
 * Starts one contest of this process: locks its folder, opens its store, starts its node, and then its servers. Each
 * part is recorded in `parts` as soon as it is open, so that it is closed even if a later step fails.
 *
 * `plan` is what the command has asked for, and `shared` is what the process's contests have in common. A contest in
 * the room answers only the local network. The membership records how this node has joined, so that it can resume.
 */
import { flushCompileCache } from "node:module";
import process from "node:process";
import { currentTime } from "../../system/clock/index.ts";
import { handledElsewhere, logFailure } from "../../system/errors/index.ts";
import type { Sandbox } from "../../sandbox/index.ts";
import { ApiError } from "../api/client/index.ts";
import { Activity, isRoomPreset, presetOfFolder } from "../api/service/index.ts";
import type { LinkView } from "../api/views/index.ts";
import { RoundPractice } from "../classroom/practice/index.ts";
import { serveApi } from "../servers/socket/index.ts";
import { allowWrites, writeIn } from "../../system/files/index.ts";
import {
  EARLIER_CONTEST,
  EARLIER_INVITE,
  isEarlierNode,
  markForGuests,
  markLeft,
  saveMembership,
  type Settings,
} from "../node/config/index.ts";
import { fastSigner, keepSpareKey } from "../node/identity/index.ts";
import { isolationCheck } from "../node/readiness/index.ts";
import { type Log, openLog, openSandbox, type RunningNode, startNode } from "../node/runtime/index.ts";
import { lockSoon } from "../node/store/index.ts";
import type { Helpers } from "../servers/helpers/index.ts";
import { startCarrying } from "./carrying.ts";
import type { PageBackend } from "../servers/page/index.ts";
import { holdsEarlierContest } from "./earlier.ts";
import { type Follow, keepNotices } from "./follow.ts";
import { keepAwake } from "./keep-awake.ts";
import { startMdnsResponder } from "./nearby.ts";
import type { ServedTools, ToolsListeners, ToolsOptions } from "./tools.ts";
import { StartupFiles } from "./startup-files.ts";
import { keyOf } from "./key.ts";
import { forgetRoomChoice, opensToOthers, saveRoomChoice, withinChosenReach } from "./own-reach.ts";
import { portReachOf } from "./port-reach.ts";
import { guardIfDeleted } from "./removal.ts";
import { isRestored, RESTORED } from "./restored.ts";
import { isRoomChosen, saveSettings, switchGuestsOffIfAsked } from "./saved-settings.ts";
import { SummaryKeeper } from "./summary.ts";
import { version } from "./version.ts";
import { openTeamLogin } from "./team-login.ts";
import { openCheckedStore, untilCopyIsChecked, warnOfDamage } from "./damage/index.ts";
import { revokeEndedLinks } from "./backup/ended-links.ts";
import { applyErasures } from "./erasures.ts";
import { superviseOpenItems } from "./open-items.ts";
import type { Parts } from "./contest-parts.ts";
import type { ContestPlan, DaemonContext, Prepared, SharedBy } from "./contest-plan.ts";

/** What the start needs of a `ContestRun`. */
interface StartingRun {
  readonly plan: ContestPlan;
  readonly directory: string;
  readonly activity: Activity;
  readonly stopped: AbortSignal;
  readonly end: (reason: unknown) => void;
}

/** A command that only reads a contest holds its lock for about this long. */
const LOCK_WAIT_MS = 3_000;

/** @throws the reason of `run.stopped` between two steps, if the contest was stopped meanwhile */
export async function startContest<Run extends StartingRun>(
  parts: Parts,
  run: Run,
  shared: SharedBy<Run>,
): Promise<void> {
  const { plan, end, directory } = run;
  const { isOpenedByCommand = false } = plan;
  const { root, meter } = shared;
  const isOffline = plan.isReadOnly === true || isRestored(directory);

  // The folder, and the settings that apply to it.
  parts.startupFiles = await StartupFiles.in(directory);
  parts.lock = await lockSoon(directory, LOCK_WAIT_MS);
  parts.finishWrites = allowWrites(directory);
  await markForGuests(directory, plan.isForGuests === true);
  if (plan.startsInRoom === true) await saveRoomChoice(directory, true);
  // The organizer's earlier choice of the room holds, unless this very command opens the contest. It is worth a
  // warning, except in a new contest.
  const onKeptInRoom = plan.startsInRoom === true ? undefined : plan.onWarning;
  const settings = isOpenedByCommand ? plan.settings : await withinChosenReach(plan.settings, onKeptInRoom);

  // The key, the log file, the sandbox and the store.
  const secretKey = await keyOf(root);
  const signer = fastSigner(secretKey);
  parts.log = openLog(directory, settings.logLevel, { node: signer.id.slice(-6) });
  const { logger } = parts.log;
  logger.info({ version: version(), runtime: process.version, id: signer.id, cpuMs: cpuMs() }, "the node is starting");
  const openingSandbox = openSandbox(settings, shared.sandboxes.share, plan.mayJudgeAlone, plan.isBrief);
  openingSandbox.catch(handledElsewhere); // The first evaluation that needs the sandbox reports the error.
  parts.sandbox = openingSandbox;
  const sandbox = async (): Promise<Sandbox> => await openingSandbox;
  const store = await openCheckedStore(root, directory, { isReadOnly: isOffline });
  parts.store = store;
  // A contest of an earlier protocol never runs. It still answers its guests and tools, unless it is offline anyway.
  const isEarlier = await holdsEarlierContest(directory, store);
  const isReadOnly = isOffline || isEarlier;
  const prepared = await plan.prepare({ settings, root, signer, secretKey, sandbox, store });
  run.stopped.throwIfAborted();
  if (!parts.isKept) await guardIfDeleted(root, prepared.contest, store);

  // The node. A contest for one room keeps its ports to the local network.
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
    otherRounds: shared.roundsBeside?.(directory),
    reach: () => portReachOf(settings, parts.guests?.choice, isForRoom),
  });
  parts.node = node;
  run.stopped.throwIfAborted();
  if (!isReadOnly && prepared.organized !== undefined) await revokeEndedLinks(directory, node.organizing.desk);
  parts.stopErasing = await applyErasures(node, root);
  if (!isReadOnly) parts.stopSupervising = superviseOpenItems(node);
  const clubPractice = (parts.practice = shared.practice && new RoundPractice(shared.practice, node, signer));
  if (!isReadOnly) await clubPractice?.start();

  // The local socket, over which commands reach the node.
  const { follow, forget } = keepNotices(node);
  // A node that had never heard from its contest can still learn such a manifest.
  follow(({ type }) => {
    if (type === "contest-known" && !isReadOnly && isEarlierNode(node))
      end(new ApiError("DIKAST_READ_ONLY", EARLIER_INVITE));
  });
  let page: string | null = null;
  const teamLogin = (parts.teamLogin = await openTeamLogin(node, directory));
  const onStop = (): void => shared.onStop(run);
  const { activity } = run;
  const options = { node, dataDirectory: directory, version: version(), activity, sandbox, meter, clubPractice };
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

  // What the next start needs in order to resume the contest.
  if (!isReadOnly)
    await writeIn(directory, async () => {
      await keepSpareKey(root);
      await keepMembership(parts, node, settings, prepared, follow);
      await switchGuestsOffIfAsked(settings);
      if (isOpenedByCommand) await forgetRoomChoice(directory);
      await markLeft(directory, false);
    });
  parts.summary = new SummaryKeeper(node, service);

  // The servers for guests, for helpers such as the jury, and for tools.
  const guestSettings = isOffline ? { ...settings, guests: "off" as const, guestsUrl: "" } : settings;
  if (settings.web !== "off" || guestSettings.guests !== "off" || guestSettings.guestsUrl !== "") {
    const { openGuests } = await import("./guests.ts");
    const token = prepared.organized?.token ?? prepared.token;
    parts.guests = await openGuests(options, service, guestSettings, token, await shared.guestServers(), {
      isOffline,
      isOptionShared: !isOpenedByCommand && opensToOthers(plan.settings),
      onWarning: (text) => {
        ignoredSettings.push(text);
        plan.onWarning?.(text);
      },
    });
    if (parts.guests.warning !== null) plan.onWarning?.(parts.guests.warning);
  }
  if (!isReadOnly) parts.carrier = await startCarrying(options, settings, plan.onWarning);
  if (settings.web !== "off" || settings.juryPort > 0 || settings.juryUrl !== "") {
    const { openHelpers } = await import("./helpers.ts");
    const warn = plan.onWarning ?? ((text: string): void => logger.warn(text));
    parts.helpers = await openHelpers(options, parts.guests ?? service, settings, warn);
  }

  // The owner's page, the optional integrations, and mail.
  parts.backend =
    settings.web === "off" || parts.helpers === undefined ? service : await pageOf(parts.helpers, directory, sandbox);
  const isOfCommand = (): boolean => shared.isOfCommand(run);
  const tools = { node, service, root, logger, isOfCommand };
  if (!isOffline && settings.api !== "off")
    parts.tools = await openTools({ ...tools, at: settings.api }, shared.toolsListeners);
  if (!isReadOnly) await startIntegrations(parts, tools, settings);
  else if (isEarlier) plan.onWarning?.(EARLIER_CONTEST);
  else if (isRestored(directory)) plan.onWarning?.(RESTORED);
  if (!isReadOnly && settings.smtpFile)
    await (await import("./mail-file.ts")).applyMailFile(node, plan.onWarning ?? ((text) => logger.warn(text)));

  // A setting with which the start has failed, such as a taken port, must not make the next start fail too.
  if (!isReadOnly) await writeIn(directory, async () => await saveSettings(settings));
  // Only organizers get a warning. Participants see it among the checks after joining.
  if (!isReadOnly) await reportIsolation(settings, logger, prepared.organized && plan.onWarning);
  warnOfDamage(node, follow, plan.onDamage ?? plan.onWarning ?? ((text) => logger.warn(text)));
  run.stopped.throwIfAborted();

  // The contest is ready once its summary is saved and its page is served.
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

/** Logs whether the operating system isolates the sandbox, and warns if it does not. */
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

/** Starts what the settings ask for: invites for machines, traces, discovery and keeping awake. */
async function startIntegrations(parts: Parts, options: Omit<ToolsOptions, "at">, settings: Settings): Promise<void> {
  const { node, service, logger } = options;
  if (settings.judgeSecretFile || settings.standbySecretFile) {
    const { offerInvites } = await import("./enrollment.ts");
    await offerInvites(node, service, logger);
  }
  // OpenTelemetry's standard variables, such as OTEL_EXPORTER_OTLP_ENDPOINT.
  if (Object.keys(process.env).some((name) => name.startsWith("OTEL_EXPORTER_OTLP_"))) {
    const { startTraces } = await import("./tools.ts");
    parts.stopTraces = startTraces(node, service, logger);
  }
  parts.responder = await startMdnsResponder(node, settings, logger);
  if (settings.keepAwake === "on") parts.allowSleep = keepAwake(node, logger, () => parts.guests?.port !== undefined);
}

/** The HTTP API is loaded only if it is enabled. */
async function openTools(options: ToolsOptions, listeners?: ToolsListeners): Promise<ServedTools> {
  const { startTools } = await import("./tools.ts");
  return await startTools(options, listeners);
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
