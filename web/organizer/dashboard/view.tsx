/** `/dashboard`: the organizer's main view. */
import type { ComponentType } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { lazy } from "../../parts/lazy.tsx";
import { route } from "../../router.ts";
import { classroom, classroomReply, isClass } from "../../state/classroom.ts";
import { classTexts } from "../../texts/en/organizer/classroom.ts";
import { dashboardTexts } from "../../texts/en/organizer/dashboard.ts";
import { t } from "../../texts/index.ts";
import { ClockControls } from "./clock-controls.tsx";
import { OverviewTab } from "./overview.tsx";
import { deadLetters, devicesReply, unanswered, useMachines, waitingBalloons, waitingPrints } from "./state.ts";
import { rosterTexts } from "../../texts/en/organizer/roster.ts";
import { contestNow } from "../../state/contest.ts";
import { teachingTexts } from "../../texts/en/organizer/teaching.ts";
import { peopleTexts } from "../../texts/en/organizer/people.ts";
import { urlAt } from "../../base.ts";
import { classPath } from "../classes/state.ts";

const TABS = {
  class: lazy(async () => (await import("../class/grid.tsx")).ClassGrid),
  now: OverviewTab,
  questions: lazy(async () => (await import("./questions.tsx")).ClarificationsTab),
  balloons: lazy(async () => (await import("./balloons.tsx")).BalloonsTab),
  printing: lazy(async () => (await import("./printing.tsx")).PrintingTab),
  teams: lazy(async () => (await import("./teams.tsx")).TeamsTab),
  roster: lazy(async () => (await import("../roster/view.tsx")).RosterTab),
  judging: lazy(async () => (await import("./judging.tsx")).JudgingTab),
  statistics: lazy(async () => (await import("./statistics.tsx")).StatisticsTab),
  orders: lazy(async () => (await import("./audit-log.tsx")).AuditLogTab),
  helpers: lazy(async () => (await import("./helpers.tsx")).HelpersTab),
  devices: lazy(async () => (await import("./devices.tsx")).DevicesTab),
  more: MoreTab,
} satisfies Record<string, ComponentType>;

type Tab = keyof typeof TABS;

const CONTEST_TABS = (Object.keys(TABS) as Tab[]).filter((each) => !["class", "devices", "more"].includes(each));
const CLASS_TABS: readonly Tab[] = ["class", "questions", "roster", "judging", "more"];
const MORE_TABS: readonly Tab[] = ["now", "printing", "teams", "statistics", "orders", "helpers"];

function nameOf(tab: Tab): string {
  const words = classTexts();
  if (tab === "class") return words.pupils;
  if (tab === "more") return words.more;
  if (tab === "roster") return isClass.value ? peopleTexts().people : rosterTexts().title;
  if (tab === "teams" && isClass.value) return teachingTexts().machines;
  return tab === "judging" && isClass.value ? words.problems : dashboardTexts().tabs[tab];
}

/** What a class rarely needs. */
function MoreTab() {
  return (
    <nav class="class-more" aria-label={classTexts().more}>
      {(["board", "rejudging", "network"] as const).map((each) => (
        <a key={each} class="button" href={`/${each}`}>
          {t().frame[each]}
        </a>
      ))}
      {MORE_TABS.map((each) => (
        <a key={each} class="button" href={`/dashboard/${each}`}>
          {nameOf(each)}
        </a>
      ))}
    </nav>
  );
}

/** A page that is still being refused is noted again every minute. */
const REFUSAL_RECENT_MS = 3 * 60_000;

function countOf(tab: Tab): number {
  if (tab === "questions") return unanswered.value.length;
  if (tab === "devices")
    return (
      devicesReply.value?.teams.filter(({ refusals }) =>
        refusals.some(({ isAllowed, at }) => !isAllowed && contestNow() - at < REFUSAL_RECENT_MS),
      ).length ?? 0
    );
  if (tab === "balloons") return waitingBalloons.value.length;
  if (tab === "printing" || tab === "more") return waitingPrints.value.length;
  return tab === "judging" ? deadLetters.value.length : 0;
}

/** A class has one list of people, which is on the home page. */
function linkTo(tab: Tab, first: Tab) {
  const ofClass = classroom.value?.class;
  if (tab === "roster" && ofClass !== undefined)
    return { href: urlAt(undefined, `${classPath(ofClass)}/people`), "data-leaves": true };
  return { href: tab === first ? "/dashboard" : `/dashboard/${tab}` };
}

export function DashboardView() {
  useMachines();
  const words = dashboardTexts();
  const usual = isClass.value ? CLASS_TABS : CONTEST_TABS;
  const { areLimited = false, teams = [] } = devicesReply.value ?? {};
  const shown =
    areLimited || teams.length > 0
      ? usual.flatMap((each): Tab[] => (each === "roster" ? [each, "devices"] : [each]))
      : usual;
  const first = isClass.value ? "class" : "now";
  const asked = route.value[1] ?? first;
  const tab = Object.hasOwn(TABS, asked) ? (asked as Tab) : first;
  const current = shown.includes(tab) ? tab : "more";
  const View = TABS[tab];
  const tabs = useRef<HTMLElement>(null);
  const waiting = shown.reduce((sum, each) => sum + countOf(each), 0);
  // On a phone the tabs scroll, and their counters shift them.
  useEffect(() => {
    const here = tabs.current?.querySelector<HTMLElement>("[aria-current]");
    if (here != null) here.parentElement?.scrollTo({ left: here.offsetLeft - here.offsetWidth });
  }, [tab, waiting]);
  if (classroom.value === null && classroomReply.fault === null) return <div class="empty" aria-busy="true" />;
  return (
    <div class="sheet dashboard">
      <div class="sheet-head">
        <h1>{isClass.value ? t().frame.class : words.title}</h1>
        <ClockControls />
      </div>
      <nav class="tabs dashboard-tabs" aria-label={words.title} ref={tabs}>
        {shown.map((each) => (
          <a key={each} class="tab" {...linkTo(each, first)} aria-current={each === current ? "page" : undefined}>
            {nameOf(each)}
            {countOf(each) > 0 && <span class="count">{countOf(each)}</span>}
          </a>
        ))}
      </nav>
      <View key={tab} />
    </div>
  );
}
