/**
 * The state of a page's connection to the contest. `Hosts` owns the paths and makes every step; banners and retries
 * only read the state.
 *
 * ```
 * connecting ──entered──▶ home | standby | carried ◀──entered── offline
 *      └────────────── no path answers, from any state ──────────────▶┘
 * ```
 */
import type { GuestHost } from "../api/operations/guests.ts";

/** One way to one machine of the contest. */
export interface Path {
  readonly host: GuestHost;
  readonly via: "address" | "channel";
  /** It leads to the machine that served the page, perhaps because only that machine's address has failed. */
  readonly isHomeHost: boolean;
}

export type ConnectionState =
  /** No host has answered yet, and not all have been tried. */
  | { readonly name: "connecting" }
  /** The host that served the page answers, so a reload works. */
  | { readonly name: "home"; readonly path: Path }
  /** Another of the organizer's machines answers. It is a full host. */
  | { readonly name: "standby"; readonly path: Path }
  /** Only a contestant's machine answers. It is a rival, so the page never navigates there unasked. */
  | { readonly name: "carried"; readonly path: Path }
  /** No path answers. */
  | { readonly name: "offline" };

export type ConnectionEvent =
  /** A session was opened, and is now in use. `isHome` wins: a guest who opened a contestant's page chose that. */
  | { readonly type: "entered"; readonly path: Path; readonly isHome: boolean; readonly isOrganizers: boolean }
  /** The host in use has named its addresses again. */
  | { readonly type: "described"; readonly host: GuestHost }
  | { readonly type: "exhausted" };

export function nextState(state: ConnectionState, event: ConnectionEvent): ConnectionState {
  switch (event.type) {
    case "entered":
      if (event.isHome) return { name: "home", path: event.path };
      return { name: event.isOrganizers ? "standby" : "carried", path: event.path };
    case "described":
      // The reply may have outlived its session.
      if (!("path" in state) || state.path.host.node !== event.host.node) return state;
      return { ...state, path: { ...state.path, host: event.host } };
    case "exhausted":
      return state.name === "offline" ? state : { name: "offline" };
  }
}

/** The path in use, if there is one. */
export function pathOf(state: ConnectionState): Path | undefined {
  return "path" in state ? state.path : undefined;
}
