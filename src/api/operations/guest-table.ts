/**
 * The operations that only guests use (protocol.md, "Guests"). A guest's browser signs, and a node, its host, relays.
 * `sealed` is base64, encrypted for a single reader: the host or the guest (`sealPayload`). Guests may also call every
 * row of `table.ts` that allows them.
 */
import * as v from "valibot";
import { guestNameOf } from "../../../sessions/index.ts";
import { encodeMessage, type NodeId, sealPayload } from "../../model/index.ts";
import { ApiError } from "../client/errors.ts";
import { closedReason, hostOf, logFrom, otherHosts, register, signedBy, toBase64, unseal } from "../handlers/guests.ts";
import { askMachine, type Sent } from "../handlers/machine.ts";
import { sourceOf } from "../handlers/source.ts";
import type { TryProgress } from "../views/index.ts";
import { type Context, type Operation } from "./operation.ts";
import { base64, hash, integer, nothing, ofSubmission, parseRequest, problem } from "./schemas.ts";
import { tryRequest } from "./requests.ts";
import { LOGIN_BYTES_MAX } from "../../model/login.ts";
import { hasLoginsAt, unlock } from "../handlers/logins.ts";

/** What these operations need from the host's `GuestService`. */
export interface Hosting {
  /** The calling guest. Only operations that allow visitors run without one. */
  readonly caller: NodeId;
  readonly addresses: readonly string[];
  readonly enter: (entry: Uint8Array) => {
    readonly guest: NodeId;
    readonly session: string;
    readonly isReset: boolean;
  };
  /** Runs a guest's program when its turn comes. */
  readonly queueRun: <T>(run: () => Promise<T>) => Promise<T>;
  /** Runs one log read at a time, so that a whole class reading at once does not starve the node's own reads. */
  readonly queueRead: <T>(read: () => Promise<T>) => Promise<T>;
}

function guestOperation<Schema extends v.GenericSchema, const Reply, Progress = never>(
  row: Operation<Schema, Reply, Progress, Hosting>,
): Operation<Schema, Reply, Progress, Hosting> {
  return row;
}

const sealedRequest = v.object({ sealed: base64 });
const loginAttempt = v.object({ locator: v.nullable(hash), box: v.pipe(base64, v.maxLength(LOGIN_BYTES_MAX)) });

