/** Removes everything that a node's own page has stored, in all of its tabs. */
import { withBase } from "./base.ts";
import { isStorageBlocked, UNSAVED_PROBLEMS } from "./state/settings.ts";

const channel = new BroadcastChannel("dikast-sign-out");

/** Call once at startup. */
export function followSignOut(): void {
  channel.addEventListener("message", clearAndReload);
}

export function clearStorage(): void {
  channel.postMessage(null);
  clearAndReload();
}

function clearAndReload(): void {
  clear();
  // An open editor saves its draft when the page is left.
  addEventListener("pagehide", clear);
  location.replace(withBase("/"));
}

function clear(): void {
  if (isStorageBlocked()) return;
  indexedDB.deleteDatabase(UNSAVED_PROBLEMS);
  for (const name of Object.keys(localStorage)) if (name.startsWith("dikast")) localStorage.removeItem(name);
}
