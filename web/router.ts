/** Client-side routing. A click on an ordinary link switches the view without loading a page. */
import { computed, signal } from "@preact/signals";

const location_ = signal(pathOf(location.href));

/** Paths of earlier releases, which bookmarks still use. */
const RENAMED = /^\/evening(?=\/|$)/;

/** `["problems", "A"]` for `/problems/A`. */
export const route = computed<readonly string[]>(() =>
  location_.value
    .replace(RENAMED, "/dashboard")
    .split("/")
    .filter((part) => part !== "")
    .map(decoded),
);

export function go(path: string, how: "push" | "replace" = "push"): void {
  if (path === location_.value) return;
  if (how === "push") history.pushState(null, "", path);
  else history.replaceState(null, "", path);
  location_.value = pathOf(location.href);
  if (how === "push") scrollTo(0, 0);
}

/** Call once at startup. */
export function startRouter(): void {
  addEventListener("popstate", () => (location_.value = pathOf(location.href)));
  document.addEventListener("click", (event) => {
    if (event.defaultPrevented || event.button !== 0 || event.metaKey || event.ctrlKey || event.shiftKey) return;
    const link = event.target instanceof Element ? event.target.closest("a") : null;
    if (link === null || link.target !== "" || link.hasAttribute("download")) return;
    if (link.origin !== location.origin || /^\/(files|node|assets)\//.test(link.pathname)) return;
    if (link.hash !== "" && link.pathname === location.pathname) return;
    event.preventDefault();
    go(link.pathname);
  });
}

function pathOf(address: string): string {
  return new URL(address).pathname;
}

function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}
