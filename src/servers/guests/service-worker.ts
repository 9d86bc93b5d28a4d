/** The script that lets a guest's page be reloaded while its host is off (`web/guest-views/offline.ts`). */

export const SERVICE_WORKER_PATH = "/service-worker.js";

/**
 * The page stores its own copy, so this only reads. It leaves every request alone but a page's, and the files of a
 * page that it had to take from the copy. Those are in the browser's ordinary cache, which a reload may bypass.
 */
export const SERVICE_WORKER = `const NETWORK_MS = 4000;
const ROOT = self.registration.scope;
let isOffline = false;

self.addEventListener("install", () => self.skipWaiting());
self.addEventListener("fetch", (event) => {
  const { url, method, destination } = event.request;
  if (method !== "GET" || !url.startsWith(ROOT)) return;
  const [, base = "", linkDigits, rest] = /^(c\\/[0-9a-f]{12})?([0-9a-f]{20})?\\/?([^?#]*)/.exec(url.slice(ROOT.length));
  // The copy works only at the page's own address, to which the host would send the link too.
  if (destination === "document" && linkDigits !== undefined) event.respondWith(Response.redirect(ROOT + base + "/" + rest));
  else if (destination === "document" && !/^(home|files|install|manual|unsubscribe)\\b|\\./.test(rest))
    event.respondWith(pageFor(event.request, ROOT + base));
  else if (isOffline && rest.startsWith("assets/")) event.respondWith(fetch(url, { cache: "force-cache" }));
});

async function pageFor(request, address) {
  const fetching = fetch(request);
  const copy = await caches.match(address, { cacheName: "dikast-pages" });
  if (copy === undefined) return await fetching;
  // A sleeping host never answers, and a proxy answers for a host that is off.
  const timeout = new Promise((resolve) => setTimeout(resolve, NETWORK_MS));
  const response = await Promise.race([fetching.catch(() => undefined), timeout]);
  isOffline = response === undefined || response.status >= 500;
  return isOffline ? copy : response;
}
`;
