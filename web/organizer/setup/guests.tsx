/**
 * The link for guests, also for a projector or a poster, and the switch that turns it off. `guests` is the node's reply
 * about its server, and `link` says whether the link is ready and from where it works.
 *
 * *Cards* are printed logins.
 */
import { signal } from "@preact/signals";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { BROWSER_ERRORS, logFailure, logRoutine } from "../../../system/errors/index.ts";
import { withoutCommands } from "../../without-commands.ts";
import { call } from "../../node.ts";
import { Icon } from "../../parts/icon.tsx";
import { QrCode } from "../../parts/qr-code.tsx";
import { status } from "../../state/contest.ts";
import { t } from "../../texts/index.ts";
import { ActionButton } from "../action-button.tsx";
import { PrintCards } from "../roster/cards.tsx";
import { GuestAccess } from "./guest-access.tsx";
import { AddressWarning, guests, useGuests } from "./guest-address.tsx";
import { handOut, link } from "./handed-out.ts";
import { needsHttpsEverywhere } from "./mixed-hosts.ts";
import { knownSecondPaths, SpareAddress } from "./standby-step.tsx";
import { REFUSES_GUESTS, WANTS_GUESTS } from "./state.ts";
import { Where } from "./where.tsx";
import { setupTexts } from "../../texts/en/organizer/setup.ts";
import { teachingTexts } from "../../texts/en/organizer/teaching.ts";
import { classroom, isClass } from "../../state/classroom.ts";
import { hasLogins } from "../roster/state.ts";

const LOOPBACK = /^https?:\/\/(?:127\.[\d.]+|\[::1\]|localhost)(?:[:/]|$)/;

/** In a class, the guests are called pupils. */
function accessTexts() {
  if (!isClass.value) return setupTexts().guests;
  const { access, open, address, addressCode } = teachingTexts();
  return { ...setupTexts().guests, ...access, open, address, code: addressCode };
}

/** An empty `address` removes the public one, and undefined keeps it. */
async function setServing(isOn: boolean, address?: string): Promise<void> {
  await call("serve-guests", { isOn, ...(address === undefined ? {} : { publicAddress: address || null }) });
  await Promise.all([guests.reload(), link.reload()]);
}

/** The link without the contest's name, which makes a smaller QR code. Undefined until the link is ready. */
function shortLink(): string | undefined {
  const current = link.value?.link;
  return current?.state === "ready" ? `${current.address}${new URL(current.url).hash.replace("#", "/#")}` : undefined;
}

/** Whether the link is meant for other networks. */
function isForOutside(): boolean {
  const current = link.value?.link;
  return current?.state === "ready" && current.route !== "network";
}

async function turnOffIfOn(): Promise<void> {
  if ((await call("guests", {})).isOn) await setServing(false);
}

/**
 * Keeps the guests' address up to date. If the fragment of this page's URL asks for it, as after the setup, it also
 * switches their access on or off. Returns true while turning it on.
 */
export function useGuestAccess(): boolean {
  useGuests();
  const [request, publicAddress] = location.hash.split("=");
  const [isTurningOn, setTurningOn] = useState(request === WANTS_GUESTS);
  useEffect(() => {
    if (!isTurningOn && request !== REFUSES_GUESTS) return;
    history.replaceState(null, "", location.pathname);
    // If this fails, the button is still there.
    void (isTurningOn ? setServing(true, publicAddress && decodeURIComponent(publicAddress)) : turnOffIfOn())
      .catch(logFailure("switch the address for browsers"))
      .finally(() => setTurningOn(false));
  }, []);
  return isTurningOn;
}

