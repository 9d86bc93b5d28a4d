/** `dikast status`: the state of the contest and of this node. */
import type { Command } from "commander";
import { formatDuration, formatMs } from "../../protocol/model/format.ts";
import type { Status } from "../../sessions/index.ts";
import type { ApiClient } from "../../src/api/client/index.ts";
import type { InChargeReply, NodeInfo } from "../../src/api/operations/index.ts";
import { upgradedFrom } from "../../protocol/model/judge-profile.ts";
import type { Connectivity } from "../../src/node/network/index.ts";
import { withApi } from "../support/api.ts";
import { SLOW_LINE_TEXT } from "../support/slow-line.ts";
import { clockWarningText } from "../support/clock-warning.ts";
import { type Concealment, concealmentAt } from "../support/hidden-board.ts";
import { dependentsWarning } from "../support/network.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { counted, print, printable, printJson, shortId, styled, table, widthOf } from "../support/output.ts";
import { shortAddress } from "../../protocol/model/short-address.ts";
import { inChargeText, keepsBackup, survivalText } from "../support/survival.ts";
import { MANDATE_TEXTS } from "../support/mandate.ts";
import { keptBackupIn, keptBackupText, rootOf } from "../../src/node/config/index.ts";
import { forumText } from "../support/forum-text.ts";
import { lastSageWarning } from "../support/last-sage.ts";
import { doubtLines, NO_DOUBTS } from "../support/doubts.ts";
import { resourceRows } from "../support/resources.ts";
import { queuedCommandLines } from "../support/queued-commands.ts";
import { formatTime } from "../../system/platform/index.ts";
import { hinted } from "../support/command-scope.ts";

export function registerStatus(program: Command): void {
  withSharedOptions(program.command("status"))
    .description("show the state of the contest and of your node")
    .addHelpText("after", "\nExample:\n  dikast status --json | jq .status.phase\n")
    .action(async (options: SharedOptions) => {
      await withApi(options, async (api) => {
        const info = await api.request({ type: "node" });
        const { status } = await api.request({ type: "status" });
        const { network } = await api.request({ type: "connections" });
        // Only an organizer's machine of this release answers.
        const standbys = status.final ? undefined : await api.call("standbys", {}).catch(() => undefined);
        const guard = await api.call("doubts", {}).catch(() => NO_DOUBTS);
        const inCharge = await api.call("in-charge", {}).catch(() => undefined);
        const resources = await api.call("resources", {}).catch(() => undefined);
        const successors = await api.call("successors", {}).catch(() => undefined);
        const forum = await api.call("forum", {}).catch(() => undefined);
        if (options.json === true)
          return printJson({
            type: "status",
            status,
            node: info,
            network,
            risk: standbys?.risk,
            precautions: standbys?.precautions,
            inCharge: inCharge?.machines,
            successors: successors?.isLastSage === true ? successors.nodes : undefined,
            forum: forum?.url ? forum : undefined,
            doubts: guard.doubts,
            resources: resources && { use: resources.use, limits: resources.limits },
          });
        // There is no answer before the start.
        const reply = await api.call("life", {}).catch(() => undefined);
        const pausedFor = reply?.type === "life" ? reply.life.pausedFor : "";
        const concealment = await concealmentAt(api, status.frozen);
        print(statusText(info, status, await peopleOf(api, status, pausedFor), network, concealment, inCharge));
        if (resources !== undefined) print(`\n${table(resourceRows(resources.use, resources.limits))}`);
        if (reply !== undefined) for (const line of queuedCommandLines(reply.life)) print(line);
        if (forum?.url) print(`\n${forumText(forum)}`);
        const lastSage = lastSageWarning(successors);
        if (lastSage !== null) print(`\n${hinted(lastSage)}`);
        if (standbys !== undefined) print(`\n${hinted(survivalText(standbys, keepsBackup(info.dataDirectory)))}`);
        for (const line of doubtLines({ ...guard, doubts: guard.doubts.filter(({ type }) => type !== "members") }))
          print(line);
      });
    });
}

interface People {
  /** Names of the participants that this node knows. */
  readonly names: readonly string[];
  readonly byId: ReadonlyMap<Status["node"], string>;
  /** The number of other nodes that a team has signed in on. The team is counted instead. */
  readonly teamNodes: number;
  readonly pausedFor: string;
}

