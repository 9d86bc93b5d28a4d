/**
 * What guests' pages have found out about their paths to other machines, and how the organizer is told.
 *
 * A second path lets a guest keep submitting if the machine that serves her fails. It is another machine's web address,
 * or a channel, which is a WebRTC connection to a node. To open a channel, a browser learns its public address from a
 * STUN server.
 */

/** A page reports this many of the latest periods in which it has worked through contestants' nodes. */
export const CARRIED_PERIODS_MAX = 3;

/** Why a page has no channel, as far as it can tell. */
export const CHANNEL_FAULTS = ["no-stun", "no-udp", "routers", "refused", "no-webrtc"] as const;
export type ChannelFault = (typeof CHANNEL_FAULTS)[number];

/** With `works`, the page has an open channel, or another machine has answered it at a web address. */
export type SecondPath = "works" | "untested" | ChannelFault;

/** With `no-machine`, the contest has no other machine that the page could reach. */
export type PathFault = ChannelFault | "no-machine";

export interface SecondPaths {
  /** How many guests are at this machine now. */
  readonly guests: number;
  readonly withSecondPath: number;
  /** How many have tried and have none, by cause. The rest are still trying. A running 0.10.0 omits it. */
  readonly without?: Readonly<Partial<Record<PathFault, number>>>;
}

/** The sentences in English. The page has them in each of its languages. */
export const SECOND_PATH_TEXTS = {
  count: (withSecondPath: number, guests: number): string =>
    `Guests who can keep submitting through another machine: ${withSecondPath} of ${guests}.`,
  without: (count: number, reason: string): string => `${count} cannot, because ${reason}`,
  reasons: {
    "no-machine": "no other machine takes browsers. A second computer would help.",
    "no-stun": "the contest has no STUN server for their network. Choosing one would help.",
    "no-udp":
      "no STUN server answers them. Their network may block UDP, or the server's UDP port may be closed. Opening UDP, or a second computer with a public link, would help.",
    routers:
      "the routers between them and the other machines let no connection through. A second computer with a link that they can open would help.",
    refused: "the other machines are full or do not answer. Another computer would help.",
    "no-webrtc":
      "their browser has no WebRTC. Another browser, or a second computer with a link that they can open, would help.",
  },
};

/** One line with the count, and one for each cause. */
export function secondPathLines(
  { guests, withSecondPath, without = {} }: SecondPaths,
  texts = SECOND_PATH_TEXTS,
): readonly string[] {
  const faults = Object.entries(without) as readonly [PathFault, number][];
  return [
    texts.count(withSecondPath, guests),
    ...faults.map(([fault, count]) => texts.without(count, texts.reasons[fault])),
  ];
}
