/** Sessions of browsers that have proved that they hold a guest's key. */
import { randomBytes } from "node:crypto";
import { monotonicTime } from "../../../system/clock/index.ts";
import {
  codec,
  type ContestId,
  countersignatureHolds,
  decodeMessage,
  GUEST_ENTRY_KIND,
  guestEntry,
  type NodeId,
  type SignedMessage,
  type Verifier,
  verifyMessage,
} from "../../../protocol/model/index.ts";
import { ApiError, malformed } from "../client/errors.ts";
import { isReplacedLogin } from "../handlers/logins.ts";
import type { ServiceNode } from "../handlers/node-info.ts";
import { deviceIdOf } from "../handlers/presence.ts";

/** Each tab has a session. The least recently used one is dropped first, and its browser enters again. */
const SESSIONS_MAX = 10_000;
const ENTRY_BYTES_MAX = 1_024;
/** The browser takes the time from its host. */
const LATE_MS_MAX = 60_000;
/** A guest counts as present for this long after a request. */
const PRESENT_MS = 120_000;

interface Session {
  readonly guest: NodeId;
  /** The login key that countersigned the entry. */
  readonly login: NodeId | undefined;
  readonly device: string;
  usedMs: number;
}

export class GuestSessions {
  readonly #contest: ContestId;
  readonly #host: NodeId;
  readonly #verifier: Verifier;
  readonly #sessions = new Map<string, Session>();

  constructor(contest: ContestId, host: NodeId, verifier: Verifier) {
    this.#contest = contest;
    this.#host = host;
    this.#verifier = verifier;
  }

  /** @throws ApiError */
  enter(entry: Uint8Array, now: number, device = ""): { readonly guest: NodeId; readonly session: string } {
    const { message, body } = this.#decode(entry);
    if (Math.abs(body.at - now) > LATE_MS_MAX)
      throw new ApiError("DIKAST_GUEST_CLOCK", "this entry was signed too long ago; reload the page");
    if (
      !verifyMessage(this.#verifier, this.#contest, message) ||
      !countersignatureHolds(this.#verifier, this.#contest, guestEntry, body)
    )
      throw new ApiError("DIKAST_GUEST_FORGED", "this entry was not signed with the guest's key");
    const session = randomBytes(24).toString("base64url");
    this.#sessions.set(session, {
      guest: message.signer,
      login: body.login?.key,
      device: deviceIdOf(this.#contest, device),
      usedMs: monotonicTime(),
    });
    const [oldest] = this.#sessions.keys();
    if (this.#sessions.size > SESSIONS_MAX && oldest !== undefined) this.#sessions.delete(oldest);
    return { guest: message.signer, session };
  }

  #decode(entry: Uint8Array): { readonly message: SignedMessage; readonly body: codec.ShapeOf<typeof guestEntry> } {
    const message = decodeMessage(entry, ENTRY_BYTES_MAX);
    const body = message && codec.decode(guestEntry, message.body, ENTRY_BYTES_MAX);
    if (message?.kind !== GUEST_ENTRY_KIND || body?.host !== this.#host)
      throw malformed("the entry is invalid or was made for another host");
    return { message, body };
  }

  /** @throws ApiError if the session is unknown */
  guestOf(session: string | null): NodeId {
    const known = session === null ? undefined : this.#sessions.get(session);
    if (known === undefined || session === null)
      throw new ApiError("DIKAST_GUEST_UNKNOWN", "this browser has no session with this host");
    known.usedMs = monotonicTime();
    // Keeps the map in order of last use.
    this.#sessions.delete(session);
    this.#sessions.set(session, known);
    return known.guest;
  }

  /** Like {@link guestOf}, but it is not a use of the session. */
  peek(session: string | null): NodeId | undefined {
    return this.#sessions.get(session ?? "")?.guest;
  }

  /** Empty if the client has named no device. */
  deviceOf(session: string | null): string {
    return this.#sessions.get(session ?? "")?.device ?? "";
  }

  /** Whether the session was opened with a login that has been reset since. */
  isReset(session: string | null, node: ServiceNode): boolean {
    const known = session === null ? undefined : this.#sessions.get(session);
    if (known === undefined) return false;
    if (node.organizing.access.isOutdated(known.guest, known.login)) return true;
    const logged = node.state.live?.ledger.administration.teams.get(known.guest)?.login;
    // A new login that the log lacks has to wait, because its submissions would be refused for good.
    return (logged !== undefined && logged !== known.login) || isReplacedLogin(node, known.guest, known.login);
  }

  /** The keys that have made a request recently. */
  get present(): readonly NodeId[] {
    const since = monotonicTime() - PRESENT_MS;
    return [...new Set([...this.#sessions.values()].flatMap(({ guest, usedMs }) => (usedMs >= since ? [guest] : [])))];
  }

  clear(): void {
    this.#sessions.clear();
  }
}
