/**
 * The layout around every view: navigation, clock, settings and connection banners.
 *
 * The same page serves a node's owner, a guest, and with `import.meta.site` a static website. `hello` is the node's
 * first event, which says what kind of page this is.
 *
 * `route` has the segments of the view's path. In a *class*, the organizer is a teacher, and some tabs have other
 * names.
 */
import { computed } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { GUEST_CONTEST, urlAt } from "./base.ts";
import { statusLineOf } from "../protocol/model/status-line.ts";
import { manualPath } from "./manual-path.ts";
import { organizerTabs, PARENT_TABS } from "./organizer/navigation.ts";
import { Announcements } from "./parts/announce.tsx";
import { Icon, type IconName, Mark } from "./parts/icon.tsx";
import { lazy } from "./parts/lazy.tsx";
import { duration } from "./parts/time.tsx";
import { resource } from "./resource.ts";
import { route } from "./router.ts";
import { siteKind } from "./site/addresses.ts";
import { siteParts } from "./site/parts.ts";
import { unseen } from "./state/alerts.ts";
import { isClass } from "./state/classroom.ts";
import { clarifications, hello, home, isArchived, isDisqualified, isJudge, nodeInfo, status } from "./state/contest.ts";
import { guest } from "./state/guest.ts";
import { isHiddenBoard, rules } from "./state/rules.ts";
import { stored } from "./state/settings.ts";
import { clock } from "./state/time.ts";
import { t } from "./texts/index.ts";
import { Views } from "./views.tsx";
import { NodeStatusLine } from "./status-line.tsx";

const Settings = lazy(async () => (await import("./contestant-parts.ts")).Settings);

const Account = lazy(async () => (await import("./views/guest.tsx")).Account);
const Quit = lazy(async () => (await import("./quit.tsx")).Quit);
const HostBanner = lazy(async () => (await import("./views/guest.tsx")).HostBanner);
const WaitingCount = lazy(async () => (await import("./organizer/dashboard/waiting-count.tsx")).WaitingCount, {
  isQuiet: true,
});

const ClubBar = lazy(async () => (await import("./club/bar.tsx")).ClubBar, { isQuiet: true });

const seasonReply = resource("season", {});

/**
 * Whether to load the club's bar. A guest's page knows whether there is a club, but the contest can still be added to a
 * club after its end. A node's page has to ask.
 */
const mayHaveClub = computed(() => {
  if (hello.value?.state !== "contest" || hello.value.organizes === true || isArchived.value) return false;
  const isFrontView = route.value.length < 2 && ["problems", "board", "season"].includes(route.value[0] ?? "problems");
  if (!isFrontView) return false;

  const hasClub = guest.value === null ? seasonReply.value?.season != null : guest.value.hasClub.value;
  return hasClub || (status.value?.phase === "ended" && !isClass.value);
});

const NAVIGATION = ["problems", "submissions", "board", "questions", "network"] as const satisfies readonly IconName[];

/** If everyone uses a browser, the organizer's machine does everything, and there is no network to show. */
const isOneMachine = computed(() => guest.value !== null && status.value?.registered === 0);

const navigation = computed(() => {
  if (import.meta.site && siteKind() === "problems") return ["practice", "problems", "submissions"] as const;
  if (isArchived.value) return ["practice", ...NAVIGATION.filter((tab) => tab !== "network")] as const;
  if (hello.value?.organizes === true) return organizerTabs();
  return NAVIGATION.filter((tab) => tab !== "network" || isJudge.value || (!isClass.value && !isOneMachine.value));
});

function nameOf(view: (typeof navigation.value)[number]): string {
  const words = t().frame;
  if (!isClass.value) return words[view];
  return view === "dashboard" ? words.class : view === "results" ? words.grades : words[view];
}

