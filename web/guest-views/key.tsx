/** How a guest who joined by name gets back in: with a password or, if the organizers cannot give one, a key file. */
import { useEffect, useState } from "preact/hooks";
import { FETCH_ERRORS, logRoutine } from "../../system/errors/index.ts";
import type { Guest } from "../../src/guest-client/index.ts";
import type { NodeError } from "../../src/guest-client/transport.ts";
import { GUEST_CONTEST } from "../base.ts";
import { hasLeft, memory } from "./contests.ts";
import { CopyButton } from "../parts/copy-button.tsx";
import { Icon } from "../parts/icon.tsx";
import { QrCode } from "../parts/qr-code.tsx";
import { read, stored } from "../state/settings.ts";
import { loginTexts } from "../texts/en/login.ts";
import { loadTexts } from "../texts/index.ts";
import { Password } from "./staying.tsx";
import { retryWaitMs } from "../../src/guest-client/retrying.ts";

const FILE_BYTES_MAX = 16 * 1024;
const RETRIES = { firstMs: 7_000, limitMs: 120_000 };

/**
 * The key and contest last registered here. Before the start other hosts do not know the guest, so it registers again.
 */
export const registered = stored<string>("guest-registered", "", (value) => typeof value === "string");

/** @throws NodeError if the file contains no key */
export async function takeKeyFile(of: Guest, file: File): Promise<void> {
  await of.importKey((await file.slice(0, FILE_BYTES_MAX).text()).trim());
  // All loaded data belongs to the previous key.
  location.reload();
}

const KEY_IN_URL = /[#&]guest=([0-9a-f]{64}(?:[.~][0-9a-f]{64})?)/;

/** Asks before a link replaces this browser's key. Call this before anything else reads the URL. */
export async function askForKey(): Promise<void> {
  const linkKey = KEY_IN_URL.exec(location.hash)?.[1];
  if (linkKey !== undefined && !(await mayUseKey(linkKey))) history.replaceState(null, "", location.pathname);
}

/** Asks first if that key would replace someone else's. */
export async function mayUseKey(key: string): Promise<boolean> {
  const own = memory.keyIn(GUEST_CONTEST ?? "");
  if (key === (own ?? read("dikast/guest-key")) || (registered.peek() === "" && own === null)) return true;
  await loadTexts();
  return confirm(loginTexts().byName.otherKey);
}

/** Keeps trying in the background, because the organizer's machine may be away. */
export function requestPassword(guest: Guest, retries = 0): void {
  if (guest.password.peek() !== null || hasLeft.peek()) return;
  guest.makeLogin().catch((error: NodeError) => {
    logRoutine(FETCH_ERRORS, "get a password")(error);
    // The organizers have another login for this team.
    if (error.code === "DIKAST_WRONG_LOGIN") return;
    setTimeout(() => requestPassword(guest, retries + 1), retryWaitMs(retries, RETRIES));
  });
}

/** A section of the account dialog. */
export function GuestPassword({ guest }: { readonly guest: Guest }) {
  const words = loginTexts().byName;
  const [isShown, setShown] = useState(false);
  // The organizers may have gone back to a backup that lacks it.
  useEffect(() => void guest.makeLogin().catch(logRoutine(FETCH_ERRORS, "confirm the password")), []);
  const password = guest.password.value;
  if (password === null)
    return (
      <div class="setting">
        <p class="muted small">{words.keyMore}</p>
        <SaveKey of={guest} class="button" />
      </div>
    );
  const { host } = guest.status.value;
  // A club's member may have a username that is not her name.
  const username = memory.login()?.password === password ? memory.login()?.username : guest.name.value;
  const login = `#login=${encodeURIComponent(username ?? "")}:${encodeURIComponent(password)}`;
  const link = host && `${host.addresses[0]}/?contest=${GUEST_CONTEST ?? ""}${login}`;
  return (
    <div class="setting">
      <Password password={password} />
      {isShown && link !== null ? (
        <div class="guest-code">
          <QrCode text={link} label={words.code} />
          <p class="small">{words.scan}</p>
          <CopyButton text={link} label={words.code} />
        </div>
      ) : (
        <button type="button" class="button" disabled={link === null} onClick={() => setShown(true)}>
          {words.toDevice}
        </button>
      )}
    </div>
  );
}

export function SaveKey({ of, class: classes }: { readonly of: Guest; readonly class: string }) {
  const name = of.name.value ?? "";
  return (
    <a
      class={classes}
      download={`dikast-${name.replaceAll(/[^\p{L}\p{N}]+/gu, "-")}.key`}
      href={`data:text/plain,${encodeURIComponent(`${of.exportKey()}\n`)}`}
    >
      <Icon name="download" />
      {loginTexts().byName.saveKey}
    </a>
  );
}
