/** The guests' home page: the contests at this address, the guest's own first. */
import { signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { answerIn } from "../../src/guest-client/transport.ts";
import { contestPath } from "../../src/model/contest-path.ts";
import type { ListedContest } from "../../src/servers/guests/index.ts";
import { PROXY_BASE, urlAt, withoutBase } from "../base.ts";
import { History } from "../first-page/history.tsx";
import { deliverWaiting, guestIn, memory } from "../guest-views/contests.ts";
import { history, loadHistory } from "../guest-views/history.ts";
import { loginInLink } from "../guest-views/login.tsx";
import { route } from "../router.ts";
import { homeTexts } from "../texts/en/home.ts";
import { loginTexts } from "../texts/en/login.ts";
import { t } from "../texts/index.ts";

const contests = signal<readonly ListedContest[] | null>(null);
/** The contests in which this browser has a name. */
const own = signal<ReadonlySet<string>>(new Set());
const fault = signal("");
const isBusy = signal(false);
const STAGES = ["running", "upcoming", "finished"] as const;

/** Call once, before the first render. */
export async function loadGuestHome(): Promise<void> {
  // A tab that is reloaded after a second contest has started returns to its own.
  const [last, path] = [sessionStorage.getItem("dikast/guest-tab"), withoutBase(location.pathname)];
  if (last !== null && path !== "/" && path !== "/history")
    return location.replace(urlAt(contestPath(last), path + location.hash));
  try {
    const response = await fetch(`${PROXY_BASE}/guest/contests`, { method: "POST" });
    ({ contests: contests.value } = await answerIn<{ readonly contests: readonly ListedContest[] }>(
      response,
      () => {},
    ));
  } catch {
    fault.value = t().guest.noHost;
  }
  deliverWaiting();
  own.value = new Set(memory.contests());
  const link = loginInLink();
  if (
    link !== undefined &&
    (memory.login() === null ||
      memory.isLogin(link.username) ||
      confirm(loginTexts().other(memory.login()?.username ?? "", link.username)))
  )
    void signIn(link.username, link.password);
  else if (memory.login() !== null) void signInAgain();
}

/** Tries the login in every open contest that has logins. */
async function signIn(username: string, password: string): Promise<void> {
  [isBusy.value, fault.value] = [true, ""];
  const entered: ListedContest[] = [];
  for (const each of contests.value?.filter(({ hasLogins }) => hasLogins === true) ?? []) {
    try {
      await (await guestIn(each.contest)).signIn(username, password);
      entered.push(each);
    } catch (error) {
      if ((error as { readonly code?: string }).code !== "DIKAST_WRONG_LOGIN") fault.value = (error as Error).message;
    }
  }
  if (entered.length === 0) fault.value ||= loginTexts().wrong;
  [isBusy.value, own.value] = [false, new Set(memory.contests())];
  const [only, second] = entered.filter(({ stage }) => stage !== "finished");
  if (only !== undefined && second === undefined) location.assign(urlAt(contestPath(only.contest)));
}

/** A class keeps its logins in the copies of a contest. */
async function signInAgain(): Promise<void> {
  for (const { contest, hasLogins } of contests.value ?? [])
    if (hasLogins === true && !own.value.has(contest)) await (await guestIn(contest)).signInAgain();
  own.value = new Set(memory.contests());
}

export function GuestHome() {
  return route.value[0] === "history" ? <GuestHistory /> : <Contests />;
}

function GuestHistory() {
  // The login that is tried at the start may add contests.
  useEffect(() => void loadHistory(contests.value ?? []), [own.value.size]);
  return <History all={history.value} fault={fault.value} />;
}

function Contests() {
  const words = homeTexts();
  const all = contests.value ?? [];
  const others = all.filter((each) => !isOffered(each));
  const needsLogin = others.some(({ hasLogins }) => hasLogins === true) && memory.login() === null;
  return (
    <div class="sheet guest-home">
      <h1>{words.earlier}</h1>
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
      {others.length > 0 && (
        <details class="card padded">
          <summary>{words.otherContests}</summary>
          <List contests={others} />
        </details>
      )}
    </div>
  );
}

function isOffered({ contest, hasLogins }: ListedContest): boolean {
  return own.value.has(contest) || hasLogins === false;
}

function List({ contests: listed }: { readonly contests: readonly ListedContest[] }) {
  return (
    <ul class="contests">
      {listed.map(({ contest, name }) => (
        <li key={contest}>
          {/* The fragment may carry an entry code or a key. */}
          <a href={urlAt(contestPath(contest), `/${location.hash}`)} data-leaves>
            {name}
          </a>
          {memory.waitingIn(contest) > 0 && (
            <small class="muted">{homeTexts().waiting(memory.waitingIn(contest))}</small>
          )}
        </li>
      ))}
    </ul>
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
      <button type="submit" class="button primary" disabled={isBusy.value}>
        {isBusy.value ? words.signingIn : words.signIn}
      </button>
    </form>
  );
}
