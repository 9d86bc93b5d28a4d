/** The page's inline script, which recovers when its stylesheet or its first script cannot be loaded. */
import { createHash } from "node:crypto";

/**
 * A browser never requests a failed module again, so the page reloads once its host answers. Nothing has been typed
 * by then. The translations are in the scripts that are missing, so the message is in English. A host that
 * has been upgraded in the meantime answers with 404.
 */
export const STARTUP_SCRIPT = `addEventListener("error", async ({ target }) => {
  const pause = () => new Promise((resolve) => setTimeout(resolve, 1000 + 1000 * Math.random()));
  if (target.rel === "stylesheet") return target.replaceWith(await pause().then(() => target.cloneNode()));
  if (target.type !== "module") return;
  document.getElementById("page").innerHTML = '<p class="empty" role="status">The page could not be loaded. Trying again…</p>';
  const ask = () => fetch(target.src + "?" + Date.now(), { cache: "no-store", signal: AbortSignal.timeout(20000) });
  do await pause();
  while (!(await ask().then(({ ok, status }) => ok || status === 404, () => false)));
  location.reload();
}, true);`;

/** Allows the script in a content security policy. */
export const STARTUP_SCRIPT_SOURCE = `'sha256-${createHash("sha256").update(STARTUP_SCRIPT).digest("base64")}'`;
