/**
 * Guests take part from a browser alone: the browser signs, a node (the host) carries (protocol.md §2 "Guests").
 *
 * HTTP between a guest's browser and its host, all below `/guest/`, at the address that `--guests` names:
 *
 * - `POST /guest/OPERATION` with the request as JSON and, once {@link GuestOperations.enter} has answered, the header `x-dikast` with its
 *   session. Answers as on the node's own page (`index.ts`): JSON, or NDJSON lines where there are news; faults 4xx/5xx with
 *   `{ "error": { "code", "message" } }`.
 * - `GET /guest/events` with the same header: server-sent events, each a {@link PageEvent} as this guest may know it. The library reads them
 *   with `fetch`, because an EventSource sends no header. An event for all guests is one and the same object: encode it once.
 * - `GET /files/PROBLEM/PATH`, `GET /assets/…` and every other `GET`: as on the node's own page, without any session.
 *
 * Pages of the contest's other hosts ask, too, when theirs has died: `/guest/…` allows their origins, with the headers `x-dikast` and
 * `content-type`. Other sites' pages are refused; a program that is no browser names no origin, and may ask.
 */
import type { Hash, NodeId } from "../../model/index.ts";
import type { NewsOf, Operations, ReplyOf, RequestOf } from "./index.ts";

/** Bytes in base64. */
export type Base64 = string;

/** A node that serves guests. */
export interface GuestHost {
  readonly node: NodeId;
  readonly name: string;
  /** `http://192.168.1.7:8080`, the best one first. */
  readonly addresses: readonly string[];
}

/** The node's operations that a guest's host answers as they stand, for that guest: its submissions, what the freeze leaves it. */
export const GUESTS_READ = [
  "status",
  "node",
  "problems",
  "problem-page",
  "submissions",
  "submission",
  "standings",
  "board",
  "peers",
  "clarifications",
  "disputes",
  "life",
  "proof",
] as const satisfies readonly (keyof Operations)[];
export type GuestReads = Pick<Operations, (typeof GUESTS_READ)[number]>;

/**
 * What only the library in the browser (`web/guest/`) asks. `sealed` is for one reader, the host or the guest, whatever carries it
 * (`sealPayload` in `src/model/sealed-box.ts`).
 */
export interface GuestOperations {
  /** Without a session: where this is, and what it takes to come in. */
  readonly invitation: {
    readonly request: object;
    readonly reply: {
      readonly type: "invitation";
      readonly contest: Hash;
      /** As its organizer signed it. */
      readonly manifest: Base64;
      /** Transfers of sages' seats, signed. */
      readonly authorities: readonly Base64[];
      readonly host: GuestHost;
      readonly others: readonly GuestHost[];
      readonly needsToken: boolean;
      /** The contest's time: a browser's clock may be hours off. */
      readonly at: number;
      /** Why nobody can come in now, in a sentence; null: come in. */
      readonly closed: string | null;
    };
  };
  /** Where a guest can go on: asked now and then, because hosts come and go. */
  readonly hosts: {
    readonly request: object;
    readonly reply: {
      readonly type: "hosts";
      readonly host: GuestHost;
      readonly others: readonly GuestHost[];
      readonly closed: string | null;
    };
  };
  /** Proves that the browser has the key: `entry` is a signed `guest-entry`. Every tab, every device and every new host begins so. */
  readonly enter: {
    readonly request: { readonly entry: Base64 };
    readonly reply: {
      readonly type: "entered";
      /** For the header; holds until the host ends, or has forgotten it (`DIKAST_GUEST_UNKNOWN`: enter again). */
      readonly session: string;
      /** Null: a sage has not admitted this key yet. */
      readonly name: string | null;
    };
  };
  /** A signed `register`; the answer is the sage's. Faults: `DIKAST_REJECTED_NAME_TAKEN`, `DIKAST_REJECTED_WRONG_TOKEN`, … */
  readonly register: {
    readonly request: { readonly sealed: Base64 };
    readonly reply: { readonly type: "registered"; readonly name: string };
  };
  /**
   * A signed submission, question or dispute. A submission is answered, and the others are told `sent`, when the message is on the host's
   * disk; from then on the host presents it until the log has it. The same message at two hosts, or twice at one, is one message.
   */
  readonly present: {
    readonly request: { readonly sealed: Base64 };
    readonly news: { readonly type: "sent"; readonly id: Hash };
    readonly reply: ReplyOf<"submit" | "ask" | "dispute"> | { readonly type: "sent"; readonly id: Hash };
  };
  /** `try`, with the request as sealed JSON. One of a guest at a time; the host's own work and the contest's go first. */
  readonly "sealed-try": {
    readonly request: { readonly sealed: Base64 };
    readonly news: NewsOf<"try">;
    readonly reply: ReplyOf<"try">;
  };
  /** The reply of `source`, as sealed JSON. */
  readonly "sealed-source": {
    readonly request: { readonly submission: Hash };
    readonly reply: { readonly type: "sealed"; readonly sealed: Base64 };
  };
  /** The contest's log from a block on, for the browser to check: groups of blocks as they were committed. */
  readonly log: {
    readonly request: { readonly from: number };
    readonly reply: {
      readonly type: "log";
      /** Its certificate; null before the start. */
      readonly roster: Base64 | null;
      readonly groups: readonly Base64[];
      /** There is more. */
      readonly isCut: boolean;
    };
  };
}

/** The switch at an organizer's page that lets its node serve guests; the page's server answers. */
export interface GuestServingOperations {
  readonly guests: {
    readonly request: object;
    readonly reply: {
      readonly type: "guests";
      readonly isOn: boolean;
      /** Why it could not be switched on the last time; null: it could. */
      readonly fault: string | null;
      /** What guests open, the best one first; empty: none is served. */
      readonly addresses: readonly string[];
      /** Guests that this node has seen lately. */
      readonly count: number;
      /** Other nodes that serve guests of this contest. */
      readonly others: readonly GuestHost[];
    };
  };
  readonly "serve-guests": {
    readonly request: { readonly isOn: boolean };
    readonly reply: GuestServingOperations["guests"]["reply"];
  };
}

export type GuestRequestOf<Name extends keyof GuestOperations> = GuestOperations[Name]["request"];
export type GuestReplyOf<Name extends keyof GuestOperations> = GuestOperations[Name]["reply"];
export type GuestReadRequestOf<Name extends keyof GuestReads> = RequestOf<Name>;
