/** The guests' home page: the contests at this address, the guest's own first. */
import { Fragment } from "preact";
import { useEffect, useState } from "preact/hooks";
import { contestPath } from "../../protocol/model/contest-path.ts";
import type { ListedContest } from "../../src/servers/guests/index.ts";
import { urlAt } from "../base.ts";
import { SeasonTable } from "../club/table.tsx";
import { History } from "../first-page/history.tsx";
import { StorageBlocked } from "../guest-views/blocked.tsx";
import { memory } from "../guest-views/contests.ts";
import { history, isHistoryComplete, loadHistory } from "../guest-views/history.ts";
import {
  contests,
  enterWithCode,
  fault,
  isBusy,
  isOnline,
  isListPartial,
  own,
  ownName,
  signIn,
} from "../guest-views/home.ts";
import { signOutGuest } from "../guest-views/leaving.tsx";
import { StayChoice } from "../guest-views/staying.tsx";
import { hasLogin } from "../guest-views/login.tsx";
import { isOwnClubsRound, seasons } from "../guest-views/own-club.ts";
import type { Overview } from "../guest-views/overview.ts";
import { Icon } from "../parts/icon.tsx";
import { points } from "../parts/quantity.ts";
import { calendarTime } from "../parts/time.tsx";
import { route } from "../router.ts";
import { isStorageBlocked } from "../state/settings.ts";
import { clubTexts } from "../texts/en/club.ts";
import { homeTexts } from "../texts/en/home.ts";
import { loginTexts } from "../texts/en/login.ts";
import { t } from "../texts/index.ts";
import { hasUnsubmittedWork, stillUnread } from "../guest-views/reminders.ts";
import { workTexts } from "../texts/en/work.ts";
import { termTotals } from "../guest-views/term-total.ts";

export { loadGuestHome } from "../guest-views/home.ts";

const STAGES = ["running", "upcoming", "finished"] as const;

export function GuestHome() {
  if (isStorageBlocked()) return <StorageBlocked />;
  return route.value[0] === "history" ? <GuestHistory /> : <Contests />;
}

function GuestHistory() {
  // The login that is tried at the start may add contests.
  useEffect(() => void loadHistory(contests.value), [own.value.size, ownName()]);
  return (
    <History all={history.value} isComplete={isHistoryComplete.value} fault={isOnline.value ? "" : t().guest.noHost} />
  );
}

function Contests() {
  const words = homeTexts();
  const all = contests.value;
  const others = all.filter((each) => !isOffered(each));
  const name = ownName();
  const [isSwitching, setSwitching] = useState(false);
  useEffect(() => setSwitching(false), [name]);
  const needsLogin = isSwitching || ((others.length > 0 || isListPartial.value) && memory.login() === null);
  return (
    <div class="sheet guest-home">
      {name !== null && (
        <div class="card padded signed-in">
          <Icon name="account" />
          <strong>{t().guest.you(name)}</strong>
          {hasLogin() && (
            <button
              type="button"
              class="button plain"
              aria-expanded={needsLogin}
              onClick={() => setSwitching(!isSwitching)}
            >
              {loginTexts().notYou}
            </button>
          )}
          <button type="button" class="button" onClick={signOut}>
            {t().account.signOut}
          </button>
        </div>
      )}
      <h1>{seasons.value.size > 0 ? clubTexts().rounds : words.earlier}</h1>
      <Totals />
      {!isOnline.value && (
        <p class="message tone-slow" role="status">
          {t().guest.noHost} {loginTexts().host.noHostMore}
        </p>
      )}
      {fault.value !== "" && (
        <p class="message tone-bad" role="alert">
          {fault.value}
        </p>
      )}
      {own.value.size > 0 && <a href="/history">{words.history}</a>}
      {needsLogin && <LoginForm />}
      {STAGES.map((stage) => {
        const listed = all.filter((each) => each.stage === stage && isOffered(each));
        return listed.length === 0 ? null : (
          <section key={stage} class="card padded" aria-label={words.stages[stage]}>
            <h2>{words.stages[stage]}</h2>
            <List contests={listed} />
          </section>
        );
      })}
      {Array.from(seasons.value, ([club, season]) => (
        <Fragment key={club}>
          <h2>{clubTexts().title(club)}</h2>
          <SeasonTable season={season} hasLinks />
        </Fragment>
      ))}
      {isListPartial.value && <CodeForm />}
      {others.length > 0 && (
        <details class="card padded">
          <summary>{words.otherContests}</summary>
          <List contests={others} />
        </details>
      )}
    </div>
  );
}