export const GUEST_OPERATIONS = {
  /** Describes the contest and how to enter it. */
  invitation: guestOperation({
    request: nothing,
    allow: ["visitor"],
    when: "always",
    run: async ({ node, state, addresses }) => {
      const hasLogins = await hasLoginsAt(node);
      const { manifestMessage, manifest, joining, now } = state;
      if (manifestMessage === null || manifest === null)
        throw new ApiError("DIKAST_STARTING", "this node has not received the contest yet");
      return {
        type: "invitation",
        contest: node.contest,
        /** The manifest as its organizer signed it, and the signed transfers of authority. */
        manifest: toBase64(encodeMessage(manifestMessage)),
        authorities: (joining.seats?.chain ?? []).map((message) => toBase64(encodeMessage(message))),
        host: hostOf(node, node.id, addresses),
        others: otherHosts(node),
        hasLogins,
        needsToken: manifest.registration.policy === "token",
        /** The contest's time, because a browser's clock can be hours off. */
        at: now,
        closed: closedReason(node),
      };
    },
  }),
  /** Lists the hosts that a guest can fail over to. */
  hosts: guestOperation({
    request: nothing,
    allow: ["guest"],
    when: "online",
    run: ({ node, state, addresses }) => ({
      type: "hosts",
      at: state.now,
      host: hostOf(node, node.id, addresses),
      others: otherHosts(node),
      closed: closedReason(node),
    }),
  }),
  /**
   * Trades a signed `guest-entry` for a session, which goes in the header `x-dikast`. After `DIKAST_GUEST_UNKNOWN` the
   * browser enters again. `name` is null until a sage has admitted the key. A session with `isReset` is of no use.
   */
  enter: guestOperation({
    request: v.object({ entry: base64 }),
    allow: ["visitor"],
    when: "online",
    run: ({ node, enter }, { entry }) => {
      const { guest, session, isReset } = enter(entry);
      return { type: "entered", session, isReset, name: isReset ? null : (guestNameOf(node.state, guest) ?? null) };
    },
  }),
  /** Trades a login of the roster for the team's encrypted keys (`src/model/login.ts`). The request is sealed JSON. */
  login: guestOperation({
    request: sealedRequest,
    allow: ["visitor"],
    when: "online",
    run: async ({ node }, { sealed }) => {
      const request = parseRequest(loginAttempt, JSON.parse(new TextDecoder().decode(unseal(node, sealed))));
      const { from, box } = await unlock(node, request.locator, request.box);
      return { type: "unlocked", from, box: toBase64(box) };
    },
  }),
  /** Relays a signed `register` to a sage. Fails with `DIKAST_REJECTED_NAME_TAKEN` and the like. */
  register: guestOperation({
    request: sealedRequest,
    allow: ["guest"],
    when: "online",
    run: async ({ node, caller, signal }, { sealed }) => ({
      type: "registered",
      name: await register(node, signedBy(node, caller, sealed), signal),
    }),
  }),
  /**
   * Relays a signed start, submission, question or dispute. Once it is on disk, the host retries until it is logged.
   * Presenting the same message twice, or at two hosts, is harmless.
   */
  present: guestOperation({
    request: sealedRequest,
    allow: ["guest"],
    when: "online",
    isLarge: true,
    run: async (context: Context<Sent> & Hosting, { sealed }) => {
      const message = signedBy(context.node, context.caller, sealed);
      return await askMachine<"submitted" | "started" | "asked" | "disputed" | "sent">(context, {
        type: "present",
        message,
      });
    },
  }),
  /** `try`, with its request as sealed JSON. */
  "sealed-try": guestOperation({
    request: sealedRequest,
    allow: ["guest"],
    when: "window-open",
    isLarge: true,
    run: async ({ node, caller, signal, emit, queueRun }: Context<TryProgress> & Hosting, { sealed }) => {
      const request = parseRequest(tryRequest, JSON.parse(new TextDecoder().decode(unseal(node, sealed))));
      if (guestNameOf(node.state, caller) === undefined)
        throw new ApiError("DIKAST_NOT_REGISTERED", "register for the contest before you run programs");
      emit({ type: "try-progress", phase: "waiting", done: 0, total: 0 });
      return await queueRun(async () => await node.tryProgram(request, { signal, onNews: emit }));
    },
  }),
  /** What the browser needs to run a problem's samples on its own. Null if that is left to the host. */
  "run-kit": guestOperation({
    request: v.object({ problem }),
    allow: ["guest"],
    when: "window-open",
    run: async ({ node, caller, signal }, request) => {
      if (guestNameOf(node.state, caller) === undefined)
        throw new ApiError("DIKAST_NOT_REGISTERED", "register for the contest before you run programs");
      const kit = await node.forBrowsers?.runKit(request.problem, signal);
      const files = Array.from(kit?.files ?? [], ([name, bytes]) => ({ name, content: toBase64(bytes) }));
      return { type: "run-kit", kit: kit === undefined ? null : { ...kit, files } };
    },
  }),
  /** `source`, with its reply as sealed JSON. */
  "sealed-source": guestOperation({
    request: ofSubmission,
    allow: ["guest"],
    when: "always",
    run: async ({ node, caller }, { submission }) => {
      const plain = new TextEncoder().encode(JSON.stringify(await sourceOf(node, submission, caller)));
      return { type: "sealed", sealed: toBase64(sealPayload(caller, plain, node.state.config.secretBytes)) };
    },
  }),
  /** The committed log from a block index onward, for the browser to verify. */
  log: guestOperation({
    request: v.object({ from: integer(0) }),
    allow: ["guest"],
    when: "window-open",
    run: async ({ node, queueRead }, { from }) => await queueRead(async () => await logFrom(node, from)),
  }),
};
