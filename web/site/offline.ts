/** Starts the service worker, which keeps whatever the visitor opens. Browsers allow one only over HTTPS. */
import { signal } from "@preact/signals";
import { logFailure } from "../../system/errors/index.ts";
import { siteUrl } from "./addresses.ts";

/** True once the page's requests go through the service worker. */
export const isKeptOffline = signal(false);

export function keepForOffline(): void {
  const workers = navigator.serviceWorker as ServiceWorkerContainer | undefined;
  if (workers === undefined) return;
  if (workers.controller === null) workers.addEventListener("controllerchange", keepEarlierFiles, { once: true });
  else isKeptOffline.value = true;
  workers.register(siteUrl("service-worker.js")).then(
    // After a forced reload the worker is active, but does not control this page.
    ({ active }) => active?.postMessage("claim"),
    // The site works without it, for example in a private window.
    logFailure("register the service worker"),
  );
}

const keep = async (address: string): Promise<unknown> =>
  await fetch(address).catch(logFailure("save a file for offline use"));

/** The first visit has loaded some files before the worker existed, so they are requested again through it. */
function keepEarlierFiles(): void {
  const since = performance.now();
  const keepAll = async (entries: PerformanceEntryList): Promise<unknown> => {
    const earlier = entries.filter(({ name, startTime }) => startTime < since && /\/(?:assets|data)\//.test(name));
    return await Promise.all(earlier.map(async ({ name }) => await keep(name)));
  };
  new PerformanceObserver((list) => void keepAll(list.getEntries())).observe({ type: "resource" });
  void Promise.all([keep(location.pathname), keepAll(performance.getEntriesByType("resource"))]).then(
    () => (isKeptOffline.value = true),
  );
}
