/** One contest's overview as text. */
import { currentTime } from "../../system/clock/index.ts";
import { decisionText } from "../../protocol/contest/index.ts";
import { formatDuration, formatMs } from "../../protocol/model/format.ts";
import { differenceTexts, hasMajority, majorityText } from "../../protocol/model/majority-counts.ts";
import type { Status } from "../../sessions/index.ts";
import type { Overview } from "../../src/api/client/index.ts";
import type { NodeInfo } from "../../src/api/operations/index.ts";
import { upgradedFrom } from "../../protocol/model/judge-profile.ts";
import type { Connectivity } from "../../src/node/network/index.ts";
import { SLOW_LINE_TEXT } from "./slow-line.ts";
import { clockWarningText } from "./clock-warning.ts";
import { concealmentOf } from "./hidden-board.ts";
import { dependentsWarning } from "./network.ts";
import { counted, oneLine, print, printable, shortId, styled, table, widthOf } from "./output.ts";
import { shortAddress } from "../../protocol/model/short-address.ts";
import { inChargeText, survivalText } from "./survival.ts";
import { MANDATE_TEXTS } from "./mandate.ts";
import { EARLIER_CONTEST, keptBackupIn, keptBackupText, rootOf } from "../../src/node/config/index.ts";
import { forumText } from "./forum-text.ts";
import { transferOffer } from "./last-sage.ts";
import { doubtLines } from "./doubts.ts";
import { resourceRows } from "./resources.ts";
import { queuedCommandLines } from "./queued-commands.ts";
import { formatTime } from "../../system/platform/index.ts";
import { type ContestLabel, hinted } from "./command-scope.ts";
import { dataDirSuffix } from "./other-contests.ts";

/** `dikast decide` has them all. */
const ITEMS_MAX = 3;

export function printOverview(overview: Overview, isVerbose: boolean): void {
  const { status, node, standbys, successors, forum, doubts, resources, life } = overview;
  const people = peopleOf(overview);
  print(
    table([
      ...stageRows(overview),
      ["registered", registeredText(status, people, node)],
      ...(isVerbose ? technicalRows(overview, people) : []),
      ...conditionRows(overview, isVerbose),
      ...majorityRows(overview, isVerbose),
      ...decisionRows(overview),
      ...workRows(overview),
    ]),
  );
  if (isVerbose && resources !== undefined) print(`\n${table(resourceRows(resources.use, resources.limits))}`);
  if (life?.type === "life") for (const line of queuedCommandLines(life.life)) print(line);
  if (forum?.url) print(`\n${forumText(forum)}`);
  if (standbys !== undefined) print(`\n${hinted(survivalText(standbys, node.dataDirectory))}`);
  const offer = successors === undefined ? null : transferOffer(successors);
  if (offer !== null) print(hinted(offer));
  if (doubts === undefined) return;
  for (const line of doubtLines({ ...doubts, doubts: doubts.doubts.filter(({ type }) => type !== "members") }))
    print(line);
}

export function stageRows(overview: Overview): string[][] {
  const { status, node } = overview;
  const rows = [
    ["contest", printable(status.name ?? "not known yet")],
    ["phase", phaseText(overview)],
  ];
  if (node.isEarlier === true) return [...rows, ["read-only", hinted(EARLIER_CONTEST)]];
  return [...rows, ["start", startText(status)], ["end", endText(status)]];
}

function majorityRows({ "result-notes": reply }: Overview, isVerbose: boolean): string[][] {
  const counts = reply?.majority;
  if (counts === undefined || !(isVerbose || hasMajority(counts))) return [];
  const differences = differenceTexts(counts).map((text) => ["", styled("yellow", oneLine(text))]);
  return [["verdicts", majorityText(counts)], ...differences];
}

function decisionRows({ life }: Overview): string[][] {
  const texts = life?.life.decisions?.map((decision) => oneLine(decisionText(decision, (problem) => problem))) ?? [];
  return texts.map((text, index) => [index === 0 ? "jury" : "", text]);
}

export function workRows({ status, node, next, "open-items": list }: Overview, label?: ContestLabel): string[][] {
  const items = list?.items.filter(({ kind }) => kind !== "running") ?? [];
  const lines = items.slice(0, ITEMS_MAX).map(({ text }) => oneLine(text));
  if (items.length > ITEMS_MAX) lines.push(`and ${items.length - ITEMS_MAX} more`);
  if (node.isEarlier === true && status.pending > 0)
    lines.push(`${counted(status.pending, "submission")} without a verdict`);
  if (status.outbox > 0)
    lines.push(`your submissions: ${status.outbox} without a verdict, ${status.undelivered} undelivered`);
  if (list !== undefined && lines.length === 0) lines.push("nothing");
  return [
    ...lines.map((line, index) => [index === 0 ? "open" : "", line]),
    ["next", hinted(`${next.purpose}: dikast ${next.command}`, label) + dataDirSuffix(node.dataDirectory)],
  ];
}

