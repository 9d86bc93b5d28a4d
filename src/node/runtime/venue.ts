/**
 * Whether a contest has balloons and printing. The answer is on the desk, so the organizer can change it at any time,
 * and contestants' nodes ask her machines through `/dikast/venue/1`.
 */
import { monotonicTime } from "../../../system/clock/index.ts";
import { codec, type ContestId, type NodeId } from "../../../protocol/model/index.ts";
import type { LwwMap } from "../desk/index.ts";
import type { Libp2pNetwork } from "../network/index.ts";
import { peerIdOf } from "../network/peer-ids.ts";
import { sendRequest, serveRequests } from "../network/requests.ts";
import { appearanceIn } from "../organizer/appearance.ts";

const SERVICES = ["balloons", "printing"] as const;
export type VenueService = (typeof SERVICES)[number];

const servicesShape = codec.struct({ balloons: codec.boolean, printing: codec.boolean });
export type VenueServices = codec.ShapeOf<typeof servicesShape>;

const PROTOCOL = { name: "/dikast/venue/1", request: codec.hash, requestBytesMax: 128, timeoutMs: 3_000 };
const OFF_IN_FILE = "off in contest.yaml";
/** A reply is reused for this long, because a node may serve many browsers that all ask. */
const FRESH_MS = 15_000;

interface VenueOptions {
  readonly contest: ContestId;
  readonly dataDirectory: string;
  readonly network: Libp2pNetwork;
  readonly desk: LwwMap;
  readonly organizers: () => readonly NodeId[];
}

export class Venue {
  readonly #options: VenueOptions;
  #lastRequest: { readonly atMs: number; readonly reply: Promise<VenueServices | undefined> } | undefined;

  constructor(options: VenueOptions) {
    this.#options = options;
  }

  /** Call this once the desk is loaded. */
  async start(): Promise<void> {
    const { contest, dataDirectory, network, desk } = this.#options;
    await serveRequests(network.host, PROTOCOL, (requestedContest) =>
      requestedContest === contest ? codec.encode(servicesShape, this.#onDesk()) : undefined,
    );

    // Copy what contest.yaml says to the desk, unless the organizer has switched the service herself.
    const appearance = await appearanceIn(dataDirectory);
    for (const service of appearance === null ? [] : SERVICES) {
      const deskValue = desk.section("venue").get(service);
      const inFile = appearance?.turnedOff?.includes(service) === true ? OFF_IN_FILE : undefined;
      const followsFile = deskValue === undefined || deskValue === OFF_IN_FILE;
      if (followsFile && deskValue !== inFile) await desk.section("venue").set(service, inFile);
    }
  }

  /** Both are on unless one of the organizer's machines says otherwise. */
  async services(): Promise<VenueServices> {
    const { network, organizers } = this.#options;
    if (organizers().includes(network.id)) return this.#onDesk();
    if (this.#lastRequest === undefined || monotonicTime() - this.#lastRequest.atMs > FRESH_MS)
      this.#lastRequest = { atMs: monotonicTime(), reply: this.#ask() };
    return (await this.#lastRequest.reply) ?? this.#onDesk();
  }

  /** What the organizer has switched herself, as opposed to what contest.yaml says. */
  choices(): ReadonlyMap<VenueService, boolean> {
    const choices = new Map<VenueService, boolean>();
    for (const service of SERVICES) {
      const deskValue = this.#options.desk.section("venue").get(service);
      if (deskValue === "on" || deskValue === "off") choices.set(service, deskValue === "on");
    }
    return choices;
  }

  /** `by` names the person who switched it. */
  async set(service: VenueService, isOn: boolean, by: string): Promise<void> {
    await this.#options.desk.section("venue").set(service, isOn ? "on" : "off", by);
  }

  #onDesk(): VenueServices {
    const isOn = (service: VenueService): boolean =>
      this.#options.desk.section("venue").get(service)?.startsWith("off") !== true;
    return { balloons: isOn("balloons"), printing: isOn("printing") };
  }

  async #ask(): Promise<VenueServices | undefined> {
    const { contest, network, organizers } = this.#options;
    const organizerIds = organizers();
    const peer = network.peers().find(({ id, connected }) => connected && organizerIds.includes(id));
    if (peer === undefined) return undefined;
    const reply = { shape: servicesShape, bytesMax: PROTOCOL.requestBytesMax };
    return await sendRequest(
      (...args) => network.host.dialProtocol(peerIdOf(peer.id), ...args),
      PROTOCOL,
      contest,
      reply,
    );
  }
}
