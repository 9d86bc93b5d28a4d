/** Which machines a guest may open a channel to, and the way of her offer there (guests.md, "Second paths"). */
import { carriersOf, guestNameOf } from "../../../sessions/index.ts";
import { codec, decodeMessage, type NodeId, type SignedMessage } from "../../../protocol/model/index.ts";
import {
  CHANNEL_MESSAGE_BYTES_MAX,
  CHANNEL_OFFER_KIND,
  channelOffer,
} from "../../../protocol/model/messages/channels.ts";
import { ApiError, malformed } from "../client/errors.ts";
import { classroomOf } from "./classroom.ts";
import { hasLimits } from "./devices.ts";
import type { ServiceNode, ServiceOptions } from "./node-info.ts";

type Options = Pick<ServiceOptions, "node" | "dataDirectory">;

export interface Offer extends codec.ShapeOf<typeof channelOffer> {
  readonly message: SignedMessage;
}

/** A channel shows both ends each other's address, so pupils and examinees get only the organizer's machines. */
export async function offeredCarriers(options: Options, guest?: NodeId): Promise<readonly NodeId[]> {
  const { organizing, state } = options.node;
  const isPrivate =
    hasLimits(options.node) || organizing.classLink.record !== undefined || (await classroomOf(options)).isClass;
  const all = carriersOf(state, guest);
  return isPrivate ? all.filter((each) => organizing.organizers().includes(each)) : all;
}

/** It only tells a page when to try again, so a STUN server that the organizer has chosen counts too. */
export function carrierCountOf(node: ServiceNode): { readonly carriers?: number } {
  const carriers = carriersOf(node.state).length;
  return carriers === 0 ? {} : { carriers: carriers + node.guestChannels.stun.chosen().length };
}

/** The signature is not checked. */
export function offerIn(bytes: Uint8Array): Offer | undefined {
  const message = decodeMessage(bytes, CHANNEL_MESSAGE_BYTES_MAX);
  if (message?.kind !== CHANNEL_OFFER_KIND) return undefined;
  const body = codec.decode(channelOffer, message.body, CHANNEL_MESSAGE_BYTES_MAX);
  return body && { ...body, message };
}

/** Returns the carrier's signed answer, if it gives one. @throws ApiError */
export async function passOffer(options: Options, guest: NodeId, bytes: Uint8Array): Promise<Uint8Array | undefined> {
  const { node } = options;
  const offer = offerIn(bytes);
  if (offer?.message.signer !== guest) throw malformed("this is not an offer of yours");
  if (guestNameOf(node.state, guest) === undefined)
    throw new ApiError("DIKAST_NOT_REGISTERED", "register for the contest first");
  return (await offeredCarriers(options)).includes(offer.node)
    ? await node.guestChannels.pass(offer.node, bytes)
    : undefined;
}
