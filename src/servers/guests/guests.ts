/**
 * Starts and stops the server for one contest's guests, as the command line or the stored switch on the organizer's
 * page says.
 *
 * The organizer chooses where guests are: in the room, which is this network, or elsewhere, which needs a public
 * address or a port that the router forwards. The link's keeper asks the router, and tests the link from outside.
 *
 * The *service* answers the guests' operations.
 */
import { createSecureContext } from "node:tls";
import { delay, setInterval } from "../../../system/clock/index.ts";
import { logFailure } from "../../../system/errors/index.ts";
import { ApiError } from "../../api/client/index.ts";
import { implement, type Routes } from "../../api/operations/router.ts";
import { GUEST_SERVING_OPERATIONS, type GuestsReply } from "../../api/operations/serving.ts";
import type { GuestService } from "../../api/service/index.ts";
import type { LinkView } from "../../api/views/index.ts";
import { contestLink } from "../../../protocol/model/contest-path.ts";
import { entryCodeOf } from "../../../protocol/model/entry-code.ts";
import { PAGES_MAX } from "../../../protocol/model/messages/guests.ts";
import { GUESTS_PORT, type GuestsAddress } from "../../node/config/index.ts";
import { scopeOf } from "../../node/network/index.ts";
import { OrganizerBackend, type PageBackend } from "../page/backend.ts";
import { addressesOf, certificateWarning } from "./addresses.ts";
import { LinkKeeper, type LinkedNode } from "./link-keeper.ts";
import { publicOriginOf, readPublicAddress } from "./public-url.ts";
import type { Reach } from "./reach.ts";
import { loadGuests, NOTHING_SAVED, type SavedGuests, saveGuests } from "./saved.ts";
import type { GuestServerOptions } from "./server.ts";
import { type Attachment, GuestServers } from "./servers.ts";

export interface GuestsOptions
  extends Pick<GuestServerOptions, "client" | "downloads" | "limits" | "tls" | "trustedProxies" | "url"> {
  readonly node: PageBackend;
  /** Answers the guests' operations. The option keeps the name under which it was released. */
  readonly desk: GuestService;
  /** The contest's registration token, if it has one. Guests get it in their URL, or for the entry code. */
  readonly token: string | null;
  /** Stores the switch and the port, so that guests' links survive a restart. */
  readonly directory: string;
  /** The address and the port to listen on. Each is null unless it was specified. */
  readonly place: GuestsAddress;
  /** True if the command line asks for it. Otherwise the stored switch decides. */
  readonly isAsked: boolean;
  /** The servers that the contests of this process share. */
  readonly servers?: GuestServers;
  /** The other contests' addresses, latest first. A new contest takes one over, so that login cards keep working. */
  readonly earlier?: readonly SavedGuests[];
  /** The address of the club's last round. Switching guests on repeats what the organizer chose there. */
  readonly lastRound?: SavedGuests | undefined;
  /** True if the new contest is meant for this network, and so takes over no public address. */
  readonly staysInRoom?: boolean;
  /** True if an option that was not given for this contest alone opens it, such as one of `dikast web`. */
  readonly isOptionShared?: boolean;
  /** True if the contest cannot take guests. */
  readonly isReadOnly?: boolean;
  /** Without it, the link works only in browsers, and is not tested. */
  readonly linked?: LinkedNode;
  readonly onWarning?: ((text: string) => void) | undefined;
}

/** How soon a new public address is noticed. */
const REFRESH_MS = 2_000;
const TEST_POLL_MS = 100;

/** Adds the switch to the node's page. Any machine can be a second host, so its owner need not be an organizer. */
export class Guests extends OrganizerBackend {
  readonly #options: GuestsOptions;
  readonly #service: GuestService;
  readonly #servers: GuestServers;
  readonly #keeper: LinkKeeper | undefined;
  /** The contest's place on a server. Undefined while guests are not served. */
  #attachment: Attachment | undefined;
  #timer: NodeJS.Timeout | undefined;
  /** Why the server could not start, or null. */
  #fault: string | null = null;
  #saved = NOTHING_SAVED;
  /** Whether guests are on other networks, by the stored choice or by `--internet`. */
  #isElsewhere = false;
  /** The contest whose address this one has taken over. Undefined once the organizer has chosen. */
  #previous: SavedGuests | undefined;
  /** The public address that it took over when it was created. */
  #inheritedAddress: string | null = null;