function Totals() {
  const grades = contests.value
    .flatMap(({ contest }) => own.value.get(contest)?.grade ?? [])
    .filter(({ term }) => !seasons.value.has(term?.name ?? ""));
  return (
    <>
      {termTotals(grades).map(({ name, points: got, possible }) => (
        <p key={name}>
          {name} ·{" "}
          <strong>
            {t().problems.total(resultText({ unit: "micros", got: got * 1e6, of: possible && possible * 1e6 }))}
          </strong>
        </p>
      ))}
    </>
  );
}

function signOut(): void {
  const open = contests.peek().filter(({ contest, stage }) => stage === "running" && hasUnsubmittedWork(contest));
  const question = [workTexts().unsubmitted, ...open.map(({ name }) => name), "", workTexts().signOutAnyway];
  if (open.length > 0 && !confirm(question.join("\n"))) return;
  if (hasLogin() || confirm(loginTexts().erase.guestWarning)) signOutGuest();
}

function isOffered({ contest, hasLogins }: ListedContest): boolean {
  return own.value.has(contest) || hasLogins === false || isOwnClubsRound(contest);
}

function List({ contests: listed }: { readonly contests: readonly ListedContest[] }) {
  return (
    <ul class="contests">
      {listed.map(({ contest, name, stage }) => (
        <li key={contest}>
          {/* The fragment may carry an entry code or a key. */}
          <a href={urlAt(contestPath(contest), `/${location.hash}`)} data-leaves>
            {name}
          </a>
          <Facts overview={own.value.get(contest) ?? null} stage={stage} />
          <UnreadComments contest={contest} />
          {memory.waitingIn(contest) > 0 && (
            <small class="muted">{homeTexts().waiting(memory.waitingIn(contest))}</small>
          )}
        </li>
      ))}
    </ul>
  );
}

function UnreadComments({ contest }: { readonly contest: ListedContest["contest"] }) {
  const count = stillUnread(contest, own.value.get(contest)?.comments).length;
  if (count === 0) return null;
  return (
    <small>
      <a class="verdict tone-pending" href={urlAt(contestPath(contest), "/questions")} data-leaves>
        {workTexts().unreadComments(count)}
      </a>
    </small>
  );
}

function Facts({ overview, stage }: { readonly overview: Overview | null; readonly stage: ListedContest["stage"] }) {
  if (overview === null) return null;
  const remarks = { ...loginTexts().remarks, submitted: t().problems.results.submitted };
  const { result, remark, upsolved, startsAt, dueAt } = overview;
  const total = [result && resultText(result), upsolved && loginTexts().upsolved(upsolved)].filter(Boolean).join(", ");
  const at = stage === "upcoming" ? startsAt : dueAt;
  return (
    <>
      <strong>{[total, remark && remarks[remark]].filter(Boolean).join(" · ")}</strong>
      {at !== null && <small class="muted">{loginTexts().dates[stage](calendarTime(at))}</small>}
    </>
  );
}

function resultText({ unit, got, of }: NonNullable<Overview["result"]>): string {
  if (unit === "solved") return loginTexts().solved(`${got}/${of}`);
  return t().problems.points(points(got) + (of === null ? "" : `/${points(of)}`));
}

function CodeForm() {
  const words = loginTexts().byName;
  return (
    <form
      class="card padded join"
      onSubmit={(event) => {
        event.preventDefault();
        void enterWithCode((new FormData(event.currentTarget).get("code") as string).trim());
      }}
    >
      <label class="field">
        {words.token}
        <input class="input" name="code" required autocomplete="off" maxLength={100} />
        <span class="muted small">{words.tokenMore}</span>
      </label>
      <button type="submit" class="button" disabled={isBusy.value}>
        {words.enter}
      </button>
    </form>
  );
}

function LoginForm() {
  const words = loginTexts();
  return (
    <form
      class="card padded join"
      onSubmit={(event) => {
        event.preventDefault();
        const fields = new FormData(event.currentTarget);
        void signIn((fields.get("username") as string).trim(), fields.get("password") as string);
      }}
    >
      <label class="field">
        {words.username}
        <input class="input" name="username" required autocomplete="username" autocapitalize="none" maxLength={100} />
      </label>
      <label class="field">
        {words.password}
        <input class="input" name="password" type="password" required autocomplete="current-password" maxLength={100} />
      </label>
      <StayChoice />
      <button type="submit" class="button primary" disabled={isBusy.value}>
        {isBusy.value ? words.signingIn : words.signIn}
      </button>
    </form>
  );
}
