/**
 * A guest whose host has died goes on at another one at once, in the same page. But that page came from the dead host: a reload, a picture or
 * a view that was never shown would find nothing. So the page itself moves, too, as soon as its reader pauses, with everything that this
 * browser keeps for it.
 */
import { effect, signal } from "@preact/signals";
import { guest } from "../state/guest.ts";
import { loadTexts } from "../texts/index.ts";

/** Nothing typed, touched or clicked for so long. */
const PAUSE_MS = 3_000;
/** What browsers take as an address; Firefox has the lowest bound. */
const URL_CHARACTERS_MAX = 900_000;
const MIGRATED = /[#&]carried=([\w-]+)$/;
const PREFIX = "dikast";
/** Each page's own. */
const TAB_LOCAL = /\/tab$/;

interface Migrated {
  readonly from: string;
  readonly storage: Readonly<Record<string, string>>;
}

/** The host that this page came from before it moved here; null: it did not. */
export const movedFrom = signal<string | null>(null);

/** Before anything reads the storage. */
export async function importMigratedStorage(): Promise<void> {
  const packed = MIGRATED.exec(location.hash)?.[1];
  if (packed === undefined) return;
  history.replaceState(null, "", location.pathname + location.hash.replace(MIGRATED, ""));
  try {
    // Whoever made the address may have put anything there.
    const { from, storage } = JSON.parse(await unpacked(packed)) as Readonly<Record<keyof Migrated, unknown>>;
    for (const [name, text] of Object.entries(storage ?? {})) {
      if (!name.startsWith(PREFIX) || typeof text !== "string") continue;
      localStorage.setItem(name, text);
      // What has read its setting already hears of it as of another tab's.
      dispatchEvent(new StorageEvent("storage", { key: name, newValue: text }));
    }
    await loadTexts();
    if (typeof from === "string") movedFrom.value = from;
  } catch {
    // A damaged address: the key stands before it, and the submissions are at the host.
  }
}

/** Once, from the guests' entry. */
export function followHost(): void {
  let touchedMs = 0;
  for (const type of ["keydown", "pointerdown", "input", "scroll"])
    addEventListener(type, () => (touchedMs = performance.now()), { capture: true, passive: true });
  effect(() => {
    if (guest.value?.status.value.hasSwitchedHost !== true || guest.value.status.value.host === null) return;
    const timer = setInterval(() => {
      if (performance.now() - touchedMs > PAUSE_MS) void move();
    }, 500);
    return () => clearInterval(timer);
  });
}

let isMoving = false;

/** To the host that answers. */
export async function move(): Promise<void> {
  const { host } = guest.peek()?.status.peek() ?? {};
  if (host == null || isMoving) return;
  isMoving = true;
  try {
    const address = new URL(guest.peek()?.addressAt(host) ?? "");
    address.pathname = location.pathname;
    const hash = address.hash === "" ? "#" : `${address.hash}&`;
    address.hash = `${hash}carried=${await packedStorage()}`;
    // Nobody wants to go back to a page that does not answer.
    location.replace(address);
  } finally {
    setTimeout(() => (isMoving = false), PAUSE_MS);
  }
}

async function packedStorage(): Promise<string> {
  const entries = Object.entries(localStorage)
    .filter(([name]) => name.startsWith(PREFIX) && !TAB_LOCAL.test(name))
    .toSorted(([, one], [, other]) => one.length - other.length);
  for (;;) {
    const packed = await packedText(JSON.stringify({ from: location.host, storage: Object.fromEntries(entries) }));
    if (packed.length <= URL_CHARACTERS_MAX || entries.length === 0) return packed;
    entries.pop();
  }
}

async function packedText(text: string): Promise<string> {
  const bytes = await through(new TextEncoder().encode(text), new CompressionStream("deflate-raw"));
  const binary = Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
  return btoa(binary).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

async function unpacked(packed: string): Promise<string> {
  const binary = atob(packed.replaceAll("-", "+").replaceAll("_", "/"));
  const bytes = Uint8Array.from(binary, (character) => character.charCodeAt(0));
  return new TextDecoder().decode(await through(bytes, new DecompressionStream("deflate-raw")));
}

async function through(bytes: Uint8Array<ArrayBuffer>, stream: GenericTransformStream): Promise<Uint8Array> {
  return new Uint8Array(await new Response(new Blob([bytes]).stream().pipeThrough(stream)).arrayBuffer());
}
