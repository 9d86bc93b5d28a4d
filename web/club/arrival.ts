/** Tells a visit to the club's address from a step between its pages. */
import { withoutBase } from "../base.ts";

/** True if this page's front was opened by a typed address, a bookmark or a link in a message. */
export function hasJustArrived(): boolean {
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  const isFromHere = document.referrer.startsWith(`${location.origin}/`);
  if (navigation?.type !== "navigate" || isFromHere) return false;
  return [new URL(navigation.name), location].every(({ pathname }) => withoutBase(pathname) === "/");
}
