/**
 * The dashboard's first tab: pending requests and warnings, and below them the state of the contest or of the class.
 * `life` has the contest's timeline, and is null before the start.
 */
import type { ComponentChildren } from "preact";
import { connectionTexts } from "../../texts/en/connections.ts";
import { lazy, Placeholder } from "../../parts/lazy.tsx";
import { milliseconds } from "../../parts/quantity.ts";
import { duration } from "../../parts/time.tsx";
import type { Tone } from "../../parts/verdict.tsx";
import { life, status } from "../../state/contest.ts";
import { dashboardTexts } from "../../texts/en/organizer/dashboard.ts";
import { t } from "../../texts/index.ts";
import { OpenItems } from "../end/open-items.tsx";
import { AddressWarning, useGuests } from "../setup/guest-address.tsx";
import type { Warning } from "./warnings.ts";
import { LatestSubmissions, Progress } from "./activity.tsx";
import { OpenQuestions } from "./question-card.tsx";
import { guestCounts, nodes, warnings, openQuestions, waitingBalloons, waitingPrints } from "./state.ts";
import { Exposures } from "./exposures.tsx";
import { juryPath } from "../jury/paths.ts";
import { LastSage } from "./last-sage.tsx";
import { StandbyNotice } from "./standby-notice.tsx";
import { Standbys } from "./standbys.tsx";
import { attendance } from "./start.tsx";
import { TeamTimes } from "./team-times.tsx";
import { juryTexts } from "../../texts/en/organizer/jury.ts";
import { BackupState } from "../../parts/backup-state.tsx";
import { usePolled } from "../../parts/polled.ts";
import { resource } from "../../resource.ts";
import { confirmations } from "../end/confirmations.tsx";
import { confirmationTexts } from "../../texts/en/organizer/confirmations.ts";
import { NextRound } from "../setup/next-round.tsx";
import { FailedCommands } from "./failed-commands.tsx";
import { isClass } from "../../state/classroom.ts";

const backupReply = resource("kept-backup", {});

const ClassGrid = lazy(async () => (await import("../class/grid.tsx")).ClassGrid);

export function Overview() {
  useGuests();
  return (
    <div class="dashboard-stack">
      {status.value?.final === true && <NextRound />}
      <StandbyNotice />
      <AddressWarning />
      <AfterEnd />
      <OpenItems onDashboard />
      <FailedCommands />
      <Exposures />
      <Warnings />
      <Waiting />
      {openQuestions.value.length > 0 && (
        <>
          <h2>{dashboardTexts().questions.waiting}</h2>
          <OpenQuestions />
        </>
      )}
      {isClass.value ? <ClassGrid /> : <Activity />}
    </div>
  );
}

function Activity() {
  const isBeforeStart = life.value === null;
  return (
    <div class="dashboard-columns">
      <section>
        {isBeforeStart ? <Registered /> : <LatestSubmissions />}
        {isBeforeStart ? <LastSage /> : <TeamTimes />}
      </section>
      <aside>
        <Facts />
        <Standbys />
        {!isBeforeStart && <Progress />}
      </aside>
    </div>
  );
}

function Warnings() {
  const backup = usePolled(backupReply)?.kept;
  if (warnings.value.length === 0 && backup?.fault == null) return null;
  return (
    <ul class="dashboard-warnings">
      {backup?.fault != null && (
        <li>
          <BackupState kept={backup} />
        </li>
      )}
      {warnings.value.map((warning, index) => (
        <li key={index} class={`message tone-${toneOf(warning)}`}>
          {warningText(warning)}
        </li>
      ))}
    </ul>
  );
}

function AfterEnd() {
  const words = dashboardTexts().now;
  if (status.value?.phase !== "ended" || isClass.value) return null;
  return (
    <div class="card padded dashboard-bar dashboard-idle">
      <strong>{words.over}</strong>
      <a class="button primary" href="/results">
        {status.value.final ? words.toResults : words.toFinalize}
      </a>
    </div>
  );
}

