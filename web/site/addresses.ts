/**
 * Addresses on a static website. A plain server knows nothing of the page's paths, so they follow a question mark:
 * `spring/?/problems/A`. This file has no side effects, so none of it reaches the page of a live contest.
 */
import type { SiteKind } from "../../src/site/index.ts";

/** The files of the statements that have been loaded, by their address on a node. */
export const fileAddresses = new Map<string, string>();

/** The submissions whose sources the site has. */
export const publishedIds = new Set<string>();

export function siteKind(): SiteKind | "list" {
  return document.documentElement.dataset["site"] as SiteKind | "list";
}

/** `path` is relative to the site's root. */
export function siteUrl(path = ""): string {
  return new URL(path, new URL(siteKind() === "list" ? "./" : "../", location.href)).href;
}

/** Where the site has what a node serves at this path. */
export function addressOf(path: string): string {
  if (path.startsWith("/assets/")) return siteUrl(path.slice(1));
  if (path.startsWith("/files/")) return siteUrl(fileAddresses.get(path) ?? "data/missing");
  return location.pathname + (path === "/" ? "" : `?${path}`);
}

/** The inverse, for the page's own paths. Other sites add parameters to the links that they show. */
export function pathAt({ search }: URL): string {
  return /^\?(\/[^&=]*)/.exec(search)?.[1] ?? "/";
}
