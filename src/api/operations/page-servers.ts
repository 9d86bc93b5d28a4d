/** Operations that a page server answers itself, because they concern listeners or a node that has no contest yet. */
import type { ListedContest } from "../../node/directory/index.ts";
import type { GuestHost, HelperScope } from "../views/index.ts";

/** The first page, which `dikast web` shows before the node has joined a contest. */
export interface FirstPageOperations {
  /** Decodes an invite without using it. */
  readonly invite: {
    readonly request: { readonly text: string };
    readonly reply: {
      readonly type: "invite";
      readonly contest: string;
      readonly sages: readonly string[];
      readonly needsName: boolean;
    };
  };
  readonly join: {
    readonly request: { readonly text: string; readonly name: string };
    readonly reply: { readonly type: "joined" };
  };
  /** Lists this data directory's contests and, with `look`, those on the local network, whose names are untrusted. */
  readonly contests: {
    readonly request: { readonly look: boolean };
    readonly reply: {
      readonly type: "contests";
      /** False if the settings forbid searching the local network. */
      readonly looks: boolean;
      readonly earlier: readonly {
        readonly contest: string;
        readonly name: string | null;
        /** True if this data directory's node is the contest's sage. */
        readonly organizes: boolean;
        readonly displayName: string | null;
        readonly lastUsedAt: number | null;
      }[];
      readonly nearby: readonly { readonly contest: string; readonly name: string; readonly invite: string | null }[];
    };
  };
  /** Downloads a contest directory and returns its verified entries. An empty `url` means the configured one. */
  readonly directory: {
    readonly request: { readonly url: string };
    readonly reply: {
      readonly type: "directory";
      readonly url: string;
      readonly contests: readonly ListedContest[];
      /** The number of entries that failed verification. */
      readonly invalid: number;
    };
  };
  readonly continue: { readonly request: { readonly contest: string }; readonly reply: { readonly type: "joined" } };
}

/** Helpers' links, which organizers create on their page. */
export interface HelperOperations {
  readonly helpers: {
    readonly request: object;
    readonly reply: {
      readonly type: "helpers";
      /** Whether links work only on this machine or in its network. */
      readonly place: "machine" | "network";
      readonly port: number;
      /** This machine's addresses. A link is `http://HOST:PORT/?token=TOKEN`. */
      readonly hosts: readonly string[];
      readonly links: readonly {
        readonly id: string;
        readonly name: string;
        readonly scopes: readonly HelperScope[];
        readonly token: string;
      }[];
    };
  };
  /** `place` applies to all links from now on. */
  readonly "invite-helper": {
    readonly request: {
      readonly name: string;
      readonly scopes: readonly HelperScope[];
      readonly place: "machine" | "network";
    };
    readonly reply: HelperOperations["helpers"]["reply"];
  };
  readonly "dismiss-helper": {
    readonly request: { readonly id: string };
    readonly reply: HelperOperations["helpers"]["reply"];
  };
  /** Tells a helper's page whose link it is and what it may do. */
  readonly helper: {
    readonly request: object;
    readonly reply: { readonly type: "helper"; readonly name: string; readonly scopes: readonly HelperScope[] };
  };
}

/** The switch on an organizer's page that makes the node serve guests. */
export interface GuestServingOperations {
  readonly guests: {
    readonly request: object;
    readonly reply: {
      readonly type: "guests";
      readonly isOn: boolean;
      /** Why the last attempt to switch it on failed, or null. */
      readonly fault: string | null;
      /** Why browsers will not trust the certificate, or null. */
      readonly warning: string | null;
      /** The URLs that guests open, best first. Empty while it is off. */
      readonly addresses: readonly string[];
      /** The number of guests that this node has seen recently. */
      readonly count: number;
      /** The other nodes that serve guests of this contest. */
      readonly others: readonly GuestHost[];
    };
  };
  readonly "serve-guests": {
    readonly request: { readonly isOn: boolean };
    readonly reply: GuestServingOperations["guests"]["reply"];
  };
}
