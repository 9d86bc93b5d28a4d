/** Forwards ports through one `WANIPConnection` or `WANPPPConnection` of a router, despite its known faults. */
import { isIP } from "node:net";
import { currentTime } from "../../../../system/clock/index.ts";
import { logRoutine, NETWORK_ERRORS, PeerError } from "../../../../system/errors/index.ts";
import { request } from "../../../../system/http-client/index.ts";
import type { Gateway, Ports, Protocol } from "./gateway.ts";

const RESPONSE_CHARACTERS_MAX = 64 * 1024;
const ACTION_FAILED = 501;
const PORT_TAKEN = 718;
const OTHER_PORTS_TRIED = 3;

type Values = Readonly<Record<string, string | number>>;

class UpnpError extends PeerError {
  readonly code: number;

  constructor(status: number, text: string) {
    const code = Number(element(text, "errorCode"));
    const description = element(text, "errorDescription")
      .replaceAll(/[^\w ]/g, "")
      .slice(0, 60);
    super(code > 0 ? `UPnP: ${description} (error ${code})` : `UPnP: HTTP status ${status}`);
    this.code = code;
  }
}

function codeOf(error: unknown): number | undefined {
  return error instanceof UpnpError ? error.code : undefined;
}

export class UpnpConnection implements Gateway {
  readonly name = "UPnP";
  readonly #control: URL;
  readonly #service: string;
  readonly #client: string;
  /** When the router last accepted each mapping. */
  readonly #addedAtMs = new Map<string, number>();

  constructor(control: URL, service: string, client: string) {
    this.#control = control;
    this.#service = service;
    this.#client = client;
  }

  async externalAddress(signal: AbortSignal): Promise<string> {
    const answer = await this.#call("GetExternalIPAddress", {}, signal).catch((error: unknown) => {
      if (codeOf(error) === ACTION_FAILED) return "";
      throw error;
    });
    const address = element(answer, "NewExternalIPAddress");
    return isIP(address) === 4 && address !== "0.0.0.0" ? address : "";
  }

  async map(protocol: Protocol, ports: Ports, seconds: number, signal: AbortSignal): Promise<number> {
    for (let tried = 0; ; tried += 1) {
      // Derived from the port, so that the invite stays valid after a restart.
      const external = tried === 0 ? ports.external : 20_000 + ((ports.internal + tried) % 10_000);
      try {
        await this.#addOrRenew(protocol, { ...ports, external }, seconds, signal);
        return external;
      } catch (error) {
        if (codeOf(error) !== PORT_TAKEN || protocol === "UDP" || tried === OTHER_PORTS_TRIED) throw error;
      }
    }
  }

  async unmap(protocol: Protocol, ports: Ports, signal: AbortSignal): Promise<void> {
    this.#addedAtMs.delete(`${protocol} ${ports.external}`);
    // After a restart of the router, the port may have gone to another machine.
    if ((await this.#isOwn(protocol, ports, signal)) === false) return;
    await this.#call("DeletePortMapping", keyOf(protocol, ports), signal);
  }

  /** Some routers call it a conflict when a mapping is renewed. It is then replaced before its lease ends. */
  async #addOrRenew(protocol: Protocol, ports: Ports, seconds: number, signal: AbortSignal): Promise<void> {
    const key = `${protocol} ${ports.external}`;
    try {
      await this.#add(protocol, ports, seconds, signal);
    } catch (error) {
      if (!(error instanceof UpnpError)) throw error;
      const addedAtMs = this.#addedAtMs.get(key);
      const isKnownConflict = error.code === PORT_TAKEN && addedAtMs !== undefined;
      if (!((await this.#isOwn(protocol, ports, signal)) ?? isKnownConflict)) throw error;
      if (addedAtMs !== undefined && currentTime() - addedAtMs < (1_000 * seconds) / 2) return;
      await this.#call("DeletePortMapping", keyOf(protocol, ports), signal);
      await this.#add(protocol, ports, seconds, signal);
    }
    this.#addedAtMs.set(key, currentTime());
  }

  /** A router that has only permanent leases should answer 725, but 402 and 501 occur too. */
  async #add(protocol: Protocol, ports: Ports, seconds: number, signal: AbortSignal): Promise<void> {
    const target = { NewInternalPort: ports.internal, NewInternalClient: this.#client, NewEnabled: 1 };
    const values = { ...keyOf(protocol, ports), ...target, NewPortMappingDescription: "dikast" };
    try {
      await this.#call("AddPortMapping", { ...values, NewLeaseDuration: seconds }, signal);
    } catch (error) {
      if (!(error instanceof UpnpError) || error.code === PORT_TAKEN) throw error;
      await this.#call("AddPortMapping", { ...values, NewLeaseDuration: 0 }, signal);
    }
  }

  /** Whether the port is forwarded to this node. Undefined if the router does not say. */
  async #isOwn(protocol: Protocol, ports: Ports, signal: AbortSignal): Promise<boolean | undefined> {
    const entry = await this.#call("GetSpecificPortMappingEntry", keyOf(protocol, ports), signal).catch(
      logRoutine(NETWORK_ERRORS, "read a port mapping", ""),
    );
    const client = element(entry, "NewInternalClient");
    if (client === "") return undefined;
    return client === this.#client && Number(element(entry, "NewInternalPort")) === ports.internal;
  }

  async #call(action: string, values: Values, signal: AbortSignal): Promise<string> {
    const fields = Object.entries(values).map(([name, value]) => `<${name}>${value}</${name}>`);
    const body =
      '<?xml version="1.0"?><s:Envelope xmlns:s="http://schemas.xmlsoap.org/soap/envelope/" ' +
      's:encodingStyle="http://schemas.xmlsoap.org/soap/encoding/">' +
      `<s:Body><u:${action} xmlns:u="${this.#service}">${fields.join("")}</u:${action}></s:Body></s:Envelope>`;
    const { status, text } = await fetchText(this.#control, signal, { body, action: `"${this.#service}#${action}"` });
    if (status !== 200 || element(text, "errorCode") !== "") throw new UpnpError(status, text);
    return text;
  }
}

function keyOf(protocol: Protocol, { external }: Ports): Values {
  return { NewRemoteHost: "", NewExternalPort: external, NewProtocol: protocol };
}

export function element(xml: string, name: string): string {
  return new RegExp(`<(?:\\w{1,20}:)?${name}(?: [^<>]{0,200})?>([^<]{0,300})<`).exec(xml)?.[1]?.trim() ?? "";
}

export async function fetchText(
  url: URL,
  signal: AbortSignal,
  soap?: { readonly body: string; readonly action: string },
): Promise<{ readonly status: number; readonly text: string; readonly localAddress: string }> {
  const headers = soap === undefined ? {} : { "Content-Type": 'text/xml; charset="utf-8"', SOAPAction: soap.action };
  const response = await request(url, { signal, headers, body: soap?.body, isDevice: true });
  const localAddress = response.socket.localAddress ?? "";
  let text = "";
  for await (const part of response.setEncoding("utf8")) {
    text += part as string;
    if (text.length > RESPONSE_CHARACTERS_MAX) throw new PeerError("UPnP: the router's answer is too long");
  }
  return { status: response.statusCode ?? 0, text, localAddress };
}
