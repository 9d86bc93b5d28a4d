/**
 * The request and the reply of `POST /guest/contests`, which the guests' server answers for all its contests.
 *
 * To a caller on another machine, the server names only the contests that the caller knows or may join.
 */
import * as v from "valibot";
import { KNOWN_CONTESTS_MAX } from "../../../protocol/model/contest-path.ts";
import { LOGIN_BYTES_MAX } from "../../../protocol/model/login.ts";
import { base64, text } from "./schemas.ts";

/** An entry code as it was typed, or a link's token. */
export const typedCode = text(100);

export const listRequest = v.object({
  /** The ids of the contests that this browser has been in. */
  known: v.optional(v.pipe(v.array(text(64)), v.maxLength(KNOWN_CONTESTS_MAX)), []),
  /** An entry code or a token in UTF-8, encrypted for the `codeReaders` of an earlier reply. */
  code: v.optional(v.pipe(base64, v.maxLength(LOGIN_BYTES_MAX))),
  /** A `loginRequest`, encrypted for the `readers` of an earlier reply. */
  login: v.optional(v.pipe(base64, v.maxLength(LOGIN_BYTES_MAX))),
});

export type ListRequest = v.InferOutput<typeof listRequest>;

/** A row of the guests' home page. */
export interface ListedContest {
  /** The contest's id. */
  readonly contest: string;
  readonly name: string;
  readonly stage: "upcoming" | "running" | "finished";
  /** Whether teams sign in with a username and a password. Null while the contest is closed on this machine. */
  readonly hasLogins: boolean | null;
  /** The contests that this one has replaced before their start. */
  readonly replaces?: readonly string[];
}

export interface ContestList {
  readonly type: "contests";
  readonly contests: readonly ListedContest[];
  /** Only if the list may be incomplete: the nodes for which to encrypt a login. */
  readonly readers?: readonly string[];
  /** The same for an entry code or a token. */
  readonly codeReaders?: readonly string[];
  /** The contests in which the request's code or login works. */
  readonly found?: readonly string[];
  /** Only on the host's network. When it changes, a login may find a new contest. */
  readonly revision?: string;
}
