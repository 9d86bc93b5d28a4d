/** Distinguishes a new visit to a club's address, which may be sent to the current contest, from a click within. */
import { withoutBase } from "../base.ts";

/** True if the page's root was opened from outside, as by a bookmark or a link in a message, and is still shown. */
export function hasJustArrived(): boolean {
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  const isFromHere = document.referrer.startsWith(`${location.origin}/`);
  if (navigation?.type !== "navigate" || isFromHere) return false;
  return [new URL(navigation.name), location].every(({ pathname }) => withoutBase(pathname) === "/");
}
