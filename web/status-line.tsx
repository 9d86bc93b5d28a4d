/** The one banner under the header. */
import type { VNode } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { type Alerts, statusLineOf } from "../protocol/model/status-line.ts";
import { connection } from "./events.ts";
import { toast } from "./parts/announce.tsx";
import { lazy } from "./parts/lazy.tsx";
import { ended, hasDamage, hello, isDisqualified, isRestarting, life, nodeInfo, status } from "./state/contest.ts";
import { isHanging } from "./state/outbox.ts";
import { needsReminder } from "./state/unsubmitted.ts";
import { waitingFor } from "./state/waiting.ts";
import { t } from "./texts/index.ts";

const QUIET = { isQuiet: true };
const Reminder = lazy(async () => (await import("./contestant-parts.ts")).Reminder, QUIET);
const DisqualifiedBanner = lazy(async () => (await import("./contestant-parts.ts")).DisqualifiedBanner, QUIET);
const DamageBanner = lazy(async () => (await import("./damage-banner.tsx")).DamageBanner, QUIET);
const ClockDispute = lazy(async () => (await import("./organizer/clock-dispute.tsx")).ClockDispute, QUIET);
const HandedOver = lazy(async () => (await import("./organizer/handed-over.tsx")).HandedOver, QUIET);

/** `alerts` has those that differ between a guest's page and a node's own. */
export function StatusLine({ alerts }: { readonly alerts: Alerts<VNode> }) {
  const words = t().frame;
  const { paused, role, clockWarning, isConnectionSlow } = status.value ?? {};
  const { state, organizes, isReadOnly } = hello.value ?? {};
  return statusLineOf<VNode>(status.value, {
    disqualified: isDisqualified.value && <DisqualifiedBanner />,
    damaged: hasDamage.value && <DamageBanner />,
    "handed-over": state === "contest" && !organizes && role === "sage" && <HandedOver />,
    "read-only": isReadOnly && <div class="banner tone-slow">{words.readOnly}</div>,
    machine: state === "contest" && organizes && clockWarning !== undefined && <ClockDispute />,
    loading: waitingFor.value && <div class="banner tone-slow">{words.waitingFor[waitingFor.value]}</div>,
    paused: paused && (
      <div class="banner tone-pending">
        <strong>{t().clock.pausedMore}</strong> {life.value?.pausedFor}
      </div>
    ),
    unsubmitted: needsReminder.value && <Reminder />,
    slow: isConnectionSlow && (
      <div class="banner tone-slow">
        <strong>{words.slowLine}</strong> <span>{words.slowLineMore}</span>
      </div>
    ),
    ...alerts,
  }).alert;
}

export function NodeStatusLine() {
  const words = t().frame;
  const isLost = connection.value === "lost" || isRestarting.value || ended.value !== null || isHanging.value;
  const wasLost = useRef(false);
  useEffect(() => {
    if (wasLost.current && !isLost) toast(words.back, { tone: "good" });
    wasLost.current = isLost;
  }, [isLost]);
  // The organizer's dashboard lists it among its warnings.
  const versionWarning = hello.value?.organizes === true ? undefined : nodeInfo.value?.versionWarning;
  const alerts = {
    ...(versionWarning !== undefined && {
      machine: (
        <div class="banner tone-slow" lang="en">
          {versionWarning}
        </div>
      ),
    }),
    ended: ended.value !== null && (
      <div class="banner tone-bad">
        <strong>
          {words.ended} {ended.value}
        </strong>{" "}
        <span>
          {words.endedMore} <code>dikast web</code>
        </span>
      </div>
    ),
    offline: isLost && hello.value?.state !== "helper" && (
      <div class="banner tone-slow">
        <strong>{words.lost}</strong> <span>{words.lostMore}</span>
      </div>
    ),
  };
  return <StatusLine alerts={alerts} />;
}
