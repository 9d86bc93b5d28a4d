/**
 * The bytes of what libp2p does around dikast's own packets, as TCP's payload. They are read from real runs of 10 and
 * 40 nodes, and `bench/reality.ts` shows whether they still hold.
 */

/** A length prefix, Yamux's header and Noise's. */
export const WRITE_BYTES = 32;
/** TCP, Noise, identify, and the streams for messages and gossip. The bytes and writes are those of each side. */
export const HANDSHAKE = { roundTrips: 4, bytes: 2000, writes: 20 };
/** A ping of Yamux, or its answer. */
export const PING_BYTES = 30;
/** Each side's part in a request on a new stream, besides the peers that it names. */
export const REQUEST = { bytes: 200, writes: 4 };
export const LISTED_PEER_BYTES = 100;
export const SOUGHT_PEER_BYTES = 35;
/** A control message of gossipsub, which names the topic, and each message id in it. */
export const CONTROL_BYTES = 115;
export const MESSAGE_ID_BYTES = 34;