/** A banner makes the header taller, and the bars that stick below it need its height. */
function followHeight(header: HTMLElement | null): void {
  const measure = (): void => document.documentElement.style.setProperty("--top", `${header?.offsetHeight}px`);
  if (header !== null) new ResizeObserver(measure).observe(header);
}

/** `view` replaces the views of a contest. */
export function Frame({ view }: { readonly view?: ComponentChildren }) {
  const hasContest = hello.value?.state === "contest";
  const name = status.value?.name ?? "dikast";
  const base = hello.value?.base;
  // Whether there is a list of contests to go back to, and this page is not that list.
  const hasHome = import.meta.site
    ? siteKind() !== "list"
    : GUEST_CONTEST !== undefined || (base !== undefined && hello.value?.state !== "first-page");
  const main = useRef<HTMLElement>(null);
  const current = route.value[0] ?? home.value;
  // A view without a tab of its own highlights its parent's.
  const currentTab = navigation.value.some((tab) => tab === current) ? current : PARENT_TABS[current];
  const organizes = hello.value?.organizes === true && !isArchived.value;

  const title = current in t().frame ? nameOf(current as "problems") : undefined;
  useEffect(() => {
    const unseenPrefix = unseen.value === 0 ? "" : `(${unseen.value}) `;
    document.title = unseenPrefix + (title === undefined || !hasContest ? name : `${title} · ${name}`);
  }, [title, name, hasContest, unseen.value]);

  // The link that was followed is gone with its view, and the focus would start again at the top of the page.
  const firstRoute = useRef(route.value);
  useEffect(() => {
    if (route.value !== firstRoute.current && document.activeElement === document.body)
      main.current?.focus({ preventScroll: true });
  }, [route.value]);

  return (
    <>
      <a
        class="button skip"
        href="#content"
        onClick={(event) => {
          event.preventDefault();
          main.current?.focus();
        }}
      >
        {t().frame.skip}
      </a>
      <header class="top" ref={followHeight}>
        <div class="bar">
          {hasHome && (
            <a
              class="button plain icon to-home"
              href={urlAt()}
              data-leaves
              aria-label={t().frame.home}
              title={t().frame.home}
            >
              <Icon name="home" />
            </a>
          )}
          <a class="brand" href="/">
            {!hasHome && <Mark />}
            <span>{name}</span>
          </a>
          <nav
            class={navigation.value.length > NAVIGATION.length ? "navigation many" : "navigation"}
            aria-label={t().frame.navigation}
            hidden={!hasContest}
          >
            {navigation.value.map((tab) => (
              <a key={tab} href={`/${tab}`} aria-current={tab === currentTab ? "page" : undefined}>
                <Icon name={tab} />
                {nameOf(tab)}
                {tab === "questions" && status.value?.role !== "sage" && <Unread isHere={current === tab} />}
                {organizes && <WaitingCount tab={tab} />}
              </a>
            ))}
          </nav>
          {(import.meta.site ? hasContest && siteKind() === "archive" : hasContest) && <ContestClock />}
          {(hasContest || guest.value?.refusal.value != null) && !isArchived.value && <AccountButton />}
          <SettingsButton />
          {!import.meta.site && (
            <a
              class="button plain icon to-manual"
              href={manualPath()}
              target="_blank"
              aria-label={t().frame.help}
              title={t().frame.help}
            >
              ?
            </a>
          )}
          {!import.meta.site && <QuitButton hasLabel={!hasContest} />}
        </div>
        {import.meta.site ? <siteParts.Banner /> : <Connection />}
        {!import.meta.site && mayHaveClub.value && <ClubBar />}
      </header>
      <main id="content" class="content" tabIndex={-1} ref={main}>
        {view ?? <Views />}
      </main>
      <Announcements />
    </>
  );
}

/** When each announcement and answer was posted. */
const postedAt = computed<readonly number[]>(() => {
  const { notices = [], questions = [] } = clarifications.value ?? {};
  const answers = questions.flatMap((question) => question.answers.filter(({ text }) => text !== null));
  return [...notices, ...answers].map(({ at }) => at);
});

