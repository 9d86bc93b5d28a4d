/**
 * Keeps the owner's drafts, custom tests and preferences on the node too, so that they follow to another port or
 * browser. For each key the later change wins, and a draft that loses stays among the earlier versions. A
 * program that was edited in this browser is never replaced.
 */
import { logFailure } from "../../system/errors/index.ts";
import { isKeptFor } from "../../protocol/model/page-storage.ts";
import { retrying } from "../../src/guest-client/retrying.ts";
import { heldBack, keepStoredVersion } from "../editor/drafts.ts";
import { isInUse } from "../editor/offers.ts";
import { call } from "../node.ts";
import { loadTexts } from "../texts/index.ts";
import { CHANGED_AT, onWrite, read, write } from "./settings.ts";

const SEND_DELAY_MS = 500;

const unsent = new Set<string>();
let timer: ReturnType<typeof setTimeout> | undefined;

/** Release 0.3.0 noted no times, except inside its drafts. */
function changedAt(key: string): number {
  return Number(read(CHANGED_AT + key) ?? /^\{"at":(\d+)/.exec(read(key) ?? "")?.[1] ?? 0);
}

/** Call this after each hello. It also sends what was typed while the node was away. @throws NodeError */
export async function synchronize(contest: string): Promise<void> {
  onWrite((key) => void (isKeptFor(contest, key) && sendSoon(key)));
  const entries = new Map((await call("page-storage", {})).entries.map((entry) => [entry.key, entry]));
  const lost: (readonly [key: string, text: string])[] = [];
  const offered: typeof lost = [];
  for (const { key, text, at } of entries.values()) {
    const own = read(key);
    if (own === text || !isKeptFor(contest, key)) continue;
    if (own !== null && changedAt(key) >= at) {
      if (read(CHANGED_AT + key) === null) lost.push([key, text]);
      sendSoon(key);
    } else if (isInUse(key)) offered.push([key, text]);
    else if (write(key, text, at)) {
      if (own !== null) lost.push([key, own]);
      dispatchEvent(new StorageEvent("storage", { key, newValue: text }));
    }
  }
  heldBack.value = offered;
  for (const [key, text] of [...lost, ...offered]) keepStoredVersion(key, text);
  for (const key of Object.keys(localStorage)) if (isKeptFor(contest, key) && !entries.has(key)) sendSoon(key);
  await loadTexts();
}

function sendSoon(key: string): void {
  unsent.add(key);
  timer ??= setTimeout(() => void send(), SEND_DELAY_MS);
}

async function send(): Promise<void> {
  for (const key of unsent) {
    unsent.delete(key);
    const text = read(key);
    if (text === null) continue;
    const entry = { key, text, at: changedAt(key) };
    // After an outage the browser still has it, and the next hello tries again.
    await retrying(async () => await call("store-for-page", entry)).catch(logFailure("copy a draft to the node"));
  }
  timer = undefined;
}
