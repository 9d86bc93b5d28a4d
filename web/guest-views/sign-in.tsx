/**
 * The form in which a guest enters a name, or a login if the contest has a roster. Joining by name may need the
 * contest's token. That is either in the link, or is fetched for the short entry code that the organizer shows.
 *
 * `registered` remembers the key and the contest of this browser's last registration. `guest.isReset` is true after the
 * organizers have reset its login.
 */
import { signal, useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { GUEST_CONTEST, PROXY_BASE } from "../base.ts";
import { TOKEN_LENGTH_MIN, tokenFor } from "../../src/guest-client/entry-code.ts";
import type { Guest } from "../../src/guest-client/index.ts";
import { errorText } from "../error-text.ts";
import { Mark } from "../parts/icon.tsx";
import { lazy } from "../parts/lazy.tsx";
import { isNewcomer } from "../state/guest.ts";
import { requestPersistence, stored } from "../state/settings.ts";
import { loginTexts } from "../texts/en/login.ts";
import { hasMoveFailed } from "./failover.ts";
import { Install } from "./install.tsx";
import { registered, takeKeyFile } from "./key.tsx";
import { fault as loginFault, guestName as name, LoginForm } from "./login.tsx";
import { Refused } from "./refused.tsx";
import { FirstPassword } from "./staying.tsx";

const DivisionField = lazy(async () => (await import("./division-field.tsx")).DivisionField);
const LinkRequest = lazy(async () => (await import("./mailed-links.tsx")).LinkRequest);
const ClubLead = lazy(async () => (await import("../club/entrance.tsx")).ClubLead, { isQuiet: true });

const NAME_CHARACTERS_MAX = 60;
const CONNECT_EVERY_MS = 2_000;
/** The entry code in the fragment of the guests' URL. */
const TOKEN = /[#&]token=([^&]+)/;
/** The token or entry code in the form. Each contest has its own. */
const enteredCode = stored<string>(`guest-token/${GUEST_CONTEST}`, "", (value) => typeof value === "string");
/** The code of the latest registration, which is repeated at another host, or in a contest that has replaced it. */
const lastUsedCode = stored<string>("guest-token", "", (value) => typeof value === "string");

/** Takes the entry code along to a contest that has replaced this one. */
export function tokenFragment(): string {
  return enteredCode.peek() === "" ? "" : `#token=${encodeURIComponent(enteredCode.peek())}`;
}

/** Moves the entry code from the URL to the storage. */
export function takeToken(): void {
  const token = TOKEN.exec(location.hash)?.[1];
  if (token === undefined) return;
  enteredCode.value = decodeURIComponent(token);
  const rest = location.hash.replace(TOKEN, "");
  history.replaceState(null, "", location.pathname + (rest === "#" ? "" : rest));
}

const isUnofficial = signal(false);
const division = signal("");

/** False while the code in the form is the one that came with the link. */
let isCodeTyped = false;

export function SignIn({ guest }: { readonly guest: Guest }) {
  const refusal = guest.refusal.value;
  if (refusal !== null) return <Refused contest={guest.contest.value} refusal={refusal} />;
  return guest.name.value === null ? <Entrance guest={guest} /> : <FirstPassword guest={guest} />;
}

/** Offers the ways in that this contest has: a login, a link by mail, a name, or a key from another browser. */
function Entrance({ guest }: { readonly guest: Guest }) {
  const words = loginTexts().byName;
  const isBusy = useSignal(false);
  const errorMessage = useSignal("");
  const isNameTaken = useSignal(false);
  const keyFileInput = useRef<HTMLInputElement>(null);
  const contest = guest.contest.value;
  const closedReason = guest.closed.value;
  const isPractice = guest.isPractice.value;
  const needsToken = guest.needsToken.value;
  const hasLogins = guest.hasLogins.value;
  const hasClub = guest.hasClub.value;
  const divisions = isPractice ? [] : guest.divisions.value;
  const isIncomplete = name.value.trim() === "" || (divisions.length > 0 && division.value === "");

  // Disables the form during the work, and shows its error.
  const attempt = async (work: () => Promise<void>): Promise<void> => {
    isBusy.value = true;
    errorMessage.value = "";
    try {
      await work();
    } catch (error) {
      isNameTaken.value = (error as { readonly code?: string }).code === "DIKAST_REJECTED_NAME_TAKEN";
      errorMessage.value = errorText(error);
      isNewcomer.value = false;
    }
    isBusy.value = false;
  };

  const identity = `${guest.id}/${contest}`;
  const register = async (): Promise<void> =>
    await attempt(async () => {
      // A team with a login is known to the sage, and has no entry code.
      const code = enteredCode.value.trim() || lastUsedCode.value;
      const token =
        needsToken && code !== "" ? await tokenFor(location.origin + PROXY_BASE, code, GUEST_CONTEST) : null;
      await guest.register(name.value.trim(), token, isUnofficial.value, division.value);
      registered.value = `${guest.id}/${contest}`;
      lastUsedCode.value = code;
      requestPersistence();
    });

  // A guest who has registered before is registered again at a host that does not know her.
  useEffect(() => {
    if (contest === null || guest.isReset.peek() || isBusy.peek()) return;
    if (registered.peek() === identity) void register();
  }, [identity]);
  // Nothing else asks a host until the guest has a name.
  useEffect(() => {
    const timer = contest === null ? setInterval(() => guest.connect(), CONNECT_EVERY_MS) : undefined;
    return () => clearInterval(timer);
  }, [contest]);

  // A guest who is already registered is only being recognized again, so the form would be confusing.
  if (contest === null || (isBusy.value && registered.value === identity))
    return (
      <div class="empty" aria-busy="true">
        <span class="spinner" /> {words.looking}
      </div>
    );

  const asksForLogin = hasLogins || guest.isReset.value;
  const isByMail = guest.mail.value.confirmsAddresses === true;
  // The link's long token is not the entry code that the projector shows, so it appears only if it may be wrong.
  const mayTokenBeWrong = errorMessage.value !== "" && !isNameTaken.value;
  const usesTokenFromLink = enteredCode.value.length >= TOKEN_LENGTH_MIN && !isCodeTyped && !mayTokenBeWrong;
  const mayBeReturning = isNameTaken.value || closedReason !== null || loginFault.value !== "";

  const nameForm = (
    <>
      {closedReason !== null && <p class="message tone-slow">{words.closed}</p>}
      <form
        class="card padded"
        onSubmit={(event) => {
          event.preventDefault();
          isNewcomer.value = true;
          void register();
        }}
      >
        <label class="field">
          {isPractice ? words.practiceName : words.name}
          <input
            class="input"
            required
            autocomplete="nickname"
            maxLength={NAME_CHARACTERS_MAX}
            value={name.value}
            onInput={(event) => (name.value = event.currentTarget.value)}
          />
        </label>
        {divisions.length > 0 && <DivisionField choices={divisions} chosen={division} />}
        {needsToken && !usesTokenFromLink && (
          <label class="field">
            {words.token}
            <input
              class="input"
              required
              autocomplete="off"
              value={enteredCode.value}
              onInput={(event) => ([isCodeTyped, enteredCode.value] = [true, event.currentTarget.value])}
            />
            <span class="muted small">{words.tokenMore}</span>
          </label>
        )}
        {!isPractice && (
          <label class="muted small">
            <input
              type="checkbox"
              checked={isUnofficial.value}
              onChange={(event) => (isUnofficial.value = event.currentTarget.checked)}
            />{" "}
            {words.unofficial}
          </label>
        )}
        {errorMessage.value !== "" && (
          <p class="message tone-bad" role="alert">
            {errorMessage.value}
            {isNameTaken.value && <strong>{words.ifYours}</strong>}
          </p>
        )}
        <button type="submit" class="button primary" disabled={isBusy.value || isIncomplete}>
          {isBusy.value ? words.entering : words.enter}
        </button>
      </form>
      <details class="card padded returning" open={mayBeReturning || undefined}>
        <summary>{words.elsewhere}</summary>
        <p>{words.elsewhereMore}</p>
        {!asksForLogin && <LoginForm guest={guest} name={name.value} />}
        <button type="button" class="button plain" onClick={() => keyFileInput.current?.click()}>
          {words.openKey}
        </button>
        <input
          ref={keyFileInput}
          type="file"
          hidden
          aria-label={words.openKey}
          onChange={(event) => {
            const [chosen] = event.currentTarget.files ?? [];
            event.currentTarget.value = "";
            if (chosen !== undefined) void attempt(async () => await takeKeyFile(guest, chosen));
          }}
        />
      </details>
    </>
  );

  const leadsWithLogin = hasLogins && !isByMail;
  const offersMailedLink = isByMail && closedReason === null && !guest.isReset.value;
  const offersJoiningWithoutLogin = leadsWithLogin && !guest.isReset.value && !guest.isExam.value;
  return (
    <div class={hasClub && leadsWithLogin ? "sheet entrance of-club" : "sheet entrance"}>
      <header>
        <Mark />
        <h1>{contest}</h1>
        {leadsWithLogin && (hasClub ? <ClubLead /> : <p>{loginTexts().lead}</p>)}
        {!asksForLogin && <p>{isPractice ? words.practice : words.lead}</p>}
      </header>
      {hasMoveFailed.value && (
        <p class="message tone-bad" role="alert">
          {loginTexts().host.notMoved}
        </p>
      )}
      {offersMailedLink && <LinkRequest guest={guest} isForNewcomers />}
      {asksForLogin && <LoginForm guest={guest} name={hasLogins ? undefined : name.value} />}
      {!asksForLogin && nameForm}
      {offersJoiningWithoutLogin && (
        <details class="without-login" open={errorMessage.value !== "" || hasClub || undefined}>
          <summary>{hasClub ? loginTexts().newcomer : loginTexts().without}</summary>
          {nameForm}
        </details>
      )}
      <Install />
    </div>
  );
}
