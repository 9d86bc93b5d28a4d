/**
 * A live contest for guests. Each guest's state here is bounded, and the guest loses nothing if this node fails,
 * because the browser fails over to another host.
 *
 * - A session is what a browser gets for proving that it has a guest's key. Its `origin` is its device and IP address.
 * - The gate decides from which devices and networks a login may be used, as in an exam.
 * - A channel is a WebRTC connection from a browser, which needs no address. A second path is a guest's tested way to
 *   another machine, for the case that this one fails.
 * - Partners are the organizer's other machines behind the same address.
 * - A paged stream belongs to a page that reads long lists in parts.
 *
 * A sealed statement is encrypted, so that it can be sent before the start. A team's place is the one device on which a
 * limited login may work.
 */
import Mutex from "p-mutex";
import { currentTime } from "../../../system/clock/index.ts";
import { DIKAST_ERRORS, logRoutine, whenRejected } from "../../../system/errors/index.ts";
import type { ToolchainFiles } from "../../../sandbox/index.ts";
import { guestNameOf, isClosed, isLastMinuteFor, seenBy, statusOf } from "../../../sessions/index.ts";
import { needsConfirmedAddress } from "../../../protocol/model/account.ts";
import { LOGIN_RESET } from "../../../protocol/ledger/administration/teams.ts";
import { hashOf, type Language, type NodeId, type SignedMessage } from "../../../protocol/model/index.ts";
import { fastVerifier } from "../../node/identity/index.ts";
import { roundAliases } from "../../node/organizer/index.ts";
import { ApiError } from "../client/errors.ts";
import type { OperationHooks } from "../client/wire.ts";
import { otherHosts, unseal } from "../handlers/guests.ts";
import { hasLoginsAt } from "../handlers/logins.ts";
import { type DeclinePage, declineAnnouncements } from "../handlers/mail.ts";
import { askMachine } from "../handlers/machine.ts";
import { isForMembersOnly } from "../handlers/membership.ts";
import type { ServiceOptions } from "../handlers/node-info.ts";
import { noteSeen, noteVisit } from "../handlers/presence.ts";
import { guestFolderOf, hasSecretFolders, personalFolderOf } from "../handlers/problem-page.ts";
import type { Context, Hosting } from "../live/context.ts";
import { GUEST_HANDLERS } from "../live/guests.ts";
import { LIVE_ROUTES } from "../live/index.ts";
import { GUEST_EVENTS, OPERATION_ACCESS } from "../operations/access.ts";
import { GUEST_OPERATIONS } from "../operations/guests.ts";
import { implement, route, routeNamed, type Routes, unknownOperation } from "../operations/router.ts";
import { STALE_AFTER } from "../operations/table.ts";
import type { GuestHost, PageEvent, ReplyOf, StreamEvent } from "../operations/types.ts";
import { PRACTICE_FOLDER, type ProblemPage } from "../views/index.ts";
import { guestAudience } from "./audiences.ts";
import { ANYONE, EventHub } from "./events.ts";
import { GuestRuns } from "./guest-runs.ts";
import { GuestSessions } from "./guest-sessions.ts";
import { MoveSecrets } from "./move-secrets.ts";
import { contextOf, type ProblemFile } from "./service.ts";
import { PagedStreams } from "./paged-streams.ts";
import { Partners } from "./partners.ts";
import { LoginGate } from "./login-gate.ts";
import { hasLimits, type Origin } from "../handlers/devices.ts";
import { setGuestCounts } from "../handlers/second-paths.ts";
import type { SecondPath } from "../../../protocol/model/second-paths.ts";
import type { Budget } from "../../node/network/index.ts";
import { withoutOthersReasons } from "./private-reasons.ts";
import { ReplyVersions } from "./reply-versions.ts";
import { SealedStatements } from "./sealed-statements.ts";
import { createEventShortener } from "./short-events.ts";
import { ProblemCache } from "./problem-cache.ts";

