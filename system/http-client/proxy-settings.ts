/** Reads `HTTPS_PROXY`, `HTTP_PROXY`, `ALL_PROXY` and `NO_PROXY`. */
import { BlockList, isIP } from "node:net";
import process from "node:process";
import { expectError } from "../errors/index.ts";

type Environment = Readonly<Record<string, string | undefined>>;

/** The proxy's setting is invalid, or the proxy did not open the connection. The message never has the password. */
export class ProxyError extends Error {
  override readonly name = "ProxyError";
}

export interface Target {
  readonly port?: number;
  /** A plain HTTP request does not use `HTTPS_PROXY`. Everything else goes through a tunnel. */
  readonly isPlainHttp?: boolean;
}

const SCHEMES = /^(?:https?|socks5h?|socks)$/;

/** Undefined if no proxy is set, or if the host is this machine or is in `NO_PROXY`. @throws ProxyError */
export function proxyFor(host: string, environment: Environment = process.env, target: Target = {}): URL | undefined {
  // `set HTTPS_PROXY="…"` on Windows makes the quotes part of the value.
  const read = (name: string): string =>
    (environment[name.toLowerCase()] || environment[name] || "").trim().replace(/^(["'])(.*)\1$/, "$2");
  const names = [...(target.isPlainHttp === true ? [] : ["HTTPS_PROXY"]), "HTTP_PROXY", "ALL_PROXY"];
  const name = names.find((each) => read(each) !== "");
  const exemptions = `localhost 127.0.0.0/8 ::1 ${read("NO_PROXY")}`.toLowerCase().split(/[\s,;]+/);
  const plainHost = host.toLowerCase().replace(/\.$/, "");
  if (name === undefined || exemptions.some((entry) => exempts(entry, plainHost, target.port))) return undefined;
  return parseProxy(name, read(name));
}

/** An entry is a domain, an address, a range such as `10.0.0.0/8` or `10.*`, or one of them with a port. */
function exempts(entry: string, host: string, port: number | undefined): boolean {
  const [, name = entry, onlyPort] = /^\[(.*)\](?::(\d+))?$/.exec(entry) ?? /^([^:]*):(\d+)$/.exec(entry) ?? [];
  if (name === "" || (onlyPort !== undefined && Number(onlyPort) !== port)) return false;
  const [address = "", prefix] = name.split("/");
  if (isIP(address) !== 0) {
    const [family, bits] = isIP(address) === 4 ? (["ipv4", 32] as const) : (["ipv6", 128] as const);
    if (isIP(host) !== isIP(address) || (prefix !== undefined && !(/^\d+$/.test(prefix) && Number(prefix) <= bits)))
      return false;
    const range = new BlockList();
    range.addSubnet(address, Number(prefix ?? bits), family);
    return range.check(host, family);
  }
  if (/^[\d.]*\*$/.test(name)) return name === "*" || (isIP(host) === 4 && host.startsWith(name.slice(0, -1)));
  return isIP(host) === 0 && `.${host}`.endsWith(`.${name.replaceAll(/^\*?\.|\.$/g, "")}`);
}

/** People type `SCHOOL\ann:p#ss@proxy` without encoding it, so the login is whatever precedes the last `@`. */
function parseProxy(variable: string, text: string): URL {
  const [, scheme = "http", login, address = ""] = /^(?:([a-z][a-z\d]*):\/\/)?(?:(.*)@)?(.*)$/is.exec(text) ?? [];
  if (!SCHEMES.test(scheme.toLowerCase()))
    throw new ProxyError(`${variable} names a ${scheme} proxy, but only http, https and socks5 are supported`);
  const url = URL.parse(`${scheme}://${address}`);
  if (url === null || url.hostname === "" || url.pathname.length > 1 || url.hash !== "")
    throw new ProxyError(`${variable} is invalid; write it as http://USER:PASSWORD@HOST:PORT, or without the login`);
  const [, username = "", password = ""] = /^([^:]*):?(.*)$/s.exec(login ?? "") ?? [];
  url.username = encodeURIComponent(decoded(username));
  url.password = encodeURIComponent(decoded(password));
  return url;
}

/** A `%` that is not part of a valid encoding, as in `100%`, stands for itself. */
export function decoded(text: string): string {
  return text.toWellFormed().replaceAll(/(?:%[\da-f]{2})+/gi, (encoded) => {
    try {
      return decodeURIComponent(encoded);
    } catch (error) {
      expectError(error, "URIError");
      return encoded;
    }
  });
}

/** The header for the login in a URL, if it has one. */
export function loginHeader(name: string, { username, password }: URL): Readonly<Record<string, string>> {
  if (username === "") return {};
  return { [name]: `Basic ${Buffer.from(`${decoded(username)}:${decoded(password)}`).toString("base64")}` };
}
