/** Takes channels from guests' browsers: as a full host on the organizer's machines, and as a carrier elsewhere. */
import * as v from "valibot";
import { setInterval } from "../../system/clock/index.ts";
import { NETWORK_ERRORS, logRoutine } from "../../system/errors/index.ts";
import { stateFile } from "../../system/files/index.ts";
import { carriersOf, carriesGuests, hostsOf } from "../../sessions/index.ts";
import { codec, encodeMessage, type NodeId, signMessage, verifyMessage } from "../../protocol/model/index.ts";
import { CHANNEL_ANSWER_KIND, channelAnswer } from "../../protocol/model/messages/channels.ts";
import { GuestService, type Offer, offerIn, type ServiceOptions } from "../api/service/index.ts";
import type { Settings } from "../node/config/index.ts";
import { fastVerifier } from "../node/identity/index.ts";
import type { ChannelEnd, OpenChannel } from "../node/network/index.ts";

export interface Carrier {
  close(): Promise<void>;
}

/** A hundred idle channels take about 26 MB, which a contestant can spare. A standby takes as many as a host does. */
const CHANNELS_MAX = { contestant: 100, organizer: 2_000 };
/** The browser takes the time from its host. An older offer has been replayed. */
const OFFER_AGE_MS_MAX = 60_000;
/** A node may learn the manifest, or become a standby, at any time. */
const RECONSIDER_MS = 1_000;

const CARRYING =
  "guests' browsers connect to this node, so that they can submit if the organizer's machine fails. They see its IP address; to decline, start it with --guests off";

/** `--guests off` is also the default, so the saved settings cannot tell that someone has asked for it. */
const CHOICE = stateFile("carrying.json", v.object({ isDeclined: v.boolean() }));

const services = new WeakMap<object, GuestService>();

/** A contest's address and its channels share one service. */
export function sharedGuestService(options: ServiceOptions): GuestService {
  const service = services.get(options.node) ?? new GuestService(options);
  services.set(options.node, service);
  return service;
}

async function isDeclined({ explicit, guests, dataDirectory }: Settings): Promise<boolean> {
  const before = CHOICE.read(dataDirectory)?.isDeclined ?? false;
  const now = explicit?.includes("guests") === true ? guests === "off" : before;
  if (now !== before) await CHOICE.write(dataDirectory, { isDeclined: now });
  return now;
}

export async function startCarrying(
  options: ServiceOptions,
  settings: Settings,
  tellOwner: (text: string) => void = () => {},
): Promise<Carrier> {
  const { node } = options;
  const guests = (await isDeclined(settings)) ? "off" : "default";
  const reconsider = (): void => {
    const manifest = node.manifest();
    const isOn = manifest !== null && carriesGuests({ guests, isOrganizer: node.organizing.isOrganizer, manifest });
    const command = { type: "carry-guests", isOn };
    if (isOn !== node.state.guests.isCarrying) node.command(command, () => {});
  };
  const timer = setInterval(reconsider, RECONSIDER_MS).unref();
  let server: Promise<ChannelServer> | undefined;
  await node.guestChannels.serve(async (bytes, host) => {
    const offer = offerIn(bytes);
    if (offer === undefined || !isAcceptable(options, offer, host)) return undefined;
    if (server === undefined && !node.organizing.isOrganizer) tellOwner(CARRYING);
    // Most nodes never get an offer, and so never load the guests' server.
    const { attach, isRefused } = await (server ??= openServer(options));
    if (await isRefused()) return undefined;
    const channelsMax = CHANNELS_MAX[node.organizing.isOrganizer ? "organizer" : "contestant"];
    const description = await node.guestChannels.open(offer.message.signer, offer.description, channelsMax, attach);
    if (description === undefined) return undefined;
    sharedGuestService(options).introduce(offer.message.signer);
    const body = codec.encode(channelAnswer, { offer: offer.description.fingerprint, description });
    return encodeMessage(signMessage(node.state.config.signer, node.contest, CHANNEL_ANSWER_KIND, body));
  });
  reconsider();
  return {
    close: async () => {
      clearInterval(timer);
      node.guestChannels.stop();
      await (await server?.catch(logRoutine(NETWORK_ERRORS, "open the server for channels")))?.close();
    },
  };
}

function isAcceptable({ node }: ServiceOptions, { message, node: named, at }: Offer, host: NodeId): boolean {
  const state = node.stateNow();
  if (!state.guests.isCarrying || named !== node.id || Math.abs(state.now - at) > OFFER_AGE_MS_MAX) return false;
  const isOrganizers = node.organizing.organizers().includes(host);
  const isKnownHost = hostsOf(state).some((each) => each.node === host) || carriersOf(state).includes(host);
  // Before the start there is no log, and only the host knows who has registered.
  const isGuest = state.live === null ? isKnownHost : state.live.ledger.maps.guests.has(message.signer);
  return (isOrganizers || isGuest) && verifyMessage(fastVerifier, node.contest, message);
}

interface ChannelServer {
  readonly attach: (channel: OpenChannel) => ChannelEnd;
  /** Whether the owner has switched guests off in the page. */
  readonly isRefused: () => Promise<boolean>;
  readonly close: () => Promise<void>;
}

async function openServer(options: ServiceOptions): Promise<ChannelServer> {
  const { ChannelRequests, GuestServer, loadGuests } = await import("../servers/guests/index.ts");
  const service = sharedGuestService(options);
  service.openForChannels();
  const client = { files: async () => await Promise.reject(new Error("a channel carries no page")) };
  const server = new GuestServer({ port: 0, client, desk: service, trustedProxies: "none" });
  const isFullHost = (): boolean => options.node.organizing.isOrganizer;
  return {
    attach: (channel) => new ChannelRequests(channel, (connection) => server.accept(connection), isFullHost),
    isRefused: async () => (await loadGuests(options.dataDirectory)).isRefused,
    close: async () => await server.close(),
  };
}