/** Links to each kind of pending request. */
function Waiting() {
  const words = dashboardTexts().now;
  // After the end, the page of the results lists them.
  const corrected = status.value?.phase === "ended" ? 0 : (confirmations.value?.corrected ?? 0);
  const waiting = [
    { count: waitingBalloons.value, text: words.balloons, href: "/dashboard/balloons" },
    { count: waitingPrints.value.length, text: words.prints, href: "/dashboard/printing" },
    { count: corrected, text: confirmationTexts().toReview, href: juryPath() },
  ].filter(({ count }) => count > 0);
  if (waiting.length === 0) return null;
  return (
    <ul class="dashboard-waiting">
      {waiting.map(({ count, text, href }) => (
        <li key={text(count)}>
          <a class="card" href={href}>
            <strong>{count}</strong>
            <span>{text(count)}</span>
          </a>
        </li>
      ))}
    </ul>
  );
}

/** Before the start: how many have registered, and how many of their nodes have all problems. */
function Registered() {
  const words = dashboardTexts().opening;
  if (nodes.value === null) return <Placeholder />;
  const activeNodes = nodes.value.filter(({ removed }) => removed === null);
  // `problems` is the share of the problems that a node has downloaded.
  const ready = activeNodes.filter(({ connected, problems }) => connected && problems === 1).length;
  return (
    <div class="card padded dashboard-form">
      <p class="dashboard-large">{words.registered(activeNodes.length + guestCounts.value.count)}</p>
      <p>{activeNodes.length === 0 ? attendance().judging : words.ready(ready, activeNodes.length)}</p>
    </div>
  );
}

function onlineOf(online: number, all: number): string {
  return nodes.value === null ? t().frame.loading : `${online} / ${all}`;
}

/** The counts of submissions, and of the nodes and guests that are online. `registered` counts only nodes. */
function Facts() {
  const words = dashboardTexts().now;
  const state = status.value;
  if (state === null || life.value === null) return null;
  const connected = nodes.value?.filter((node) => node.connected).length ?? 0;
  const facts: readonly (readonly [string, ComponentChildren])[] = [
    [words.judged, state.judged],
    [words.pending, state.pending],
    ...(state.registered === 0 ? [] : [[words.teamsThere, onlineOf(connected, state.registered)] as const]),
    ...(state.guests === undefined
      ? []
      : [[juryTexts().guests, onlineOf(guestCounts.value.online, state.guests)] as const]),
  ];
  return (
    <dl class="card padded dashboard-facts">
      {facts.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

/** The tone is the message's colour: `bad` for an error, `slow` for a warning and `quiet` for a remark. */
function toneOf({ type }: Warning): Tone {
  if (type === "leaderless" || type === "disk" || type === "full-disks" || type === "minority") return "bad";
  return type === "away" || type === "other-judge" || type === "unreached" ? "quiet" : "slow";
}

const NAMES_MAX = 6;

function shortList(names: readonly string[]): string {
  const rest = names.length - NAMES_MAX;
  return names.slice(0, NAMES_MAX).join(", ") + (rest > 0 ? ` +${rest}` : "");
}

function warningText(warning: Warning): string {
  const words = dashboardTexts().warnings;
  switch (warning.type) {
    case "leaderless":
      return words.leaderless;
    case "disk":
    case "battery":
    case "load":
    case "setting":
      return warning.text;
    case "minority":
      return words.minority(warning.cluster + 1, warning.there, warning.members);
    case "silent-leader":
      return warning.cluster === null
        ? words.silentLeader(warning.name)
        : words.silentHead(warning.name, warning.cluster + 1);
    case "slow":
      return words.slow(duration(warning.waitsMs));
    case "clock":
      return words.clock(warning.name, milliseconds(Math.abs(warning.offMs)), warning.offMs > 0);
    case "own-clock":
      return dashboardTexts().clockDispute[warning.warning.cause](
        duration(Math.abs(warning.warning.aheadMs)),
        warning.warning.aheadMs > 0,
      );
    case "full-disks":
      return words.fullDisks(shortList(warning.names));
    case "upgrade":
      return words.upgrade(warning.upgraded, warning.all, warning.needsAll);
    case "other-judge":
      return words.otherJudge(shortList(warning.names));
    case "dependents":
      return connectionTexts().dependents(warning.count);
    case "unreached":
      return words.unreached(shortList(warning.names));
    case "liar":
      return warning.isExcluded ? words.excluded(warning.name) : words.quarantined(warning.name);
    case "away":
      return words.away(warning.names.length, shortList(warning.names));
  }
}