  readonly operations: Routes = implement(GUEST_SERVING_OPERATIONS, {
    guests: () => this.#reply(),
    link: async (_, { waits }) => {
      if (waits) while (this.link.link.state === "testing") await delay(TEST_POLL_MS);
      return { type: "link" as const, ...this.link };
    },
    "serve-guests": async (_, request) => {
      // A field that the request leaves out keeps its value. But a new contest that is meant for the room drops the
      // public address that it has inherited.
      const {
        isOn,
        publicAddress: enteredAddress,
        tls: enteredTls,
        isElsewhere,
      } = this.#withLastRoundDefaults(request);
      const isNew = this.#previous !== undefined;
      const keptAddress = isNew && isElsewhere === false ? null : this.#saved.publicAddress;
      const publicAddress = enteredAddress === undefined ? keptAddress : readPublicAddress(enteredAddress);
      // Take over from the latest contest with the same address: a lesson from a lesson, even after a homework.
      if (isNew) this.#previous = this.#options.earlier?.find((candidate) => candidate.publicAddress === publicAddress);

      // A new certificate needs a restart of the server.
      const tls = enteredTls === undefined ? ((isNew ? this.#previous : this.#saved)?.tls ?? null) : enteredTls;
      if (tls !== null) checkCertificate(tls);
      if (tls?.cert !== this.#saved.tls?.cert) await this.#stopServing();

      // Record the choices. An address that is entered now outranks the current `--guests-url`.
      this.#saved = { ...this.#saved, isOn, isRefused: !isOn, publicAddress, tls };
      if (enteredAddress !== undefined) this.#saved.replacedUrl = this.#options.url ?? "";
      if (isElsewhere !== undefined) [this.#saved.isElsewhere, this.#isElsewhere] = [isElsewhere, isElsewhere];
      const opensToOutside = isElsewhere === true || publicAddress !== null;
      if (opensToOutside || isElsewhere === false) this.#saved.isRoomChosen = !opensToOutside;

      await this.#setServing(isOn);
      // A silent router takes seconds, and meanwhile the link says that it is being tested.
      this.#updateKeeper().catch(logFailure("ask the router for the contest's ports"));
      this.#previous = undefined;
      await this.#save();
      return this.#reply();
    },
  });

  /** Use {@link Guests.open}. */
  constructor(options: GuestsOptions) {
    super(options.node);
    this.#options = options;
    this.#service = options.desk;
    this.#servers = options.servers ?? new GuestServers();
    this.#keeper =
      options.linked &&
      new LinkKeeper(options.linked, options.token, (address, proxy) => this.#attachment?.noteAddress(address, proxy));
  }

  /** @throws the system's error if the port from the command line is taken */
  static async open(options: GuestsOptions): Promise<Guests> {
    const guests = new Guests(options);
    const saved = await loadGuests(options.directory, options.onWarning);

    // A contest that has never had a port takes over the address of an earlier one.
    guests.#previous = saved.port === 0 ? options.earlier?.[0] : undefined;
    const template = options.staysInRoom
      ? options.earlier?.find((candidate) => candidate.publicAddress === null)
      : guests.#previous;
    const { publicAddress = null, tls = null } = template ?? {};
    const inherits = saved.port === 0 && !saved.isRoomChosen;
    guests.#saved = inherits ? { ...saved, publicAddress, tls } : saved;
    if (inherits) guests.#inheritedAddress = publicAddress;

    if (options.isReadOnly === true) return guests;
    guests.#isElsewhere = !saved.isRoomChosen && (saved.isElsewhere || options.linked?.settings.internet === "on");
    if (options.isAsked) await guests.#startServing();
    // If the stored switch cannot be honoured, the node still starts.
    else if (guests.#saved.isOn) await guests.#setServing(true);
    if (guests.#attachment !== undefined) await guests.#updateKeeper();
    return guests;
  }

  /** The URLs that guests open, best first. Empty while the server is off. */
  get addresses(): readonly string[] {
    const { token } = this.#options;
    return this.#service.addresses.map((candidate) =>
      token === null ? candidate : `${candidate}/#token=${encodeURIComponent(token)}`,
    );
  }

  /** The link that the organizer hands out, with what is known about whether it works. */
  get link(): LinkView {
    this.#refresh();
    const { place, token } = this.#options;
    const [address] = this.#service.addresses;
    // `target` is where a tunnel or a proxy on this machine has to point.
    const host = place.address === null || ["0.0.0.0", "::"].includes(place.address) ? "127.0.0.1" : place.address;
    const target = `${this.#scheme}://${host.includes(":") ? `[${host}]` : host}:${this.#saved.port}`;

    // The page tells the organizer if the link uses an earlier contest's address.
    const isInherited =
      this.#inheritedAddress !== null &&
      this.#inheritedAddress === this.#saved.publicAddress &&
      this.#namedAddress !== this.#options.url;
    const outsidersRequest = this.#keeper?.outsidersRequest;
    const opensOthers = outsidersRequest !== undefined && this.#attachment?.reachesOthers(outsidersRequest) === true;
    const view = {
      isElsewhere: this.#isElsewhere,
      needsTest: this.#needsTest,
      target,
      audience: this.#service.isForMembersOnly ? "members" : "anyone",
      ...(this.#options.isOptionShared === true && { isOptionShared: true }),
      ...(opensOthers && { opensOthers }),
      ...(isInherited && { inheritedAddress: this.#namedAddress }),
    } as const;

    if (address === undefined) return { ...view, link: { state: "off" } };
    const url = contestLink(address, this.#service.contest, token);
    const untestedLink = {
      state: "ready",
      url,
      address,
      route: "network",
      proof: "untested",
      takesNodes: true,
    } as const;
    return { ...view, link: this.#keeper?.link(address, this.#service.others()) ?? untestedLink };
  }

  /** Undefined while the server is off. */
  get port(): number | undefined {
    return this.#attachment?.port;
  }

  /** What the organizer has chosen for this contest. `proxy` is a tunnel or a proxy, which needs no forwarded port. */
  get choice(): "elsewhere" | "proxy" | "room" | undefined {
    if (this.#saved.isRoomChosen) return "room";
    if (this.#isElsewhere) return "elsewhere";
    return this.#isPublic ? "proxy" : undefined;
  }

  /** Why browsers will not trust the address, or null. */
  get warning(): string | null {
    const tls = this.#tls;
    const [address] = this.#service.addresses;
    return tls === undefined || address === undefined ? null : certificateWarning(tls.cert, address);
  }

  async close(): Promise<void> {
    await this.idle();
    await this.#stopServing();
    await this.#keeper?.close();
  }

  /** In a club's new round, a request that chooses nothing repeats the last round's choice. */
  #withLastRoundDefaults<Request extends { readonly publicAddress?: unknown; readonly isElsewhere?: unknown }>(
    request: Request,
  ): Request {
    const { lastRound, staysInRoom } = this.#options;
    const hasChosen =
      this.#previous === undefined || request.publicAddress !== undefined || request.isElsewhere !== undefined;
    if (lastRound === undefined || staysInRoom === true || hasChosen) return request;
    const { publicAddress, isElsewhere, isRoomChosen } = lastRound;
    return { ...request, publicAddress, ...((isElsewhere || isRoomChosen) && { isElsewhere }) };
  }

  get #tls(): GuestServerOptions["tls"] {
    return this.#options.tls ?? this.#saved.tls ?? undefined;
  }

  get #scheme(): "http" | "https" {
    return this.#tls === undefined ? "http" : "https";
  }

  /** `--guests-url`, unless the organizer keeps this contest on her network. */
  get #url(): string | undefined {
    return this.#saved.isRoomChosen ? undefined : this.#options.url;
  }

  /** The address that the organizer has named last, in the page or on the command line. */
  get #namedAddress(): string | undefined {
    const url = this.#url;
    return url === undefined || url === this.#saved.replacedUrl ? (this.#enteredOrigin() ?? url) : url;
  }

  /** Whether the organizer has opened this very contest to other networks, or has named its proxy. */
  get #isPublic(): boolean {
    if (this.#saved.isRoomChosen) return false;
    const { trustedProxies = "" } = this.#options;
    return this.#isElsewhere || this.#namedAddress !== undefined || !["", "none"].includes(trustedProxies);
  }

  get #needsTest(): boolean {
    return this.#keeper !== undefined && (this.#isElsewhere || this.#namedAddress !== undefined);
  }

  /** Tells the link's keeper where the server is now. Resolves when the router has answered. */
  async #updateKeeper(): Promise<void> {
    const { place } = this.#options;
    const port = this.#attachment?.port;
    const isLocal = place.address !== null && scopeOf(place.address) === "local";
    const setting = { scheme: this.#scheme, isLocal, isElsewhere: this.#isElsewhere, given: this.#namedAddress };
    await this.#keeper?.setPlace(port === undefined ? undefined : { ...setting, port });
    this.#announce();
  }

  #refresh(): void {
    if (this.#attachment === undefined) return;
    this.#announce();
    if (this.#needsTest) this.#keeper?.test(this.#service.others());
  }

  #reply(): GuestsReply {
    // The laptop may have moved to another network.
    this.#announce();
    const { token } = this.#options;
    const code = token === null ? null : entryCodeOf(token);
    const { addresses, warning } = this;
    const { count } = this.#service;
    const isOn = addresses.length > 0;
    const { port, publicAddress } = this.#saved;
    const place = { port, publicAddress, hasTls: this.#tls !== undefined };
    return {
      type: "guests",
      isOn,
      fault: this.#fault,
      warning,
      addresses,
      code,
      count,
      withSecondPath: this.#service.countWithSecondPath,
      others: this.#service.others(),
      ...place,
    };
  }

  async #setServing(isOn: boolean): Promise<void> {
    this.#fault = null;
    if (!isOn) return await this.#stopServing();
    try {
      await this.#startServing();
    } catch (error) {
      this.#fault = error instanceof Error ? error.message : String(error);
    }
  }

  async #startServing(): Promise<void> {
    if (this.#attachment !== undefined) return;
    const { client, isReadOnly, limits, place, token, url } = this.#options;
    if (isReadOnly === true) throw new ApiError("DIKAST_READ_ONLY", "this contest is open only for reading");

    // A proxy forwards to one port, so there is no falling back to another.
    const port = place.port ?? (url === undefined ? null : GUESTS_PORT);

    // Otherwise try the contest's own last port, a server that is running already, the earlier contest's port, the
    // default, and at last any free port (0).
    const preferredPorts = [this.#saved.port, "shared" as const, this.#previous?.port ?? 0].filter(
      (candidate) => candidate !== 0,
    );
    const ports = [...preferredPorts, GUESTS_PORT, 0];

    const listening = {
      address: place.address ?? undefined,
      client,
      tls: this.#tls,
      url,
      trustedProxies: this.#options.trustedProxies,
      downloads: this.#options.downloads,
    };

    const reach = (): Reach => ({ isPublic: this.#isPublic, addresses: this.#service.addresses });
    this.#attachment = await this.#servers.attach(
      {
        service: this.#service,
        token,
        publicOrigin: () => this.#enteredOrigin(),
        link: this.#keeper,
        reach,
        formerPort: this.#saved.port,
      },
      limits === undefined ? listening : { ...listening, limits },
      port === null ? ports : [port],
    );
    this.#saved = { ...this.#saved, port: this.#attachment.port, isRefused: false };
    this.#timer = setInterval(() => this.#needsTest && this.#refresh(), REFRESH_MS).unref();
    this.#announce();
    await this.#save();
  }

  async #save(): Promise<void> {
    await saveGuests(this.#options.directory, { ...this.#saved, isPublic: this.#isPublic });
  }

  /** The origin of the public address from the organizer's page, if there is one. */
  #enteredOrigin(): string | undefined {
    const { publicAddress, port } = this.#saved;
    return publicAddress === null ? undefined : publicOriginOf(publicAddress, port, this.#tls !== undefined);
  }

  /** Tells the service, and through it the other hosts, at which addresses guests reach this node. */
  #announce(): void {
    if (this.#attachment === undefined) return;
    // The proxy at `--guests-url` leads here even if this contest stays in the room.
    for (const address of [this.#options.url, this.#namedAddress])
      if (address !== undefined) this.#attachment.noteAddress(address);
    const { place } = this.#options;
    const url = this.#url;
    const ownAddresses = url === undefined ? addressesOf(place.address, this.#attachment.port, this.#tls?.cert) : [url];
    const bestAddress = this.#namedAddress ?? this.#keeper?.publicAddress ?? [];
    const addresses = [...new Set([bestAddress, ownAddresses].flat())].slice(0, PAGES_MAX);
    if (addresses.join() !== this.#service.addresses.join()) this.#service.open(addresses, this.#namedAddress);
  }

  async #stopServing(): Promise<void> {
    const attachment = this.#attachment;
    this.#attachment = undefined;
    clearInterval(this.#timer);
    // Guests must find the contest gone before its service refuses them.
    await attachment?.detach();
    this.#service.close();
  }
}

function checkCertificate(tls: NonNullable<SavedGuests["tls"]>): void {
  try {
    if (tls.cert === "" || tls.key === "") throw new Error("a file is empty");
    createSecureContext(tls);
  } catch (error) {
    const advice = "choose two PEM files that belong together, with a key that needs no password";
    throw new ApiError("DIKAST_TLS", `this is not a certificate with a matching key; ${advice}`, { cause: error });
  }
}
