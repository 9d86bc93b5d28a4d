/**
 * Handlers for the operations that only guests use. This node is their host.
 *
 * - `caller` is the key that opened the session. `admit` throws if a guest's login may not be used from this device.
 * - A sealed request or reply is encrypted for its reader, because the connection may be plain HTTP.
 * - A guest presents her own signed messages. Any browser may deliver those that others have left in its storage.
 * - A carrier is another node that a browser can reach by a WebRTC channel if this one fails.
 * - A copy is a submission with its receipt, which the browser gives back if the log has lost it.
 *
 * `askMachine` sends a command to the node's state machine. `operations/guests.ts` describes each request and reply.
 */
import { compareCopies, wantedSources, guestNameOf, type ParticipantCommand } from "../../../sessions/index.ts";
import {
  decodeMessage,
  encodeMessage,
  sealPayload,
  SUBMISSION_KIND,
  submissionIdOf,
  contestIdOf,
} from "../../../protocol/model/index.ts";
import { needsConfirmedAddress } from "../../../protocol/model/account.ts";
import { START_KIND } from "../../../protocol/model/messages/jury.ts";
import { decode } from "../../../protocol/model/codec.ts";
import { GUEST_GRANT_BYTES_MAX, parcel } from "../../../protocol/model/messages/secrecy.ts";
import { ApiError, malformed } from "../client/errors.ts";
import { carrierCountOf, offeredCarriers, passOffer } from "../handlers/carriers.ts";
import { authorOf, draftsOf, earlierSecretsOf, saveDrafts } from "../handlers/guest-drafts.ts";
import {
  closedReason,
  inheritedRegistration,
  isOpenForPractice,
  hostForVisitors,
  hostOf,
  logFrom,
  offeredHosts,
  register,
  signedBy,
  toBase64,
  unseal,
} from "../handlers/guests.ts";
import { assertNotErased, hasLoginsAt, unlock, latestLoginOf } from "../handlers/logins.ts";
import { askMachine } from "../handlers/machine.ts";
import { readerNameOf } from "../handlers/membership.ts";
import { admitVisitor } from "../handlers/visitors.ts";
import { ownGrades } from "../handlers/own-grades.ts";
import { sourceOf } from "../handlers/source.ts";
import { type GUEST_OPERATIONS, loginAttempt } from "../operations/guests.ts";
import { testRunRequest } from "../operations/requests.ts";
import type { Handlers } from "../operations/router.ts";
import { parseRequest } from "../operations/schemas.ts";
import type { Context, Hosting } from "./context.ts";
import { verdictProofOf } from "../handlers/verdict-proof.ts";
import { isExam } from "../handlers/devices.ts";
import { presentForAuthor } from "../handlers/delivery.ts";
import { lastOutageEnd } from "../handlers/outages.ts";
import { noteDelivered } from "../handlers/presence.ts";
import { noteCarried, secondPathIn, spareAddressToTest } from "../handlers/second-paths.ts";
import { noteReport, POLL_MS_PER_GUEST } from "../handlers/unheard-guests.ts";

/** A page tries the next one if a machine is full, or cannot be reached from there. */
const OFFERED_CARRIERS_MAX = 6;
const LOGINS_ONLY = "this exam is only for the class list; sign in with your login";

