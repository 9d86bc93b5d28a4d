/** NAT-PMP (RFC 6886). */
import { readFile } from "node:fs/promises";
import { isIP } from "node:net";
import { ownInterfaces, scopeOf } from "../addresses.ts";
import { askOverUdp, type Gateway, type Ports } from "./gateway.ts";

const PORT = 5_351;
const OPCODES = { address: 0, UDP: 1, TCP: 2 } as const;
const REFUSALS = ["", "unsupported version", "not authorized", "network failure", "out of resources"];

/** @throws if no router answers. */
export async function findNatPmp(signal: AbortSignal): Promise<Gateway> {
  const host = await defaultGateway();
  if (host === undefined) throw new Error("there is no default route");
  const ask = async (request: Buffer, bytes: number, until: AbortSignal): Promise<Buffer> => {
    const fits = (answer: Buffer): boolean => answer.length >= 4 && answer[1] === 128 + request.readUInt8(1);
    const read = (answer: Buffer, from: { address: string }): Buffer | undefined =>
      from.address === host && fits(answer) ? answer : undefined;
    const answer = await askOverUdp({ host, port: PORT }, [request], read, until);
    const result = answer.readUInt16BE(2);
    if (result !== 0 || answer.length < bytes) throw new Error(`NAT-PMP: ${REFUSALS[result] || `error ${result}`}`);
    return answer;
  };
  const gateway: Gateway = {
    name: "NAT-PMP",
    externalAddress: async (until) =>
      (await ask(Buffer.from([0, OPCODES.address]), 12, until)).subarray(8, 12).join("."),
    map: async (protocol, ports, seconds, until) =>
      (await ask(mapRequest(protocol, ports, seconds), 16, until)).readUInt16BE(10),
    unmap: async (protocol, { internal }, until) =>
      void (await ask(mapRequest(protocol, { internal, external: 0 }, 0), 16, until)),
  };
  await gateway.externalAddress(signal);
  return gateway;
}

function mapRequest(protocol: "TCP" | "UDP", { internal, external }: Ports, seconds: number): Buffer {
  const request = Buffer.alloc(12);
  request[1] = OPCODES[protocol];
  request.writeUInt16BE(internal, 4);
  request.writeUInt16BE(external, 6);
  request.writeUInt32BE(seconds, 8);
  return request;
}

/** Linux lists its routes in a file. Elsewhere the router is taken to have the subnet's first address, as most do. */
async function defaultGateway(): Promise<string | undefined> {
  const routes = await readFile("/proc/net/route", "latin1").catch(() => undefined);
  if (routes !== undefined) {
    const hex = /^\S+\s+0{8}\s+(?!0{8})([0-9A-F]{8})\s/m.exec(routes)?.[1];
    return hex === undefined ? undefined : Buffer.from(hex, "hex").toReversed().join(".");
  }
  const own = ownInterfaces().find(({ address }) => isIP(address) === 4 && scopeOf(address) === "private");
  if (own === undefined) return undefined;
  const first = Buffer.from(own.address.split(".").map(Number));
  first.writeInt32BE((first.readInt32BE() & (-1 << (32 - own.prefix))) + 1);
  return first.join(".");
}
