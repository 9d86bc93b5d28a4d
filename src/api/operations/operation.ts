/**
 * What an operation's contract consists of. Clients get their types from the contracts, and `router.ts` enforces them.
 * Browsers can load every file in this folder.
 */
import type * as v from "valibot";
import type { SageNotice } from "../../../sage/index.ts";
import type { Notice } from "../../../sessions/index.ts";
import type { HelperScope } from "../views/index.ts";
import type { nothing } from "./schemas.ts";

export type Role =
  /** The person who runs the node, through its page, the socket or a token. */
  | "owner"
  /** The owner of a node that may issue admin commands. */
  | "organizer"
  /** A program on the local socket. Operations that write to any path are restricted to this role. */
  | "socket"
  /** A browser that has proved that it holds a guest's key. */
  | "guest"
  /** A browser at the guests' address that has proved nothing yet. */
  | "visitor"
  | `helper:${HelperScope}`;

/** What can make a reply stale: a notice of the machines or of the node, or a change that the event hub detects. */
export type Trigger =
  | Notice["type"]
  | SageNotice["type"]
  | "problem-changed"
  | "damage-changed"
  | "disk-changed"
  | "battery-changed"
  | "load-changed"
  | "network-changed"
  | "desk-changed"
  | "forum-changed"
  | "solutions-changed"
  | "freeze-changed"
  | "phase-changed"
  /** The statements and the scoreboard have opened to the viewer. */
  | "access-changed"
  | "standings-changed";

export interface Contract {
  /** Omitted if the request has no fields. */
  readonly request?: v.GenericSchema;
  /** Omitted if the handler returns nothing. The reply is then `{ type: "done" }`. */
  readonly reply?: Typed<unknown>;
  /** The updates that may precede the reply. */
  readonly progress?: Typed<unknown>;
  readonly allow: readonly Role[];
  /** Open pages are told to read the operation again when one of these happens. */
  readonly invalidatedBy?: readonly Trigger[];
  /**
   * - `online`: it signs something or needs other machines, so the contest must be running.
   * - `complete`: it hands out results, so no part of the log may be missing after damage.
   * - `window-open`: it gives the problems or the scoreboard away, so a guest's individual window must have opened.
   */
  readonly when?: "online" | "window-open" | "complete";
  /**
   * A node that has signed in as a team sends the rows that allow guests to the team's client. `signs` adds a row that
   * the client signs or decrypts itself, and `local` keeps one that describes this machine. With individual windows
   * the problems open for the team but not for its node, and then the rows with `if-sealed` go to the client too.
   */
  readonly team?: "signs" | "local" | "if-sealed";
  /** A guest's request may carry source code. All others are small. */
  readonly isLarge?: true;
  /** All guests get the same reply, so it is computed once until something in `invalidatedBy` happens. */
  readonly isCached?: true;
}

/** Contracts by the names of their operations. */
export type Contracts = Readonly<Record<string, Contract>>;

type Typed<T> = { readonly value?: T };

/** Declares a type that the compiler checks in handlers and clients. Only requests are validated at run time. */
export function typed<T>(): Typed<Readonly<T>> {
  return {};
}

export type SchemaOf<C> = C extends { readonly request: infer Schema extends v.GenericSchema }
  ? Schema
  : typeof nothing;

type Frozen<T> = T extends string | number | boolean | null | undefined
  ? T
  : T extends readonly (infer Item)[]
    ? readonly Frozen<Item>[]
    : { readonly [Key in keyof T]: Frozen<Exclude<T[Key], undefined>> };

/** The types that a client sees for each operation. */
export type TypesOf<Table extends Contracts> = {
  readonly [Name in keyof Table]: {
    readonly request: Frozen<v.InferInput<SchemaOf<Table[Name]>>>;
    readonly progress: Table[Name] extends { readonly progress: Typed<infer Progress> } ? Progress : never;
    readonly reply: Table[Name] extends { readonly reply: Typed<infer Reply> } ? Reply : { readonly type: "done" };
  };
};
