/** Saves, loads and transfers a guest's key. */
import { useRef, useState } from "preact/hooks";
import type { Guest } from "../../src/guest-client/index.ts";
import { GUEST_CONTEST } from "../base.ts";
import { memory } from "./contests.ts";
import { toast } from "../parts/announce.tsx";
import { Icon } from "../parts/icon.tsx";
import { QrCode } from "../parts/qr-code.tsx";
import { guest } from "../state/guest.ts";
import { read, stored } from "../state/settings.ts";
import { loginTexts } from "../texts/en/login.ts";
import { loadTexts } from "../texts/index.ts";

const FILE_BYTES_MAX = 16 * 1024;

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

const KEY_IN_URL = /[#&]guest=([0-9a-f]{64}(?:\.[0-9a-f]{64})?)/;

/** Asks before a link replaces this browser's key. Call this before anything else reads the URL. */
export async function askForKey(): Promise<void> {
  const linkKey = KEY_IN_URL.exec(location.hash)?.[1];
  if (
    linkKey === undefined ||
    linkKey === (memory.keyIn(GUEST_CONTEST ?? "") ?? read("dikast/guest-key")) ||
    registered.peek() === ""
  )
    return;
  await loadTexts();
  if (!confirm(loginTexts().byName.otherKey)) history.replaceState(null, "", location.pathname);
}

/** A section of the account dialog. */
export function GuestKey() {
  const words = loginTexts().byName;
  const [isShown, setShown] = useState(false);
  const file = useRef<HTMLInputElement>(null);
  const self = guest.value;
  if (self === null) return null;
  const { host } = self.status.value;
  return (
    <div class="setting">
      <p class="muted small">{words.keyMore}</p>
      {isShown && host !== null && (
        <div class="guest-code">
          <QrCode text={self.addressAt(host)} label={words.code} />
          <p class="small">{words.scan}</p>
        </div>
      )}
      <div class="guest-buttons">
        {!isShown && (
          <button type="button" class="button" disabled={host === null} onClick={() => setShown(true)}>
            {words.toDevice}
          </button>
        )}
        <SaveKey of={self} class="button" />
        <button type="button" class="button" onClick={() => file.current?.click()}>
          {words.openKey}
        </button>
        <input
          ref={file}
          type="file"
          hidden
          aria-label={words.openKey}
          onChange={(event) => {
            const [chosen] = event.currentTarget.files ?? [];
            event.currentTarget.value = "";
            if (chosen === undefined) return;
            takeKeyFile(self, chosen).catch((error: unknown) =>
              toast(error instanceof Error ? error.message : String(error), { tone: "bad" }),
            );
          }}
        />
      </div>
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
