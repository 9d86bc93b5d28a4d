/**
 * Finds contests on the local network by DNS-SD over mDNS (`_dikast._tcp.local`). A sage answers queries, and the first
 * page sends one when the user presses its button.
 *
 * ```ts
 * const telling = new Telling({ listen, contest: () => ({ contest, name, sage, isOpen }), onFault });
 * const contests = await lookNearby();
 * ```
 */
export { lookNearby } from "./looking.ts";
export type { NearbyContest } from "./records.ts";
export { Telling } from "./telling.ts";