/** All that people need to get in: the link, and the cards or a poster. */
export function GuestLink({ onPrint }: { readonly onPrint: (address: string) => void }) {
  const text = accessTexts();
  const reply = guests.value;
  if (reply === null) return null;
  const address = reply.isOn ? shortLink() : undefined;
  return (
    <section class="card padded setup-invite" aria-label={text.address}>
      <div class="setup-section">
        <h2>{text.address}</h2>
        {reply.fault !== null && <p class="message tone-bad">{text.failed(withoutCommands(reply.fault))}</p>}
        {reply.isOn ? <Where /> : <p class="muted">{text.lead}</p>}
        {address !== undefined && (
          <>
            <AddressWarning />
            <div class="invite-typed">
              {text.typed}
              <TypedAddress address={address} />
            </div>
            {LOOPBACK.test(address) && <p class="message tone-slow">{text.onlyHere}</p>}
            {isHomework() && !isForOutside() && <p class="message tone-slow">{teachingTexts().onlyAtSchool}</p>}
            {reply.warning !== null && <p class="message tone-slow">{text.certificate}</p>}
            {needsHttpsEverywhere(address, reply.others, knownSecondPaths()) && (
              <p class="message tone-slow">{text.mixed}</p>
            )}
          </>
        )}
        <div class="setup-buttons">
          {!reply.isOn && (
            <ActionButton class="primary" onAction={async () => await setServing(true)}>
              {text.open}
            </ActionButton>
          )}
          <PrintCards />
          {address !== undefined && (
            <>
              <button type="button" class="button" onClick={() => (isFullScreen.value = true)}>
                {text.large}
              </button>
              <button type="button" class="button" onClick={() => onPrint(address)}>
                <Icon name="file" />
                {text.poster}
              </button>
            </>
          )}
          {reply.isOn && isHomework() && <GuestAccess />}
        </div>
      </div>
      {address !== undefined && <QrCode text={address} label={text.code} />}
      {isFullScreen.value && address !== undefined && <FullScreenLink address={address} />}
    </section>
  );
}

/** Homework is done at home, so its public address is not among the rare options. */
function isHomework(): boolean {
  return classroom.value?.preset === "homework";
}

/** How the browsers are connected, and the settings that few organizers need. */
export function GuestOptions() {
  const text = accessTexts();
  const reply = guests.value;
  if (reply?.isOn !== true) return null;
  const otherAddresses = isForOutside() ? [] : reply.addresses.slice(1);
  return (
    <section class="card padded setup-section" aria-label={text.title}>
      <h2>{text.title}</h2>
      <p>
        <strong>{text.count(reply.count)}.</strong>{" "}
        {otherAddresses.length > 0 && text.also(otherAddresses.map((address) => address.split("/#")[0]).join(", "))}
      </p>
      {shortLink()?.startsWith("http:") && !isForOutside() && <p class="muted small">{text.plain}</p>}
      <div class="setup-buttons">
        {!isHomework() && <GuestAccess />}
        <ActionButton
          confirm={{ title: text.close, text: text.closeMore, yes: text.close }}
          onAction={async () => await setServing(false)}
        >
          {text.close}
        </ActionButton>
      </div>
    </section>
  );
}

const isFullScreen = signal(false);

/** Shows the address and QR code full screen. */
function FullScreenLink({ address }: { readonly address: string }) {
  const element = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    element.current?.showModal();
    // If the browser refuses, the dialog still covers the page.
    void element.current?.requestFullscreen?.().catch(logRoutine(BROWSER_ERRORS, "enter full screen"));
  }, []);
  return (
    <dialog
      class="guests-wall"
      ref={element}
      aria-label={accessTexts().title}
      onClose={() => (isFullScreen.value = false)}
    >
      <GuestsPoster address={address} />
      <button type="button" class="button plain" onClick={() => element.current?.close()}>
        {t().common.close}
      </button>
    </dialog>
  );
}

/** Shows the address and the entry code separately, for typing. */
function TypedAddress({ address }: { readonly address: string }) {
  const [typed] = address.split("/#token=");
  const code = guests.value?.code ?? null;
  // In an exam with logins, the entry code is of no use.
  const isForLoginsOnly = status.value?.isExam === true && hasLogins.value !== false;
  return (
    <>
      <p class="guests-address">{typed}</p>
      {code !== null && !isForLoginsOnly && (
        <p>
          {accessTexts().token} <strong class="guests-code">{code}</strong>
        </p>
      )}
    </>
  );
}

/** The poster for a wall or a projector. It records its address as handed out. */
export function GuestsPoster({ address }: { readonly address: string }) {
  const text = accessTexts();
  useEffect(() => handOut(address), [address]);
  return (
    <>
      <h1>{status.value?.name ?? "dikast"}</h1>
      <QrCode text={address} label={text.code} />
      <TypedAddress address={address} />
      <ol>
        {text.steps.map((step) => (
          <li key={step}>{step}</li>
        ))}
      </ol>
      <SpareAddress isForOutside={isForOutside()} />
    </>
  );
}
