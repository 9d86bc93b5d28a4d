/**
 * A guest's session with one host.
 *
 * To enter, the browser fetches the host's invitation, which has the manifest and the other hosts. It gives the host a
 * secret, which encrypts all further calls. It then signs an entry with the guest's key, and so has a session.
 * `authorities` are the signed transfers that say which machines are the sages now. Behind a load balancer, a guest's
 * home is the machine that has her session.
 */
import { currentTime, setTimeout, timeoutSignal } from "../../system/clock/index.ts";
import type { GuestOperations, GuestReplyOf, GuestRequestOf } from "../api/operations/guests.ts";
import type { LoginRefusal, PageEvent } from "../api/operations/index.ts";
import { type ContestId, type NodeId, parseHash } from "../../protocol/model/ids.ts";
import { hashOfText } from "../../protocol/model/hashing.ts";
import { sealPayload } from "../../protocol/model/sealed-box.ts";
import { authority, AUTHORITY_BYTES_MAX, Seats } from "../../protocol/model/messages/authority.ts";
import { decode } from "../../protocol/model/codec.ts";
import { type Manifest, openManifest } from "../../protocol/model/messages/manifest.ts";
import { decodeMessage, encodeMessage, nobleVerifier, type SignedMessage } from "../../protocol/model/signing.ts";
import { CALL_SECRET_BYTES } from "../../protocol/model/sealed-call.ts";
import { READ_LANES } from "../../protocol/model/read-lanes.ts";
import { inQueue } from "./connections.ts";
import { type Endpoint, type Send, sendPatiently, urlOf } from "./http.ts";
import { readEvents } from "./http-events.ts";
import { sealing, shakeHands } from "./sealed-calls.ts";
import { answerIn, reading, UNREACHABLE, NodeError } from "./transport.ts";
import { fromBase64, toBase64 } from "../../protocol/model/base64.ts";
import { type GuestKey, secretBytes } from "./key.ts";
import { entryTo } from "./messages.ts";
import { applyPatch } from "../../protocol/model/json-patch.ts";
import { FETCH_ERRORS, logRoutine } from "../../system/errors/index.ts";
import type { Status } from "../../sessions/index.ts";

/** A host that is switched off never answers, but one that a whole class enters at once is slow. */
export const ENTER_MS_MAX = 20_000;
/** The host sends a keepalive every few seconds. */
const SILENCE_MS_MAX = 20_000;
/** Browsers allow 64 KiB for all requests that outlive their page. */
const KEEPALIVE_CHARACTERS_MAX = 30_000;

export type { Send };

const overHttp: Send = async (url, options) => await fetch(url, options);

type Invitation = GuestReplyOf<"invitation">;
/** The session's name stays at the host. */
type Entered = Omit<GuestReplyOf<"enter">, "session">;

export interface Contest {
  readonly id: ContestId;
  readonly manifest: Manifest;
  readonly manifestMessage: SignedMessage;
  readonly authorities: readonly SignedMessage[];
}

/** What a page needs to keep signing after a reload without a host. It is plain JSON, and has no secret. */
export interface SavedConnection {
  readonly address: string;
  readonly invitation: Invitation;
  readonly offsetMs: number;
  readonly name: string | null;
}

export class HostConnection {
  readonly address: string;
  readonly invitation: Invitation;
  /** `Hosts` adds the transfers that this browser knows from elsewhere. */
  contest: Contest;
  /** The contest clock minus the local clock. */
  offsetMs: number;
  /** The guest's name. Null until a sage has admitted her key. */
  readonly name: string | null;
  /** True if the key belongs to a login that has been reset. */
  readonly isReset: boolean;
  /** Null unless the contest limits its logins, and this device may not use the key. */
  readonly refusal: LoginRefusal | null;
  /** Her registration in the contest that this one has replaced, if she had one. */
  readonly inherited: GuestReplyOf<"enter">["inherited"];
  /** Encrypts its calls. */
  readonly #endpoint: Endpoint;
  /** The same path without encryption. */
  readonly #send: Send;
  /** Rejects each request that is under way. */
  readonly #pending = new Set<(error: NodeError) => void>();