interface People {
  /** Names of the participants that this node knows. */
  readonly names: readonly string[];
  readonly byId: ReadonlyMap<Status["node"], string>;
  /** The number of other nodes that a team has signed in on. The team is counted instead. */
  readonly teamNodes: number;
}

/** A sage knows every participant as it registers. Other nodes know them from the start of the contest. */
function peopleOf(overview: Overview): People {
  const peers = overview.peers?.peers ?? [];
  const byId = new Map(peers.map(({ peer, displayName, machineName }) => [peer, machineName ?? displayName]));
  const teamNodes = peers.filter(({ team }) => team !== undefined).length;
  if (overview.registrations !== undefined) {
    const registered = overview.registrations.registrations.filter(
      ({ removed, team }) => !removed && team === undefined,
    );
    return { names: registered.map(({ displayName }) => displayName), byId, teamNodes };
  }
  const members = peers.filter((peer) => peer.role === "participant" || peer.role === "juror");
  return { names: members.map(({ displayName }) => displayName), byId, teamNodes };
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

function phaseText({ status, life, rules, node }: Overview): string {
  const { phase, paused, frozen, final } = status;
  if (node.isEarlier === true)
    return final ? "ended, results final" : styled("yellow", "unfinished, results not final");
  const pausedFor = life?.type === "life" ? life.life.pausedFor : "";
  if (paused)
    return styled("yellow", `paused${pausedFor === "" ? "" : `: ${printable(pausedFor)}`}; the clock is stopped`);
  const notes = [frozen ? `scoreboard ${concealmentOf(rules?.rules)}` : "", final ? "results final" : ""];
  return [phase, ...notes.filter((note) => note !== "")].join(", ");
}

function endText({ phase, endsAt, durationMs, paused, clock }: Status): string {
  if (paused) return "postponed by the length of the pause";
  if (endsAt === null) return durationMs === null ? "not set" : `${formatDuration(durationMs)} after the start`;
  return phase === "running"
    ? `${formatTime(endsAt)} (${formatDuration(endsAt - currentTime() - clock.offsetMs)} left)`
    : formatTime(endsAt);
}

function startText({ startsAt, phase, clock }: Status): string {
  if (startsAt === null) return "when the organizer starts it";
  return phase === "waiting" || phase === "joining"
    ? `${formatTime(startsAt)} (in ${formatDuration(startsAt - currentTime() - clock.offsetMs)})`
    : formatTime(startsAt);
}

function technicalRows({ node: info, status }: Overview, people: People): string[][] {
  const { cluster, central } = status;
  const rows: string[][] = [
    ["session", String(status.session ?? "none")],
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
  if (info.teamSeat !== undefined) rows.push(["team", hinted(MANDATE_TEXTS[info.teamSeat])]);
  if (status.secrecy !== undefined) rows.push(["secrecy", secrecyText(status.secrecy)]);
  const direct = info.addresses.filter((each) => shortAddress(each) !== each);
  if (direct.length > 0) rows.push(["address", direct.map(shortAddress).join(", ")]);
  if (info.invite !== null) rows.push(["invite", info.invite]);
  return rows;
}

/** Without `--verbose`, a row about the machine appears only if it needs attention. */
function conditionRows(
  { node: info, status, network, "in-charge": inCharge }: Overview,
  isVerbose: boolean,
): string[][] {
  const rows: string[][] = [];
  const add = (name: string, text: string, needsAttention: boolean): void => {
    if (isVerbose || needsAttention) rows.push([name, text]);
  };
  if (inCharge !== undefined) {
    const isAnyAway = inCharge.machines.some(({ isSelf, connected }) => !isSelf && !connected);
    add("in charge", inChargeText(inCharge), isAnyAway || inCharge.former !== null);
  }
  const { profile, contestProfile } = info.judge;
  add(
    "judge profile",
    profileText(info, status),
    status.upgrade !== undefined || (contestProfile ?? profile) !== profile,
  );
  add("clock", clockText(status), status.clockWarning !== undefined);
  if (network != null) add("network", networkText(network), (dependentsWarning(network) ?? network.trouble) !== null);
  if (status.isConnectionSlow) rows.push(["connection", styled("yellow", SLOW_LINE_TEXT)]);
  if (status.waits !== undefined && info.isEarlier !== true) rows.push(["waiting", styled("yellow", status.waits)]);
  for (const line of [...(info.damage?.findings ?? []), info.damage?.missing, info.damage?.advice])
    if (line != null) rows.push(["damage", styled("yellow", hinted(printable(line)))]);
  if (status.repair?.isIncomplete === false) rows.push(["repair", "asking the other machines for newer data"]);
  const kept = keptBackupIn(rootOf(info.dataDirectory));
  if (kept !== null)
    rows.push(["backup", styled(kept.fault === null ? "green" : "yellow", printable(keptBackupText(kept)))]);
  if (info.diskWarning !== null) rows.push(["disk", styled("yellow", printable(info.diskWarning))]);
  for (const warning of info.loadWarnings ?? []) rows.push(["warning", styled("yellow", printable(warning))]);
  if (info.batteryWarning !== undefined) rows.push(["battery", styled("yellow", info.batteryWarning)]);
  return rows;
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