export interface GuestCall extends OperationHooks {
  readonly signal: AbortSignal;
  /** What `enter` has returned to this caller, if anything. */
  readonly session: string | null;
  /** The client's IP address. */
  readonly address?: string;
}

const ROUTES: Routes<Context & Hosting> = { ...LIVE_ROUTES, ...implement(GUEST_OPERATIONS, GUEST_HANDLERS) };

/** True if a guest's request for this operation may be as large as a submission. */
export function isLargeOperation(name: string): boolean {
  return routeNamed(ROUTES, name)?.isLarge === true;
}

/** Answers guests between `open(["http://192.168.1.7:8080"])` and `close()`. Both calls notify the other hosts. */
export class GuestService {
  readonly partners: Partners;
  readonly #options: ServiceOptions;
  readonly #isAnnounced: boolean;
  readonly #sessions: GuestSessions;
  readonly #gate: LoginGate;
  readonly #events: EventHub;
  readonly #runs = new GuestRuns();
  readonly #moveSecrets = new MoveSecrets();
  readonly #paged = new PagedStreams();
  readonly #problemCache: ProblemCache;
  readonly #versions = new ReplyVersions();
  readonly #statements: SealedStatements;
  readonly #readLock = new Mutex();
  #unsubscribe: (() => void) | undefined;
  #addresses: readonly string[] = [];
  #takesChannels = false;
  /** What each registered guest has last reported. */
  readonly #secondPaths = new Map<NodeId, SecondPath>();

  /** With `isAnnounced` false, other nodes are not told its addresses, and the organizer's page does not count it. */
  constructor(options: ServiceOptions, { isAnnounced = true } = {}) {
    this.#isAnnounced = isAnnounced;
    const { node } = options;
    this.#options = options;
    this.#sessions = new GuestSessions(node.contest, node.id, fastVerifier);
    this.partners = new Partners(node);
    this.#statements = new SealedStatements(node);
    this.#problemCache = new ProblemCache(node);
    this.#gate = new LoginGate(options);
    this.#events = new EventHub(node, guestAudience(options));
    if (isAnnounced) setGuestCounts(node, this);
  }

  /** `sharedAddress` is the one that the organizer has named, at which her other machines may answer too. */
  open(addresses: readonly string[], sharedAddress?: string): void {
    this.partners.setAddress(sharedAddress);
    this.#followProblems();
    this.#announce(addresses);
  }

  /** From now on, it also answers without an address of its own. */
  openForChannels(): void {
    this.#takesChannels = true;
    this.#followProblems();
  }