  private constructor(
    endpoint: Endpoint,
    send: Send,
    invitation: Invitation,
    contest: Contest,
    offsetMs: number,
    entered: Entered,
  ) {
    this.address = endpoint.address;
    this.#endpoint = endpoint;
    this.#send = send;
    this.invitation = invitation;
    this.contest = contest;
    this.offsetMs = offsetMs;
    this.name = entered.name;
    this.isReset = entered.isReset;
    this.refusal = entered.refusal ?? null;
    this.inherited = entered.inherited;
  }

  /**
   * Opens a session.
   *
   * @param keyFor gives the guest's key, once the contest is known
   * @param expected the contest's id, or null for any
   * @param earlier an invitation that the browser has already, which saves sending the manifest
   * @param avoided a machine behind a load balancer that is not to be chosen as the home
   * @throws NodeError
   */
  static async enter(
    address: string,
    keyFor: (contest: string, replaces?: readonly string[]) => GuestKey,
    expected: string | null,
    device = "",
    earlier?: Pick<Invitation, "contest" | "manifest">,
    send = overHttp,
    avoided?: NodeId,
  ): Promise<HostConnection> {
    const endpoint = { address, send, contest: expected };
    const timeout = timeoutSignal(ENTER_MS_MAX);
    try {
      // Fetch and verify the invitation. The host is assumed to have read its clock halfway through the request.
      const askedAt = currentTime();
      const request = earlier === undefined ? {} : { known: earlier.contest };
      const received = await post(endpoint, "invitation", request, () => {}, timeout);
      const invitation = received.manifest === "" ? { ...received, manifest: earlier?.manifest ?? "" } : received;
      const offsetMs = invitation.at - (askedAt + currentTime()) / 2;
      const contest = contestOf(invitation);
      if (expected !== null && contest.id !== expected)
        throw new NodeError("DIKAST_GUEST_CONTEST", "that host serves another contest");

      const key = keyFor(contest.id, invitation.replaces);
      const enterAt = async (host: Invitation): Promise<HostConnection> => {
        const sealed = await shakeHands({ ...endpoint, contest: contest.id }, host.host.node, timeout);
        const at = Math.round(currentTime() + offsetMs);
        const entry = toBase64(encodeMessage(entryTo({ key, contest: contest.id, at }, host.host.node)));
        const entered = await post(sealed, "enter", { entry, device }, () => {}, timeout);
        return new HostConnection(sealed, send, host, contest, offsetMs, entered);
      };

      // Try her preferred homes first. A WebRTC channel has no such choice, because it leads to one machine.
      for (const home of send === overHttp ? betterHomes(invitation, key.signer.id, avoided) : []) {
        const connection = await enterAt(home).catch(logRoutine(FETCH_ERRORS, "enter at home"));
        if (connection !== undefined) return connection;
      }
      return await enterAt(invitation);
    } catch (error) {
      if (timeout.aborted) throw new NodeError(UNREACHABLE, "the host does not answer");
      throw error;
    }
  }

  /** Whether the contest answers at this address. It opens no session, so the guest is not seen there. @throws */
  static async isServedAt(address: string, contest: string): Promise<boolean> {
    const [endpoint, timeout] = [{ address, send: overHttp, contest }, timeoutSignal(ENTER_MS_MAX)];
    return (await post(endpoint, "invitation", { known: contest }, () => {}, timeout)).contest === contest;
  }

  /** One encrypted call to this node without a session. @throws NodeError */
  static async askAsVisitor<N extends keyof GuestOperations>(
    address: string,
    contest: string,
    node: NodeId,
    name: N,
    request: GuestRequestOf<N>,
  ): Promise<GuestReplyOf<N>> {
    const timeout = timeoutSignal(ENTER_MS_MAX);
    try {
      const endpoint = await shakeHands({ address, send: overHttp, contest }, node, timeout);
      return await post(endpoint, name, request, () => {}, timeout);
    } catch (error) {
      if (timeout.aborted) throw new NodeError(UNREACHABLE, "the host does not answer");
      throw error;
    }
  }

  /** The result has no session, so the host refuses its requests as it does after a restart. @throws NodeError */
  static fromSaved({ address, invitation, offsetMs, name }: SavedConnection): HostConnection {
    const contest = contestOf(invitation);
    const endpoint = { address, send: sealing(overHttp, secretBytes(CALL_SECRET_BYTES), ""), contest: contest.id };
    return new HostConnection(endpoint, overHttp, invitation, contest, offsetMs, {
      type: "entered",
      isReset: false,
      name,
    });
  }

