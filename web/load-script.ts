/** Loads a script, however many attempts that takes. The build turns every `import()` into a call of `loadScript`. */
import { working } from "../system/clock/index.ts";
import { inQueue } from "../src/guest-client/connections.ts";
import { retryWaitMs } from "../src/guest-client/retrying.ts";
import { logFailure } from "../system/errors/index.ts";
import { setWaiting } from "./state/waiting.ts";

/** Someone is waiting for the view, so the pauses stay short. */
const RETRIES = { firstMs: 500, limitMs: 5_000 };
/** Each attempt gets this much longer than the one before, so that a slow line finishes too. */
const TIMEOUT_MS = 20_000;
/** A script that fails again so soon after a reload is broken, and reloading would become a loop. */
const RELOAD_EVERY_MS_MIN = 30_000;

const preloaded = document.querySelectorAll<HTMLLinkElement>("link[rel=modulepreload]");
const downloads = new Map(Array.from(preloaded, ({ href }) => [href, Promise.resolve()]));

const addressOf = (name: string): string => new URL(name, import.meta.url).href;

/**
 * A browser remembers a failed `import()` until the page is reloaded. So the files are first downloaded into its
 * cache, which can be repeated.
 */
async function loadScript(name: string, ...imports: readonly string[]): Promise<unknown> {
  await working(name, Promise.all([name, ...imports].map(addressOf).map(downloadOnce)));
  try {
    return await working(name, import(addressOf(name)));
  } catch (error) {
    // Preloading has failed, or this browser has no cache.
    if (error instanceof TypeError) await reloadFor(addressOf(name));
    throw error;
  }
}

async function downloadOnce(address: string): Promise<void> {
  if (!downloads.has(address)) downloads.set(address, download(address, "force-cache"));
  await downloads.get(address);
}

async function download(address: string, cache: RequestCache): Promise<void> {
  for (let attempt = 1; !(await isAnswered(address, attempt === 1 ? cache : "reload", attempt)); attempt += 1) {
    setWaiting(address, "script");
    await new Promise((resolve) => setTimeout(resolve, retryWaitMs(attempt - 1, RETRIES)));
  }
  setWaiting(address, null);
}

async function isAnswered(address: string, cache: RequestCache, attempt: number): Promise<boolean> {
  const read = async (signal: AbortSignal | null = null): Promise<boolean> => {
    const response = await fetch(address, { cache, signal });
    await response.arrayBuffer();
    return response.status < 500 && response.status !== 429;
  };
  try {
    return await inQueue(address, "read", read, AbortSignal.timeout(attempt * TIMEOUT_MS));
  } catch (error) {
    logFailure("download a script")(error);
    return false;
  }
}

/** Drafts and undelivered work are in the browser's storage, so a reload loses neither. */
async function reloadFor(address: string): Promise<void> {
  // Without its host, the page would not come back. The service worker has no copy of this address.
  await download(`${address}?${Date.now()}`, "no-store");
  const key = `dikast/reloaded/${address}`;
  if (Date.now() - Number(sessionStorage.getItem(key)) < RELOAD_EVERY_MS_MIN) return;
  sessionStorage.setItem(key, String(Date.now()));
  location.reload();
}

/** Call this before the first `import()`. */
export function startScriptLoader(): void {
  Object.assign(globalThis, { loadScript });
}
