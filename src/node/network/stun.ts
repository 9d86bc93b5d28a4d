/**
 * STUN binding requests (RFC 8489), with which a node learns the public address and port of its UDP socket. Reachable
 * nodes answer them on the UDP port with the number of their TCP port. IPv6 has no NAT and needs no STUN.
 */
import { randomBytes } from "node:crypto";
import { createSocket, type Socket } from "node:dgram";
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { monotonicTime, setInterval } from "../../../system/clock/index.ts";
import { logRoutine, NETWORK_ERRORS } from "../../../system/errors/index.ts";
import { type Endpoint, ownIpv4Addresses } from "./addresses.ts";

export type StunServer = Pick<Endpoint, "host" | "port">;

const BINDING_REQUEST = 0x0001;
const BINDING_SUCCESS = 0x0101;
const MAGIC_COOKIE = 0x2112_a442;
const XOR_MAPPED_ADDRESS = 0x0020;
const HEADER_BYTES = 20;
/** An answer is only 12 bytes longer than its request, but a forged sender should not get a flood of them. */
const ANSWERS_PER_SECOND_MAX = 2_000;
const RESEND_MS = 250;
const ASK_TIMEOUT_MS = 1_500;
const ANY_ADDRESS = "0.0.0.0";
/** Each costs a socket. Requests to further addresses are answered from the first one. */
const ADDRESSES_OF_RANGE_MAX = 8;

export interface StunListener {
  address(): AddressInfo;
  onInterfacesChanged(): Promise<void>;
  close(): void;
}

/**
 * Returns undefined if the port is taken; peers then ask another node. A router drops an answer that comes from another
 * address than the one that was asked. Node does not say which that was, so each address gets a socket of its own.
 */
export async function serveStun({ host, port }: StunServer): Promise<StunListener | undefined> {
  let [second, answers] = [0, 0];
  const listen = async (address: string, atPort: number): Promise<Socket | undefined> => {
    const socket = createSocket({ type: "udp4", reuseAddr: host === ANY_ADDRESS });
    socket.on("message", (request, from) => {
      if (!isMessage(request, BINDING_REQUEST) || from.port === 0) return;
      const now = Math.floor(monotonicTime() / 1_000);
      [second, answers] = [now, now === second ? answers + 1 : 1];
      if (answers <= ANSWERS_PER_SECOND_MAX) socket.send(answerTo(request, from), from.port, from.address, ignore);
    });
    try {
      await once(socket.bind(atPort, address), "listening");
      return socket.on("error", ignore).unref();
    } catch (error) {
      logRoutine(NETWORK_ERRORS, "bind the STUN port")(error);
      socket.close();
      return undefined;
    }
  };
  const first = await listen(host, port);
  if (first === undefined) return undefined;
  const bound = first.address();
  const sockets = new Map<string, Promise<Socket | undefined>>();
  let followsInterfaces = host === ANY_ADDRESS;
  const keepOnly = (addresses: readonly string[]): void => {
    for (const [address, socket] of sockets)
      if (!addresses.includes(address) && sockets.delete(address)) void socket.then((each) => each?.close());
  };
  const onInterfacesChanged = async (): Promise<void> => {
    if (!followsInterfaces) return;
    const addresses = ownIpv4Addresses(ADDRESSES_OF_RANGE_MAX);
    keepOnly(addresses);
    for (const address of addresses) if (!sockets.has(address)) sockets.set(address, listen(address, bound.port));
    await Promise.all(sockets.values());
  };
  await onInterfacesChanged();
  return {
    address: () => bound,
    onInterfacesChanged,
    close() {
      followsInterfaces = false;
      keepOnly([]);
      first.close();
    },
  };
}

export interface StunAnswer {
  /** With its IP address, even if it was asked by name. */
  readonly server: StunServer;
  /** The address and port from which the server saw the request come. */
  readonly mapped: StunServer;
}

/** Asks all servers from one socket; the answers are in order of arrival. After the first, the rest get little time. */
export async function askStun(servers: readonly StunServer[]): Promise<readonly StunAnswer[]> {
  if (servers.length === 0) return [];
  const socket = createSocket("udp4").on("error", ignore).unref();
  const open = new Map(servers.map((server) => [randomBytes(12).toString("hex"), server]));
  const answers: StunAnswer[] = [];
  const { promise, resolve } = Promise.withResolvers<void>();
  socket.on("message", (message, from) => {
    const mapped = isMessage(message, BINDING_SUCCESS) ? mappedIn(message) : undefined;
    if (mapped === undefined || !open.delete(message.toString("hex", 8, HEADER_BYTES))) return;
    answers.push({ server: { host: from.address, port: from.port }, mapped });
    if (open.size === 0) resolve();
  });
  // Counted in attempts and not by the clock, so that a pause of this process is not taken for silence.
  let attempts = ASK_TIMEOUT_MS / RESEND_MS;
  const send = (): void => {
    attempts -= 1;
    if (attempts < 0 || answers.length > 0) return resolve();
    for (const [id, { host, port }] of open)
      socket.send(header(BINDING_REQUEST, 0, Buffer.from(id, "hex")), port, host, ignore);
  };
  const timer = setInterval(send, RESEND_MS);
  try {
    send();
    await promise;
  } finally {
    clearInterval(timer);
    socket.close();
  }
  return answers;
}

function ignore(): void {}

function isMessage(bytes: Buffer, type: number): boolean {
  return bytes.length >= HEADER_BYTES && bytes.readUInt16BE(0) === type && bytes.readUInt32BE(4) === MAGIC_COOKIE;
}

function header(type: number, length: number, transaction: Buffer): Buffer {
  const bytes = Buffer.alloc(HEADER_BYTES + length);
  bytes.writeUInt16BE(type, 0);
  bytes.writeUInt16BE(length, 2);
  bytes.writeUInt32BE(MAGIC_COOKIE, 4);
  transaction.copy(bytes, 8);
  return bytes;
}

function answerTo(request: Buffer, { address, port }: { readonly address: string; readonly port: number }): Buffer {
  const answer = header(BINDING_SUCCESS, 12, request.subarray(8, HEADER_BYTES));
  answer.writeUInt16BE(XOR_MAPPED_ADDRESS, 20);
  answer.writeUInt16BE(8, 22);
  answer.writeUInt16BE(1, 24);
  answer.writeUInt16BE(port ^ (MAGIC_COOKIE >>> 16), 26);
  answer.writeInt32BE(Buffer.from(address.split(".").map(Number)).readInt32BE() ^ MAGIC_COOKIE, 28);
  return answer;
}

function mappedIn(message: Buffer): StunServer | undefined {
  for (let at = HEADER_BYTES; at + 12 <= message.length; at += 4 + 4 * Math.ceil(message.readUInt16BE(at + 2) / 4)) {
    if (message.readUInt16BE(at) !== XOR_MAPPED_ADDRESS || message[at + 5] !== 1) continue;
    const address = Buffer.alloc(4);
    address.writeInt32BE(message.readInt32BE(at + 8) ^ MAGIC_COOKIE);
    return { host: address.join("."), port: message.readUInt16BE(at + 6) ^ (MAGIC_COOKIE >>> 16) };
  }
  return undefined;
}