  /** Corrects the offset by as much as this reading proves it wrong. */
  measureClock(askedAt: number, hostTime: number): void {
    this.offsetMs = Math.min(Math.max(this.offsetMs, hostTime - currentTime()), hostTime - askedAt);
  }

  get host(): NodeId {
    return this.invitation.host.node;
  }

  /** The sages and the organizer. What goes into the log is also for the recovery key, which a later machine has. */
  readers(isLogged?: true): readonly NodeId[] {
    const { manifest, authorities, id } = this.contest;
    const seats = seatsOf(manifest, authorities, id);
    return seats
      .holders()
      .concat(
        seats.seats.includes(manifest.organizer) ? [] : manifest.organizer,
        (isLogged && seats.recoveryKey) ?? [],
      );
  }

  /** Encrypts for this host, in base64. */
  sealed(plain: Uint8Array): string {
    return toBase64(sealPayload(this.host, plain, secretBytes));
  }

  /** @throws NodeError; `AbortError` after `signal` */
  async ask<N extends keyof GuestOperations>(
    name: N,
    request: GuestRequestOf<N>,
    onProgress: (progress: unknown) => void = () => {},
    signal?: AbortSignal,
  ): Promise<GuestReplyOf<N>> {
    const send = async (stop: AbortSignal | undefined): Promise<GuestReplyOf<N>> =>
      await this.#unlessSilent(post(this.#endpoint, name, request, onProgress, stop));

    // A browser has few connections to a host, so submissions and some reads wait in queues of their own.
    if (name === "present" || name === "deliver") return await inQueue(this.address, "submission", send, signal);
    return await (READ_LANES.has(name) ? inQueue(this.address, "read", send, signal) : send(signal));
  }

  /** A problem's file, by the address that its statement has for it. @throws NodeError; `AbortError` after `signal` */
  async download(address: string, signal?: AbortSignal): Promise<Uint8Array<ArrayBuffer>> {
    const options = { method: "POST", body: JSON.stringify({ address }), signal: signal ?? null };
    const sent = sendPatiently(this.#endpoint, urlOf(this.#endpoint, "problem-file"), options);
    const response = await this.#unlessSilent(sent);
    if (response.ok) return new Uint8Array(await reading(response.arrayBuffer(), signal));
    await answerIn(response, () => {}, signal);
    throw new NodeError(UNREACHABLE, `the contest's web server answered with status ${response.status}`);
  }

  /** Rejects as soon as the event stream shows that the host is gone. */
  async #unlessSilent<T>(request: Promise<T>): Promise<T> {
    return await new Promise((resolve, reject) => {
      this.#pending.add(reject);
      void request.then(resolve, reject).finally(() => this.#pending.delete(reject));
    });
  }

  /** Calls one of the node's read operations as this guest. */
  async read(name: string, request: object, signal?: AbortSignal): Promise<unknown> {
    return await this.ask(name as "log", request as { readonly from: number }, () => {}, signal);
  }

  /** The host measures its link by how soon a probe in the event stream comes back. */
  #confirmProbe(id: string): void {
    const body = JSON.stringify({ id, at: currentTime() });
    this.#send(urlOf(this.#endpoint, "echo"), { method: "POST", body }).catch(
      logRoutine(FETCH_ERRORS, "confirm a probe"),
    );
  }

  /** Resolves when the stream ends or `signal` aborts. */
  async listen(onEvent: (event: PageEvent) => void, signal: AbortSignal, isPaged = false): Promise<void> {
    // Older browsers lack `AbortSignal.any`.
    const stop = new AbortController();
    const unsubscribe = (): void => stop.abort();
    signal.addEventListener("abort", unsubscribe, { once: true });

    // A request on a connection that drops every packet would wait for minutes, although another host could answer.
    const onSilence = (): void => {
      stop.abort();
      for (const reject of this.#pending) reject(new NodeError(UNREACHABLE, "the host does not answer"));
    };
    let timer = setTimeout(onSilence, SILENCE_MS_MAX);
    try {
      signal.throwIfAborted();

      // A paged stream leaves long lists to be read in parts, and sends each status as a patch to the last one.
      let status: Status | undefined;
      const flags = isPaged ? ["paged", "patches"] : [];
      await readEvents({ endpoint: this.#endpoint, flags, signal: stop.signal }, (event) => {
        clearTimeout(timer);
        timer = setTimeout(onSilence, SILENCE_MS_MAX);
        if (event === undefined) return;
        if (event.type === "status-patch")
          event = { type: "status", status: applyPatch(status, event.patch) as Status };
        if (event.type === "status") status = event.status;
        if (event.type === "probe") this.#confirmProbe(event.id);
        else onEvent(event);
      });
    } catch (error) {
      if (stop.signal.aborted && !signal.aborted) throw new NodeError(UNREACHABLE, "the host does not answer");
      throw error;
    } finally {
      // After an error the stream is still open, and a browser has only six connections per host.
      stop.abort();
      clearTimeout(timer);
      signal.removeEventListener("abort", unsubscribe);
    }
  }
}

