/** UPnP Internet Gateway Device, versions 1 and 2. libp2p's client finds only version 2, which many routers lack. */
import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { isIP } from "node:net";
import { isOnOwnSubnet } from "../addresses.ts";
import { askOverUdp, type Gateway, type Ports } from "./gateway.ts";

const SSDP = { host: "239.255.255.250", port: 1_900 };
const RESPONSE_CHARACTERS_MAX = 64 * 1024;
const ONLY_PERMANENT_LEASES = "725";
const PORT_TAKEN = "718";

class UpnpError extends Error {
  readonly code: string;
  constructor(code: string, description: string) {
    super(`UPnP: ${description.replaceAll(/[^\w ]/g, "").slice(0, 60)} (error ${Number(code)})`);
    this.code = code;
  }
}

/** @throws if no router answers. */
export async function findUpnp(signal: AbortSignal): Promise<Gateway> {
  const location = await askOverUdp(SSDP, [search(1), search(2)], locationIn, signal);
  const { text, localAddress } = await fetchText(location, signal);
  const type = /urn:schemas-upnp-org:service:WAN(?:IP|PPP)Connection:\d/;
  const service = text.split("<service>").find((each) => type.test(each)) ?? "";
  const [serviceType] = type.exec(service) ?? [];
  const control = URL.parse(element(service, "controlURL"), location.href);
  if (serviceType === undefined || control?.hostname !== location.hostname) throw new Error("not a UPnP router");
  const call = async (action: string, values: Readonly<Record<string, string | number>>, until: AbortSignal) =>
    await callAction(control, serviceType, action, values, until);
  const map: Gateway["map"] = async (protocol, ports, seconds, until) => {
    const values = { ...mappingKey(protocol, ports), NewInternalPort: ports.internal, NewInternalClient: localAddress };
    const rest = { NewEnabled: 1, NewPortMappingDescription: "dikast", NewLeaseDuration: seconds };
    try {
      await call("AddPortMapping", { ...values, ...rest }, until);
      return ports.external;
    } catch (error) {
      const { code } = error as UpnpError;
      if (code === ONLY_PERMANENT_LEASES && seconds > 0) return await map(protocol, ports, 0, until);
      if (code !== PORT_TAKEN || ports.external !== ports.internal || protocol === "UDP") throw error;
      // Derived from the port, so that the invite stays valid after a restart.
      return await map(protocol, { ...ports, external: 20_000 + ((ports.internal + 1) % 10_000) }, seconds, until);
    }
  };
  return {
    name: "UPnP",
    externalAddress: async (until) => {
      const address = element(await call("GetExternalIPAddress", {}, until), "NewExternalIPAddress");
      if (isIP(address) !== 4 || address === "0.0.0.0") throw new Error("UPnP: the router has no public address");
      return address;
    },
    map,
    unmap: async (protocol, ports, until) => void (await call("DeletePortMapping", mappingKey(protocol, ports), until)),
  };
}

function mappingKey(protocol: string, { external }: Ports): Readonly<Record<string, string | number>> {
  return { NewRemoteHost: "", NewExternalPort: external, NewProtocol: protocol };
}

function search(version: number): Buffer {
  const target = `urn:schemas-upnp-org:device:InternetGatewayDevice:${version}`;
  const lines = ["M-SEARCH * HTTP/1.1", `HOST: ${SSDP.host}:${SSDP.port}`, 'MAN: "ssdp:discover"', "MX: 1"];
  return Buffer.from(`${lines.join("\r\n")}\r\nST: ${target}\r\n\r\n`);
}

/** A device may only point to itself, so that it cannot send this node to another server. */
function locationIn(answer: Buffer, from: { readonly address: string }): URL | undefined {
  const text = answer.toString("latin1");
  const url = URL.parse(/^location: *(\S+)/im.exec(text)?.[1] ?? "");
  const isRouter = text.includes("InternetGatewayDevice") && isOnOwnSubnet(from.address);
  return isRouter && url?.protocol === "http:" && url.hostname === from.address ? url : undefined;
}

async function callAction(
  control: URL,
  service: string,
  action: string,
  values: Readonly<Record<string, string | number>>,
  signal: AbortSignal,
): Promise<string> {
  const fields = Object.entries(values).map(([name, value]) => `<${name}>${value}</${name}>`);
  const body =
    '<?xml version="1.0"?><s:Envelope xmlns:s="http://schemas.xmlsoap.org/soap/envelope/" ' +
    's:encodingStyle="http://schemas.xmlsoap.org/soap/encoding/">' +
    `<s:Body><u:${action} xmlns:u="${service}">${fields.join("")}</u:${action}></s:Body></s:Envelope>`;
  const { status, text } = await fetchText(control, signal, { body, action: `"${service}#${action}"` });
  if (status !== 200) throw new UpnpError(element(text, "errorCode"), element(text, "errorDescription"));
  return text;
}

function element(xml: string, name: string): string {
  return new RegExp(`<(?:\\w{1,20}:)?${name}(?: [^<>]{0,200})?>([^<]{0,300})<`).exec(xml)?.[1]?.trim() ?? "";
}

async function fetchText(
  url: URL,
  signal: AbortSignal,
  soap?: { readonly body: string; readonly action: string },
): Promise<{ readonly status: number; readonly text: string; readonly localAddress: string }> {
  const headers = soap === undefined ? {} : { "Content-Type": 'text/xml; charset="utf-8"', SOAPAction: soap.action };
  const sent = request(url, { method: soap === undefined ? "GET" : "POST", headers, agent: false, signal });
  const [response] = (await once(sent.end(soap?.body), "response")) as [IncomingMessage];
  // The error also ends the loop below.
  sent.on("error", () => undefined);
  const localAddress = response.socket.localAddress ?? "";
  let text = "";
  for await (const part of response.setEncoding("utf8")) {
    text += part as string;
    if (text.length > RESPONSE_CHARACTERS_MAX) throw new Error("UPnP: the router's answer is too long");
  }
  return { status: response.statusCode ?? 0, text, localAddress };
}