/** The number of unread announcements and answers. `isHere` is true while their view is open, which marks them read. */
function Unread({ isHere }: { readonly isHere: boolean }) {
  // The time of the latest announcement or answer that the user has seen.
  const seenUntil = stored(`questions-seen/${status.value?.contest}`, 0, (value) => typeof value === "number");
  const latestAt = Math.max(0, ...postedAt.value);
  useEffect(() => {
    if (isHere && latestAt > seenUntil.peek()) seenUntil.value = latestAt;
  }, [isHere, latestAt]);
  const count = postedAt.value.filter((at) => at > seenUntil.value).length;
  return count === 0 || isHere ? null : (
    <span class="count" title={t().frame.unread}>
      {count}
      <span class="visually-hidden"> {t().frame.unread}</span>
    </span>
  );
}

function ContestClock() {
  const state = clock.value;
  const words = t().clock;
  const hasBegun = state.type !== "unknown" && state.type !== "before";
  const isFrozen = status.value?.frozen === true && hasBegun && rules.value !== null && !isHiddenBoard.value;
  const { stage } = statusLineOf(status.value);
  const label = {
    // A page that is still loading does not know the times either.
    unknown: stage === "waiting" ? words.unknown : "…",
    before: words.startsIn,
    running: words.left,
    paused: words.paused,
    over: stage === "final" ? words.final : words.over,
  }[state.type];
  // The banner says why no time is left.
  if (isDisqualified.value) return null;
  return (
    <div class="clock" role="timer" aria-label={label}>
      {isFrozen && (
        <span class="verdict tone-pending" title={words.frozenMore}>
          {words.frozen}
        </span>
      )}
      <span class={"leftMs" in state && state.type !== "paused" ? "clock-label" : state.type}>{label}</span>
      {"leftMs" in state && <strong>{duration(state.leftMs)}</strong>}
      {"durationMs" in state && (
        <span class="elapsed" style={{ transform: `scaleX(${1 - state.leftMs / state.durationMs})` }} />
      )}
    </div>
  );
}

function AccountButton() {
  const [isOpen, setOpen] = useState(false);
  const ownerName = status.value?.role === "sage" ? t().account.organizer : nodeInfo.value?.displayName;
  const name = guest.value === null ? ownerName : guest.value.name.value;
  if (name == null) return null;
  return (
    <>
      <button type="button" class="button plain account" aria-label={t().guest.you(name)} onClick={() => setOpen(true)}>
        <Icon name="account" />
        <span>{name}</span>
      </button>
      {isOpen && <Account name={name} onClose={() => setOpen(false)} />}
    </>
  );
}

function SettingsButton() {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" class="button plain icon" aria-label={t().frame.settings} onClick={() => setOpen(true)}>
        <Icon name="settings" />
      </button>
      {isOpen && <Settings onClose={() => setOpen(false)} />}
    </>
  );
}

/** Only the owner of this machine can stop its program. */
function QuitButton({ hasLabel }: { readonly hasLabel: boolean }) {
  const [isOpen, setOpen] = useState(false);
  const state = hello.value?.state;
  const isOwner = !("guest" in document.documentElement.dataset) && state !== undefined && state !== "helper";
  const { quit } = t().frame;
  return (
    <>
      {isOwner && (
        <button
          type="button"
          class={hasLabel ? "button plain quit" : "button plain icon quit"}
          aria-label={quit}
          title={quit}
          onClick={() => setOpen(true)}
        >
          <Icon name="power" />
          {hasLabel && quit}
        </button>
      )}
      {isOpen && <Quit isOrganizer={hello.value?.organizes === true} onClose={() => setOpen(false)} />}
    </>
  );
}

function Connection() {
  return <div role="status">{guest.value === null ? <NodeStatusLine /> : <HostBanner guest={guest.value} />}</div>;
}