/** A sage knows every participant as it registers. Other nodes know them from the start of the contest. */
async function peopleOf(api: ApiClient, { role }: Status, pausedFor: string): Promise<People> {
  const { peers } = await api.request({ type: "peers" });
  const byId = new Map(peers.map(({ peer, displayName, machineName }) => [peer, machineName ?? displayName]));
  const teamNodes = peers.filter(({ team }) => team !== undefined).length;
  if (role === "sage") {
    const reply = await api.request({ type: "registrations" });
    if (reply.type === "registrations") {
      const registered = reply.registrations.filter(({ removed, team }) => !removed && team === undefined);
      return { names: registered.map(({ displayName }) => displayName), byId, teamNodes, pausedFor };
    }
  }
  const members = peers.filter((peer) => peer.role === "participant" || peer.role === "juror");
  return { names: members.map(({ displayName }) => displayName), byId, teamNodes, pausedFor };
}

const NAMES_CHARACTERS_MAX = 55;

function registeredText(status: Status, { names, teamNodes }: People, { teamSeat }: NodeInfo): string {
  const { registered: nodes, guests = 0, role, phase } = status;
  // This node is not among its own peers.
  const all = role === "sage" || names.length === 0 || phase === "joining" ? names : [...names, "you"];
  // Before the start, only a sage knows of guests.
  const registered = Math.max(nodes + guests - teamNodes - (teamSeat === "holder" ? 1 : 0), all.length);
  // Until the start, a contestant knows only how many had registered before it.
  if (all.length === 0)
    return role !== "sage" && phase === "waiting" && registered > 0 ? `at least ${registered}` : `${registered}`;
  const shown: string[] = [];
  for (const name of all.map(printable).sort()) {
    if (widthOf([...shown, name].join(", ")) > NAMES_CHARACTERS_MAX) break;
    shown.push(name);
  }
  const more = registered - shown.length;
  const hint = shown.length < all.length ? hinted(" (dikast peers)") : "";
  return `${registered}: ${shown.join(", ")}${more === 0 ? "" : ` and ${more} more${hint}`}`;
}

function phaseText(status: Status, { pausedFor }: People, concealment: Concealment): string {
  const { phase, paused, frozen, final, session } = status;
  if (paused)
    return styled("yellow", `paused${pausedFor === "" ? "" : `: ${printable(pausedFor)}`}; the clock is stopped`);
  const notes = [
    session === null ? "" : `session ${session}`,
    status.window?.mayStart === true ? hinted("`dikast begin` starts your time") : "",
    frozen ? `scoreboard ${concealment}` : "",
    final ? "results final" : "",
  ];
  return [phase, ...notes.filter((note) => note !== "")].join(", ");
}

function endText({ phase, endsAt, durationMs, paused, clock }: Status): string {
  if (paused) return "postponed by the length of the pause";
  if (endsAt === null) return durationMs === null ? "not set" : `${formatDuration(durationMs)} after the start`;
  return phase === "running"
    ? `${formatTime(endsAt)} (${formatDuration(endsAt - Date.now() - clock.offsetMs)} left)`
    : formatTime(endsAt);
}

function startText({ startsAt, phase, clock }: Status): string {
  if (startsAt === null) return "when the organizer starts it";
  return phase === "waiting" || phase === "joining"
    ? `${formatTime(startsAt)} (in ${formatDuration(startsAt - Date.now() - clock.offsetMs)})`
    : formatTime(startsAt);
}

function statusText(
  info: NodeInfo,
  status: Status,
  people: People,
  network: Connectivity | null,
  concealment: Concealment,
  inCharge: InChargeReply | undefined,
): string {
  const { cluster, central } = status;
  const rows: string[][] = [
    ["contest", printable(status.name ?? "not known yet")],
    ["phase", phaseText(status, people, concealment)],
    ["start", startText(status)],
    ["end", endText(status)],
    ["registered", registeredText(status, people, info)],
    ["node", `${status.node} (${status.role}, process ${info.pid})`],
    [
      "cluster",
      cluster === null
        ? "none"
        : `${cluster.index} of ${status.clusters}, led by ${leader(cluster.leader, status, people)}${cluster.leader !== null && cluster.isElecting ? ", which is not responding; a new leader is being elected" : ""}`,
    ],
    ["central leader", leader(central?.leader ?? null, status, people)],
    ...(status.role === "sage" ? [["log", counted(status.blocks, "block")]] : []),
    [
      "submissions",
      `${status.judged} judged, ${status.pending} pending${status.disputed === 0 ? "" : `, ${counted(status.disputed, "verdict")} disputed`}; own: ${status.outbox} unsettled, ${status.undelivered} undelivered`,
    ],
    [
      "this node",
      `${counted(status.evaluating, "evaluation")} running, ${status.queued} waiting; ${counted(info.problemsOpen, "problem")} open`,
    ],
  ];
  rows.push(["region", info.region === undefined ? "not set (--region)" : printable(info.region)]);
  const { givenMs = 0, usedMs = 0 } = info.work ?? {};
  rows.push(["judging", `${formatMs(givenMs)} given to others, ${formatMs(usedMs)} used for your submissions`]);
  if (inCharge !== undefined) rows.push(["in charge", inChargeText(inCharge)]);
  rows.push(["judge profile", profileText(info, status)], ["clock", clockText(status)]);
  if (info.teamSeat !== undefined) rows.push(["team", hinted(MANDATE_TEXTS[info.teamSeat])]);
  if (status.secrecy !== undefined) rows.push(["secrecy", secrecyText(status.secrecy)]);
  const direct = info.addresses.filter((each) => shortAddress(each) !== each);
  if (direct.length > 0) rows.push(["address", direct.map(shortAddress).join(", ")]);
  if (network != null) rows.push(["network", networkText(network)]);
  if (status.isConnectionSlow) rows.push(["connection", styled("yellow", SLOW_LINE_TEXT)]);
  if (status.waits !== undefined) rows.push(["waiting", styled("yellow", status.waits)]);
  for (const line of [...(info.damage?.findings ?? []), info.damage?.missing, info.damage?.advice])
    if (line != null) rows.push(["damage", styled("yellow", hinted(printable(line)))]);
  if (status.repair?.isIncomplete === false) rows.push(["repair", "asking the other machines for newer data"]);
  const kept = keptBackupIn(rootOf(info.dataDirectory));
  if (kept !== null)
    rows.push(["backup", styled(kept.fault === null ? "green" : "yellow", printable(keptBackupText(kept)))]);
  if (info.diskWarning !== null) rows.push(["disk", styled("yellow", printable(info.diskWarning))]);
  if (info.batteryWarning !== undefined) rows.push(["battery", styled("yellow", info.batteryWarning)]);
  if (info.invite !== null) rows.push(["invite", info.invite]);
  return table(rows);
}