/**
 * Lists the machines behind a load balancer that the guest prefers to the one that has answered, best first, each as
 * the invitation that it would have sent. Her key decides the order, so all her tabs and devices find their drafts at
 * one home, and a machine that fails moves only its own guests.
 */
function betterHomes(invitation: Invitation, guest: NodeId, avoided: NodeId | undefined): readonly Invitation[] {
  const hosts = [invitation.host, ...invitation.others];
  const homes = hosts
    .filter(({ node }) => node !== avoided && invitation.homes?.includes(node))
    .sort((a, b) => (hashOfText(guest + a.node) < hashOfText(guest + b.node) ? -1 : 1));
  return homes
    .slice(0, [...homes, invitation.host].indexOf(invitation.host))
    .map((host) => ({ ...invitation, host, others: hosts.filter((other) => other !== host) }));
}

async function post<N extends keyof GuestOperations>(
  endpoint: Endpoint,
  name: N,
  request: GuestRequestOf<N>,
  onProgress: (progress: unknown) => void,
  signal?: AbortSignal,
): Promise<GuestReplyOf<N>> {
  const body = JSON.stringify(request);
  const { isLeaving = false } = request as { readonly isLeaving?: boolean };
  const options: RequestInit = {
    method: "POST",
    headers: { "content-type": "application/json" },
    body,
    // The last edits and the last report are sent while their tab closes.
    keepalive: (name === "save-drafts" || isLeaving) && body.length <= KEEPALIVE_CHARACTERS_MAX,
  };
  if (signal !== undefined) options.signal = signal;
  return await answerIn(
    await sendPatiently(endpoint, urlOf(endpoint, name, ["keepalive"]), options),
    onProgress,
    signal,
  );
}

/** All hosts send the same manifest, so its signature is verified once. */
let lastVerified: { readonly signed: string; readonly manifest: Manifest } | undefined;

/** Verifies the organizer's signature on the manifest. @throws NodeError */
function contestOf({ contest, manifest: signed, authorities }: Invitation): Contest {
  const id = parseHash(contest) as ContestId | undefined;
  const message = decodeMessage(fromBase64(signed));
  const cached = lastVerified?.signed === `${contest}/${signed}` ? lastVerified.manifest : undefined;
  const manifest = cached ?? (id && message && openManifest(nobleVerifier, id, message));
  if (id === undefined || message === undefined || manifest === undefined)
    throw new NodeError("DIKAST_GUEST_CONTEST", "the host sent a contest without a valid signature");
  lastVerified = { signed: `${contest}/${signed}`, manifest };
  const transfers = authorities.flatMap((transfer) => decodeMessage(fromBase64(transfer)) ?? []);
  return { id, manifest, manifestMessage: message, authorities: transfers };
}

/** Returns the current sages, after applying the valid transfers. */
export function seatsOf(manifest: Manifest, transfers: readonly SignedMessage[], contest: ContestId): Seats {
  const seats = new Seats(manifest);
  for (const message of transfers) {
    if (decode(authority, message.body, AUTHORITY_BYTES_MAX) !== undefined)
      seats.apply(message, nobleVerifier, contest);
  }
  return seats;
}
