/**
 * What a visitor needs for each route, operation and event of the guests' address. Whatever has no row is denied, on
 * every host and over every transport. Reading needs what joining needs.
 *
 * A browser gets a session by proving that it has a key. An exam may tie a login to one device, which then has the
 * team's place.
 */
import type { StreamEvent } from "./types.ts";

export type Need =
  /** It is the same on every machine, or shows only what the caller has proved to know. */
  | "nothing"
  /** The contest's id, as in its link. On the contest's own network, the bare address will do. */
  | "address"
  /** A name with a secret in it, which only members are told. */
  | "secret-name"
  /** A session. Anyone can make up a key for one, so the reply says nothing about other people or the problems. */
  | "key"
  /** A session of someone who has registered or signed in. In a contest that anyone may join, any session. */
  | "membership";

/**
 * What a request does with the contest, for an exam's rules and the limits on logins.
 *
 * - `work`: it reads or solves the problems. Only this takes the team's place or counts as an attempt.
 * - `hints`: it reads texts that may give the problems away.
 * - `overview`: it reads times and results, as a pupil's home page does for every contest in the background.
 * - `delivery`: it brings work that a browser has saved, and learns nothing.
 */
export type Purpose = "work" | "hints" | "overview" | "delivery";

export interface Access {
  readonly needs: Need;
  /** Omitted if the request works from any device and address. */
  readonly purpose?: Purpose;
}

/** What the guests' server answers itself. A path that ends in a slash stands for everything below it. */
export const ROUTE_ACCESS = {
  /** The page's frame. It names a contest only at that contest's address. */
  page: "nothing",
  "/assets/": "nothing",
  "/install/": "nothing",
  /** Only the contestant's part. */
  "/manual/": "nothing",
  "service worker": "nothing",
  "/guest/contests": "nothing",
  "/guest/handshake": "address",
  "/guest/entry-code": "address",
  "/guest/host-card": "address",
  "/guest/echo": "address",
  "/toolchains/": "address",
  "nodes' WebSocket": "address",
  "/guest/problem-file": "secret-name",
  "/sealed/": "secret-name",
  "/unsubscribe/": "secret-name",
  "/guest/events": "membership",
  "/guest/poll": "membership",
} as const satisfies Record<string, Need>;

export type GuestRoute = keyof typeof ROUTE_ACCESS;

const OVERVIEW = { needs: "membership", purpose: "overview" } as const;
const HINTS = { needs: "membership", purpose: "hints" } as const;
const WORK = { needs: "membership", purpose: "work" } as const;

export const OPERATION_ACCESS: ReadonlyMap<string, Access> = new Map(
  Object.entries<Access>({
    invitation: { needs: "address" },
    enter: { needs: "address" },
    login: { needs: "address" },
    account: { needs: "address" },
    register: { needs: "key" },
    // Before the start, the host that a page moves to does not know the guest. The new page has no key yet.
    "leave-secret": { needs: "key" },
    "take-secret": { needs: "address" },

    // On a shared computer, these send work that someone else left in the browser. Their handlers apply the limits to
    // its author. Checking only the caller would let in the work of a login that is tied to another device.
    deliver: { needs: "key" },
    "save-drafts": { needs: "key" },
    // A host that was restored from a backup may have forgotten the guest, who returns with these.
    "compare-copies": { needs: "key", purpose: "overview" },
    "give-back": { needs: "key", purpose: "overview" },
    present: { needs: "key", purpose: "work" },
    "pass-grants": OVERVIEW,

    // A page that is refused here must still find another host.
    hosts: { needs: "membership" },
    carriers: { needs: "membership" },
    "open-channel": { needs: "membership" },

    board: OVERVIEW,
    "board-filters": OVERVIEW,
    "board-part": OVERVIEW,
    classroom: OVERVIEW,
    disputable: OVERVIEW,
    "ghost-board": OVERVIEW,
    life: OVERVIEW,
    node: OVERVIEW,
    "own-drafts": OVERVIEW,
    peers: OVERVIEW,
    practice: OVERVIEW,
    "practice-attempts": OVERVIEW,
    "practice-list": OVERVIEW,
    problems: OVERVIEW,
    "result-check": OVERVIEW,
    "result-notes": OVERVIEW,
    rules: OVERVIEW,
    "sealed-grades": OVERVIEW,
    "sealed-source": OVERVIEW,
    "solutions-state": OVERVIEW,
    season: OVERVIEW,
    standings: OVERVIEW,
    status: OVERVIEW,
    submissions: OVERVIEW,
    upsolved: OVERVIEW,
    usage: OVERVIEW,
    venue: OVERVIEW,

    clarifications: HINTS,
    "practice-page": HINTS,
    "practice-submit": HINTS,
    "test-detail": HINTS,

    disputes: WORK,
    "failed-test": WORK,
    file: WORK,
    log: WORK,
    network: WORK,
    "problem-page": WORK,
    proof: WORK,
    "run-kit": WORK,
    "sealed-try": WORK,
    solution: WORK,
    solutions: WORK,
    statement: WORK,
    submission: WORK,
    "verdict-proof": WORK,
  }),
);

/** An open page works on the contest. */
export const STREAM_ACCESS: Access = { needs: ROUTE_ACCESS["/guest/events"], purpose: "work" };

/** The events that a stream may carry to a guest. */
export const GUEST_EVENTS: ReadonlySet<StreamEvent["type"]> = new Set([
  "hello",
  "status",
  "status-patch",
  "statements",
  "notice",
  "submission",
  "standings",
  "changed",
  "probe",
  "ended",
] as const);