/** The full profile, so that two machines can be compared. */
function profileText({ judge }: NodeInfo, { upgrade }: Status): string {
  const { sandbox, profile, contestProfile } = judge;
  if (upgrade !== undefined) return `${sandbox} ${profile}, ${styled("yellow", upgradeText(upgrade))}`;
  if (contestProfile === null || contestProfile === profile) return `${sandbox} ${profile}`;
  const release = upgradedFrom(contestProfile, { sandbox, hash: profile });
  const other =
    release === undefined
      ? `not the contest's (${contestProfile}): this node evaluates nothing; install the version the organizer uses`
      : `newer than the contest's (release ${release})`;
  return `${sandbox} ${profile}, ${styled("yellow", other)}`;
}

function upgradeText({ languages, isJudging, needs, machines }: NonNullable<Status["upgrade"]>): string {
  if (languages.length === 0) return "another version than the contest's, with the same results in its languages";
  const differs = `differs from the contest's for ${languages.join(", ")}`;
  const whose = needs === "all" ? "all judging machines" : "the organizer and most judging machines";
  if (!isJudging) return `${differs}; this node leaves those submissions to others unless ${whose} have its version`;
  const count =
    machines === undefined || machines.all === 0
      ? ""
      : `; ${machines.upgraded} of ${machines.all} judging machines have this version`;
  return `${differs}; this node judges with its own${count}`;
}

function networkText(network: Connectivity): string {
  const notes = [dependentsWarning(network), network.trouble].flatMap((note) =>
    note === null ? [] : [styled("yellow", hinted(printable(note)))],
  );
  return [`${network.directPeers} direct, ${network.relayedPeers} relayed`, ...notes].join("; ");
}

function clockText({ clock, clockWarning }: Status): string {
  if (clockWarning !== undefined) return styled("yellow", clockWarningText(clockWarning));
  const { offsetMs, uncertaintyMs } = clock;
  const how = offsetMs === 0 ? "right" : `corrected by ${offsetMs} ms`;
  return uncertaintyMs === null ? "not compared with others yet" : `${how}, ±${uncertaintyMs} ms`;
}

function leader(id: Status["node"] | null, status: Status, { byId }: People): string {
  if (id === null) return "none yet";
  // After a login, `status.node` is the team's id.
  const isOwn =
    (status.isCentralLeader && id === status.central?.leader) ||
    (status.isClusterLeader && id === status.cluster?.leader);
  if (isOwn || id === status.node) return "this node";
  const name = byId.get(id) ?? "";
  return name === "" ? shortId(id) : printable(name);
}

function secrecyText({ level, judge, pretests, keys }: NonNullable<Status["secrecy"]>): string {
  const roles = {
    trusted: "this machine is a trusted judge",
    requested: "this machine will be a trusted judge",
    no: "",
  };
  return [
    `evaluators: ${level}`,
    roles[judge],
    pretests.length === 0 ? "" : `pretests only so far: ${pretests.join(", ")}`,
    keys === "secret" || level === "all" ? "" : `the keys are ${keys}`,
  ]
    .filter((part) => part !== "")
    .join("; ");
}