export const GUEST_HANDLERS: Handlers<typeof GUEST_OPERATIONS, Context & Hosting> = {
  invitation: async ({ node, state, addresses, partners }, { known: knownContest }) => {
    const homes = partners.homes();
    const [hasLogins, { divisions, hasMail }] = await Promise.all([hasLoginsAt(node), node.organizing.logins.terms()]);
    const { manifestMessage, manifest, joining, now } = state;
    if (manifestMessage === null || manifest === null)
      throw new ApiError("DIKAST_STARTING", "this node has not received the contest yet");
    return {
      type: "invitation",
      contest: node.contest,
      manifest: knownContest === node.contest ? "" : toBase64(encodeMessage(manifestMessage)),
      authorities: (joining.seats?.chain ?? []).map((message) => toBase64(encodeMessage(message))),
      host: hostForVisitors(node, hostOf(node, node.id, addresses)),
      others: offeredHosts(node).map((host) => hostForVisitors(node, host)),
      ...carrierCountOf(node),
      ...(homes && { homes }),
      hasLogins,
      needsToken: manifest.registration.policy === "token",
      ...(divisions.length > 0 && { divisions }),
      ...(hasMail !== null && { hasMail }),
      ...(needsConfirmedAddress(manifest.registration) && { confirmsAddresses: true as const }),
      keepsDrafts: node.organizing.isOrganizer,
      ...(node.organizing.classLink.record !== undefined && { hasClass: true as const }),
      ...(node.organizing.classLink.club !== undefined && { hasClub: true as const }),
      ...(node.organized?.predecessors && { replaces: node.organized.predecessors.map(contestIdOf) }),
      ...(isOpenForPractice(node) && { isPractice: true as const }),
      at: now,
      closed: hasLogins && isExam(node) ? LOGINS_ONLY : closedReason(node),
    };
  },
  // Every open page polls this, so it also carries the page's report on its clock, its work and its paths.
  hosts: async (context, { clock, ...report }) => {
    const { node, state, addresses, caller, device, openPages } = context;
    const isRegistered = guestNameOf(node.state, caller) !== undefined;
    if (clock !== undefined && isRegistered)
      node.command({ type: "guest-clock", guest: caller, at: clock } as ParticipantCommand, () => {});
    if (state.live === null) node.command({ type: "guest-waiting" }, () => {});

    // The organizer learns from these who has lost time in an outage, and whose work has not arrived yet.
    const recordReport = async (): Promise<void> => {
      await noteCarried(node, caller, device, report.carried);
      if (!report.hasUndelivered)
        await noteDelivered(node, caller, device, { since: lastOutageEnd(node), heardAt: report.heardAt });
      await noteReport(node, caller, device, report);
    };
    if (isRegistered) void recordReport();

    // A page without a channel is given another host's address to test.
    const spareAddress = isRegistered ? await spareAddressToTest(context, context.clientAddress, report) : undefined;
    if (isRegistered) context.noteSecondPath(secondPathIn(report, spareAddress));
    return {
      type: "hosts",
      transfers: state.joining.seats?.chain.length ?? 0,
      waitMs: POLL_MS_PER_GUEST * Math.max(openPages, state.live?.ledger.maps.guests.size ?? 0),
      ...carrierCountOf(node),
      ...(spareAddress !== undefined && { spareAddress }),
      at: state.now,
      host: hostOf(node, node.id, addresses),
      others: offeredHosts(node),
      closed: closedReason(node),
    };
  },
  carriers: async (context) => ({
    type: "carriers",
    carriers: (await offeredCarriers(context, context.caller)).slice(0, OFFERED_CARRIERS_MAX),
    stun: await context.node.guestChannels.stun.forPage(context.clientAddress),
  }),
  "open-channel": async (context, { offer }) => {
    const answer = await passOffer(context, context.caller, offer);
    return { type: "channel", answer: answer === undefined ? null : toBase64(answer) };
  },
  enter: async ({ node, enter, partners, signal }, { entry, device }) => {
    const { guest, session, isReset, refusal } = enter(entry, device);
    // A guest of the contest that this one has replaced is told her registration there, so that she can repeat it.
    const inherited = isReset ? undefined : await inheritedRegistration({ node, signal }, guest, partners.isPossible);
    return {
      type: "entered",
      session,
      isReset,
      name: isReset ? null : (readerNameOf(node, guest) ?? null),
      ...(refusal && { refusal }),
      ...(inherited && { inherited }),
    };
  },
  login: async ({ node }, { sealed }) => {
    const request = parseRequest(loginAttempt, JSON.parse(new TextDecoder().decode(unseal(node, sealed))));
    const { from, box } = await unlock(node, request.locator, request.box);
    return { type: "unlocked", from, box: toBase64(box) };
  },
  account: async ({ node, clientAddress }, request) => {
    const box = await node.organizing.accountRouter.ask(request.box, clientAddress);
    if (box === null)
      throw new ApiError("DIKAST_NO_SAGE", "the organizer's machine is not responding; try again in a moment");
    return { type: "account", box: toBase64(box) };
  },
  "leave-secret": ({ moveSecrets, caller }, { secret }) => ({
    type: "ticket",
    ticket: moveSecrets.leave(caller, secret),
  }),
  "take-secret": ({ moveSecrets }, { ticket, taker }) => ({ type: "secret", secret: moveSecrets.take(ticket, taker) }),
  register: async ({ node, caller, signal }, { sealed }) => {
    // In an exam with logins, a stranger may not join by choosing a name.
    const isKnown = guestNameOf(node.state, caller) !== undefined || node.organizing.roster.recordOf(caller) !== null;
    if (!isKnown && isExam(node) && (await hasLoginsAt(node)))
      throw new ApiError("DIKAST_LOGIN_REFUSED", LOGINS_ONLY, { status: 403 });
    return { type: "registered", name: await register(node, signedBy(caller, unseal(node, sealed)), signal) };
  },
  present: async (context, request) => {
    const message = signedBy(context.caller, request.message);
    await admitVisitor(context.node, message, context.signal);
    return await askMachine<"submitted" | "started" | "asked" | "disputed" | "sent">(context, {
      type: "present",
      message,
    });
  },
  deliver: async ({ node, signal, admit }, request) => {
    const message = decodeMessage(unseal(node, request.sealed));
    // A start that arrived hours later would run down its author's time unnoticed.
    if (message === undefined || message.kind === START_KIND) throw malformed("this message cannot be delivered");
    assertNotErased(node, message.signer);
    admit(message.signer);

    // With a receipt, the submission gets its original time back.
    const receipt = request.receipt === null ? undefined : decodeMessage(request.receipt);
    const command = { type: "return-receipt", guest: message.signer, submission: message, start: undefined } as const;
    const isTaken = receipt && (await askMachine<"taken-back">({ node, signal }, { ...command, receipt })).isTaken;
    if (isTaken !== true) await presentForAuthor(node, message, signal);

    // The browser keeps a submission until the log has it.
    const logged = node.state.live?.ledger.submissions;
    return {
      type: "delivered",
      isLogged: message.kind !== SUBMISSION_KIND || logged?.has(submissionIdOf(message)) === true,
    };
  },
  "sealed-grades": async (context) => sealedFor(context, await ownGrades(context, context.caller)),
  "own-drafts": ({ node, dataDirectory, caller }) => {
    const drafts = draftsOf(dataDirectory, caller);
    const earlierSecrets = earlierSecretsOf(node, caller, drafts);
    return { type: "own-drafts", drafts, ...(earlierSecrets.length > 0 && { earlierSecrets }) };
  },
  "save-drafts": async ({ node, dataDirectory, admit }, { drafts }) => {
    if (!node.organizing.isOrganizer) throw new ApiError("DIKAST_NO_SAGE", "only the organizer's host keeps drafts");
    const author = authorOf(node, drafts);
    admit(author);
    await saveDrafts(dataDirectory, author, drafts, node.stateNow().now);
  },
  "compare-copies": ({ node, caller }, { copies }) => {
    const { missing, receipts } = compareCopies(node.state, caller, copies);
    const encoded = receipts.map((entry) => ({ ...entry, receipt: toBase64(encodeMessage(entry.receipt)) }));
    return {
      type: "copies",
      name: guestNameOf(node.state, caller) ?? null,
      missing,
      receipts: encoded,
      sources: wantedSources(node.state, copies),
    };
  },
  "give-back": async (context, request) => {
    const { node, caller: guest } = context;
    const receipt = decodeMessage(request.receipt);
    if (receipt === undefined) return { type: "taken-back", isTaken: false };
    const [submission, start] = [request.submission, request.start].map((sealed) =>
      sealed === null ? undefined : signedBy(guest, unseal(node, sealed)),
    );
    return await askMachine<"taken-back">(context, { type: "return-receipt", guest, receipt, submission, start });
  },
  "pass-grants": async (context, { submission, grants: encoded }) => {
    const grants = encoded.map(({ to, parcel: bytes }) => {
      const decoded = decode(parcel, bytes, GUEST_GRANT_BYTES_MAX);
      if (decoded === undefined) throw malformed("a grant is malformed");
      return { to, parcel: decoded };
    });
    await askMachine(context, { type: "pass-grants", guest: context.caller, submission, grants });
  },
  "sealed-try": async ({ node, caller, signal, emit, queueRun }, { sealed }) => {
    const request = parseRequest(testRunRequest, JSON.parse(new TextDecoder().decode(unseal(node, sealed))));
    if (readerNameOf(node, caller) === undefined)
      throw new ApiError("DIKAST_NOT_REGISTERED", "register for the contest before you run programs");
    emit({ type: "try-progress", phase: "waiting", done: 0, total: 0 });
    return await queueRun(async () => await node.testRun(request, { signal, onProgress: emit }));
  },
  "run-kit": async ({ node, caller, signal }, request) => {
    if (readerNameOf(node, caller) === undefined)
      throw new ApiError("DIKAST_NOT_REGISTERED", "register for the contest before you run programs");
    const kit = await node.forBrowsers?.runKit(request.problem, signal);
    const files = Array.from(kit?.files ?? [], ([name, bytes]) => ({ name, content: toBase64(bytes) }));
    return { type: "run-kit", kit: kit === undefined ? null : { ...kit, files } };
  },
  "sealed-source": async (context, { submission }) =>
    sealedFor(context, await sourceOf(context.node, submission, context.caller)),
  "verdict-proof": async ({ node, caller }, { submission }) => await verdictProofOf(node, caller, submission),
  log: async ({ node, queueRead }, { from }) => await queueRead(async () => await logFrom(node, from)),
};

/** Encrypts a reply for the caller, or after a reset for its new login. */
function sealedFor(
  { node, caller }: Context & Hosting,
  reply: object,
): { readonly type: "sealed"; readonly sealed: string } {
  const plain = new TextEncoder().encode(JSON.stringify(reply));
  const reader = latestLoginOf(node, caller) ?? caller;
  return { type: "sealed", sealed: toBase64(sealPayload(reader, plain, node.state.config.secretBytes)) };
}