  /** Drops the cached and the sealed statements when a problem changes. */
  #followProblems(): void {
    this.#unsubscribe ??= this.#options.node.subscribe(({ type }) => {
      const isStale = STALE_AFTER.get(type)?.some((name) => ROUTES[name]?.isCached) === true;
      if (isStale) this.#problemCache.clear();
      if (isStale || type === "lobby-changed") this.#statements.refresh();
    });
  }

  close(): void {
    this.#sessions.clear();
    this.partners.setAddress(undefined);
    if (!this.#takesChannels) {
      this.#unsubscribe?.();
      this.#unsubscribe = undefined;
    }
    this.#announce([]);
  }

  #announce(addresses: readonly string[]): void {
    this.#addresses = addresses;
    this.#gate.setServed(addresses.length > 0);
    if (!this.#isAnnounced) return;
    // A node that is shutting down no longer accepts commands.
    askMachine(this.#options, { type: "serve-guests", pages: addresses }).catch(
      logRoutine(DIKAST_ERRORS, "announce the address for browsers"),
    );
  }

  get contest(): string {
    return this.#options.node.contest;
  }

  /** The signed manifests of the contests that this one has replaced. Their links lead here. */
  get predecessors(): readonly SignedMessage[] {
    return this.#options.node.organized?.predecessors ?? [];
  }

  /** The ids by which the standbys of a club's last round ask for this one. */
  get roundAliases(): readonly string[] {
    return roundAliases(this.#options.node.organized);
  }

  /** For the list of contests at the guests' address. */
  describe(): {
    readonly name: string;
    readonly stage: "upcoming" | "running" | "finished";
    readonly hasLogins: () => Promise<boolean>;
  } {
    const { node } = this.#options;
    const { name, phase } = statusOf(node.stateNow());
    const stage = phase === "ended" ? "finished" : phase === "running" ? "running" : "upcoming";
    return { name: name ?? "", stage, hasLogins: async () => await hasLoginsAt(node) };
  }

  /** False if anyone may join the contest, and so may see it. */
  get isForMembersOnly(): boolean {
    return isForMembersOnly(this.#options.node);
  }

  /** True if registering takes no token, login or place on a list. */
  get registersAnyone(): boolean {
    const registration = this.#options.node.manifest()?.registration;
    return registration !== undefined && (registration.policy === "open" || needsConfirmedAddress(registration));
  }

  /** The nodes for which a login must be encrypted, so that this host can have it checked. */
  get loginReaders(): readonly NodeId[] {
    const { id, organizing } = this.#options.node;
    return organizing.isOrganizer ? [id, ...this.partners.list()] : organizing.organizers();
  }

  /** The machines that may answer at this address. An entry code is encrypted for them. */
  get codeReaders(): readonly NodeId[] {
    return [this.#options.node.id, ...this.partners.list()];
  }

  /** Undefined unless the box was sealed for this host, perhaps among others. */
  openBox(box: Uint8Array): Uint8Array | undefined {
    return this.#options.node.state.config.letterBox?.open(box);
  }

  /** Decrypts a payload that a guest has encrypted for this host. @throws ApiError */
  unseal(sealed: Uint8Array): Uint8Array {
    return unseal(this.#options.node, sealed);
  }

  /** Every host can tell, even one that has joined with another invite. */
  acceptsToken(token: string): boolean {
    return this.#options.node.manifest()?.registration.tokenHash === hashOf(new TextEncoder().encode(token));
  }

  /** A wrong login counts as a guess, as it does when someone signs in. */
  async acceptsLogin(box: Uint8Array): Promise<boolean> {
    return (await this.#options.node.organizing.logins.signIn(box))?.type === "accepted";
  }

  /** Call this when another host has passed on a guest's offer of a channel. */
  introduce(guest: NodeId): void {
    this.#gate.introduce(guest);
  }

  /** Where guests reach this node. Empty while it serves none. */
  get addresses(): readonly string[] {
    return this.#addresses;
  }

  /** The number of guests that this node has seen recently. */
  get count(): number {
    return this.secondPaths.length;
  }

  /** The state of the second path of each guest that this node has seen recently. */
  get secondPaths(): readonly SecondPath[] {
    // A browser has a key of its own before it signs in, and that is not a guest yet.
    const guests = this.#sessions.present.filter((key) => guestNameOf(this.#options.node.state, key) !== undefined);
    return guests.map((guest) => this.#secondPaths.get(guest) ?? "untested");
  }

  /** How many of these guests can reach another machine. */
  get countWithSecondPath(): number {
    return this.secondPaths.filter((path) => path === "works").length;
  }

  /** Whether the contest has an output-only problem, whose submissions are larger than programs. */
  get takesAnswers(): boolean {
    return this.#options.node.manifest()?.problems.some(({ outputOnly }) => outputOnly !== undefined) === true;
  }

  /** Whether the time of this session's guest is nearly over. @throws ApiError if the session is unknown */
  isLastMinute(session: string | null): boolean {
    const { node } = this.#options;
    return isLastMinuteFor(node.stateNow(), this.#sessions.guestOf(session));
  }

  /** The key of the registered team that has this session. Undefined for a stranger. */
  teamOf(session: string | null): string | undefined {
    const guest = this.#sessions.peek(session);
    return guest !== undefined && guestNameOf(this.#options.node.state, guest) !== undefined ? guest : undefined;
  }

  /** Shows the organizer that a limit keeps someone out. */
  noteTurnedAway(warning: string): void {
    this.#options.node.load.noteTurnedAway(warning);
  }

  /** The contest's other hosts. */
  others(): readonly GuestHost[] {
    return otherHosts(this.#options.node);
  }

  /** `name` and `request` are untrusted. @throws ApiError, or the signal's reason */
  async call(name: string, request: unknown, call: GuestCall): Promise<unknown> {
    this.#assertOpen();
    this.#options.activity?.touch();

    // Only an operation with a row in the access table exists for guests. A public one needs no session.
    const access = OPERATION_ACCESS.get(name);
    if (access === undefined) throw unknownOperation(name);
    const isPublic = access.needs === "address";
    const guest = isPublic ? ANYONE : this.#guestOf(call.session);
    const origin = { device: this.#sessions.deviceOf(call.session), address: call.address ?? "" };
    this.#gate.check(guest, origin, access);
    if (access.purpose === "work") this.#noteVisit(guest, origin);

    // The handler's reply is adapted to this guest. It gets her own addresses for pictures and the names that she may
    // know, and loses the organizer's reasons for decisions about other teams.
    const target = { ...contextOf(this.#options, guest), ...this.#hosting(guest, origin, call.signal) };
    const answering = route(ROUTES, name, request, {
      ...call,
      roles: [isPublic ? "visitor" : "guest"],
      target,
      around: async (run, { when, isCached }, parsed) => {
        if (when === "window-open" && isClosed(target.state))
          throw new ApiError("DIKAST_NOT_STARTED", "your time has not started; press Start first");
        const reply = await this.#problemCache.reply(name, parsed, run, isCached);
        if (name === "problem-page")
          return this.#withOwnFolder(reply, (reply as ReplyOf<"problem-page">).page, guest, origin);
        const named = this.#options.node.named(withoutOthersReasons(name, reply, guest), guest);
        const editorial = name === "solutions" ? (reply as ReplyOf<"solutions">).editorial : null;
        return editorial === null ? named : this.#withOwnFolder(named, editorial, guest, origin);
      },
    });

    // With `since`, the page names the version of the reply that it has, and may get only the difference.
    // Her paged streams are told of every read, but learn the reply only in that case.
    const { since } = (request ?? {}) as { readonly since?: unknown };
    const noteReadWithoutReply = (): void => this.#paged.noteRead(guest, name, request);
    if (typeof since !== "string" || isPublic) return await answering.finally(noteReadWithoutReply);
    whenRejected(answering, noteReadWithoutReply);
    const reply = (await answering) as object;
    this.#paged.noteRead(guest, name, request, { reply, again: this.#createRereader(guest, name, request) });
    return this.#versions.answer(guest, name, since, reply);
  }

  /** The reply is only compared and never sent, so this does not count as the guest's request. */
  #createRereader(guest: NodeId, name: string, request: unknown): () => Promise<object> {
    return async () => {
      const target = contextOf(this.#options, guest);
      const reply = await route(LIVE_ROUTES, name, request, {
        roles: ["guest"],
        target,
        around: async (run, { isCached }, parsed) => await this.#problemCache.reply(name, parsed, run, isCached),
      });
      return target.node.named(withoutOthersReasons(name, reply, guest), guest) as object;
    };
  }

  /** A paged stream for a client that takes patches and encrypted statements. @throws ApiError */
  listenWithPatches(session: string | null, listener: (event: StreamEvent) => void, address = ""): () => void {
    this.#assertOpen();
    const { node } = this.#options;
    const guest = this.#guestOf(session);
    const origin = { device: this.#sessions.deviceOf(session), address };
    const shorten = createEventShortener();
    let lastAnnouncement = "";
    let hasEnded = false;

    // Encrypted statements are sent ahead. Their keys are announced as soon as this guest may read them.
    const admitReader = (): boolean => {
      if (this.#isReset(session) || !this.#gate.mayWork(guest, origin)) return false;
      if (isClosed(seenBy(node.stateNow(), guest))) return false;
      // Two devices may wait in the lobby with one login. The first to get the keys takes the team's place.
      this.#gate.admit(guest, origin, "work");
      this.#noteVisit(guest, origin);
      return true;
    };
    const folderOf = (problem: string): string | undefined =>
      hasLimits(node) ? personalFolderOf(node, problem, guest, origin.device) : guestFolderOf(node, problem);
    const announce = (): void => {
      const event = hasEnded ? undefined : this.#statements.eventFor(admitReader, folderOf);
      if (event === undefined || JSON.stringify(event) === lastAnnouncement) return;
      lastAnnouncement = JSON.stringify(event);
      listener(event);
    };

    // Her own window may open later than the contest, so each change of it is a reason to announce the keys.
    let isClosedToGuest: boolean | undefined;
    let isSubscribed = false;
    const onEvent = (event: PageEvent): void => {
      hasEnded ||= event.type === "ended";
      listener(event.type === "hello" ? { ...event, sealsStatements: true } : shorten(event));
      if (event.type !== "status" || event.status.window?.isClosed === isClosedToGuest) return;
      isClosedToGuest = event.status.window?.isClosed;
      if (isSubscribed) announce();
    };

    // `listen` sends the first status at once. The keys are announced only after that.
    const stop = this.listen(session, onEvent, true, address, true);
    const unsubscribe = this.#statements.subscribe(announce);
    isSubscribed = true;
    announce();
    return () => {
      unsubscribe();
      stop();
    };
  }

  /** Sends `hello` before it returns, then every event until the returned function is called. @throws ApiError */
  listen(
    session: string | null,
    listener: (event: PageEvent) => void,
    isPaged = false,
    address = "",
    takesSummaries = false,
  ): () => void {
    this.#assertOpen();
    let hasEnded = false;
    const guest = this.#guestOf(session);
    const send = (event: PageEvent): void => {
      if (hasEnded || !GUEST_EVENTS.has(event.type)) return;
      hasEnded = this.#isReset(session);
      listener(
        hasEnded
          ? { type: "ended", code: "DIKAST_LOGIN_RESET", message: LOGIN_RESET }
          : this.#options.node.named(event, guest),
      );
    };

    // The stream ends if the login is reset, or if the gate gives its place to another device.
    const origin = { device: this.#sessions.deviceOf(session), address };
    const unwatch = this.#gate.watch(
      guest,
      origin,
      () => this.#isReset(session),
      ({ code, message }) => {
        send({ type: "ended", code, message });
        hasEnded = true;
      },
    );
    this.#noteVisit(guest, origin);

    // An open page counts as activity of this contest, and shows the organizer that the guest is online.
    const deliver = isPaged ? this.#paged.open(guest, send) : send;
    const stop = this.#events.listen(guest, deliver, takesSummaries);
    const leave = this.#options.activity?.begin();
    const closePage = this.#options.node.organizing.presence.keep(guest);
    return () => {
      closePage();
      leave?.();
      stop();
      unwatch();
      this.#paged.remove(send);
    };
  }

  /** @throws ApiError */
  #guestOf(session: string | null): NodeId {
    if (this.#isReset(session)) throw new ApiError("DIKAST_LOGIN_RESET", LOGIN_RESET);
    const guest = this.#sessions.guestOf(session);
    const { node } = this.#options;
    if (guestNameOf(node.state, guest) !== undefined) noteSeen(node, guest);
    return guest;
  }

  #noteVisit(guest: NodeId, { device }: Origin): void {
    const { node } = this.#options;
    if (guestNameOf(node.state, guest) !== undefined) void noteVisit(node, guest, device);
  }

  #isReset(session: string | null): boolean {
    return this.#sessions.isReset(session, this.#options.node);
  }

  /**
   * A picture or attachment. Its `folder` is the problem's id, with a secret suffix where files are restricted.
   * `address` is the client's. @throws ApiError
   */
  async file(folder: string, path: string, address = ""): Promise<ProblemFile | undefined> {
    const { node, clubPractice } = this.#options;
    if (folder.startsWith(PRACTICE_FOLDER)) return await clubPractice?.file(folder, path);
    const [problem = "", guest = "", device = ""] = folder.split("~");
    // A personal folder names the guest and her device. The shared folder will do only if no login is needed, and may
    // have a secret name too.
    if (folder === personalFolderOf(node, problem, guest as NodeId, device))
      this.#gate.admit(guest as NodeId, { device, address }, "hints");
    else if (this.#gate.needsLogin) return undefined;
    else if (hasSecretFolders(node) && folder !== guestFolderOf(node, problem)) return undefined;

    const bytes = await this.#problemCache.file(problem, path);
    return bytes && { path, bytes };
  }

  /** An encrypted statement. Anyone who knows its name may have it. */
  sealedFile(name: string): Uint8Array | undefined {
    return this.#statements.file(name);
  }

  /** For the link in an announcement. Its token is the proof. */
  async declineAnnouncements(token: string, isConfirmed: boolean): Promise<DeclinePage | undefined> {
    return await declineAnnouncements(this.#options.node, token, isConfirmed);
  }

  get budget(): Budget | undefined {
    return this.#options.node.budget;
  }

  /** Negative after the start, and undefined until the member list has fixed it. */
  get startsInMs(): number | undefined {
    const { live, clock } = this.#options.node.state;
    return live === null ? undefined : live.basis.startsAt - currentTime() - clock.offsetMs;
  }

  /** Call this while pages or scoreboards wait long for the uplink. */
  noteSlowLine(): void {
    this.#options.node.load.noteSlowPages();
  }

  /** A statement is rendered once for everyone, so the guest's own addresses are put in afterwards. */
  #withOwnFolder(reply: unknown, { id, folder }: ProblemPage, guest: NodeId, { device }: Origin): unknown {
    const { node } = this.#options;
    const personalFolder = hasLimits(node) ? personalFolderOf(node, id, guest, device) : undefined;
    if (personalFolder === undefined || folder === undefined) return reply;
    // The folders differ only after the id, which an address has in its encoded form.
    return JSON.parse(JSON.stringify(reply).replaceAll(folder.slice(id.length), personalFolder.slice(id.length)));
  }

  /** Undefined if browsers are not to run this language. */
  async toolchain(language: Language): Promise<ToolchainFiles | undefined> {
    return await this.#options.node.forBrowsers?.toolchain(language);
  }

  #assertOpen(): void {
    if (this.#addresses.length === 0 && !this.#takesChannels)
      throw new ApiError("DIKAST_GUESTS_OFF", "this node does not serve guests");
  }

  /** What the handlers of guests' operations may know and do, besides reading the contest. */
  #hosting(caller: NodeId, origin: Origin, signal: AbortSignal): Hosting {
    const { node } = this.#options;
    return {
      caller,
      device: origin.device,
      clientAddress: origin.address,
      addresses: this.#addresses,
      openPages: this.#paged.size,
      partners: this.partners,
      moveSecrets: this.#moveSecrets,
      noteSecondPath: (path) => void this.#secondPaths.set(caller, path),
      admit: (guest) => this.#gate.admit(guest, origin, "delivery"),
      enter: (entry, device) => {
        const entered = this.#sessions.enter(entry, node.stateNow().now, device);
        const refusal = this.#gate.refusalOf(entered.guest, {
          ...origin,
          device: this.#sessions.deviceOf(entered.session),
        });
        return { ...entered, refusal, isReset: this.#isReset(entered.session) };
      },
      queueRun: async (run) => await this.#runs.run(caller, signal, run),
      queueRead: async (read) => {
        return await this.#readLock.withLock(read);
      },
    };
  }
}
