/** Opens a connection through an HTTP proxy (CONNECT, RFC 9110 §9.3.6) or a SOCKS5 proxy (RFC 1928 and 1929). */
import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { isIP, type Socket } from "node:net";
import { decoded, loginHeader, ProxyError } from "./proxy-settings.ts";
import { connectDirectly, hostOf } from "./sockets.ts";

const SOCKS = { version: 5, noLogin: 0, login: 2, connect: 1, ipv4: 1, name: 3, ipv6: 4, textBytesMax: 255 };

/** `target` is `host:port`. @throws ProxyError */
export async function tunnel(proxy: URL, target: string, signal: AbortSignal): Promise<Socket> {
  const socket = await connectToProxy(proxy, signal);
  try {
    await (isSocks(proxy) ? askSocks : askHttp)(socket, proxy, target, signal);
    return socket;
  } catch (error) {
    socket.destroy();
    throw unusable(proxy, error);
  }
}

export function isSocks({ protocol }: URL): boolean {
  return protocol.startsWith("socks");
}

/** @throws ProxyError */
export async function connectToProxy(proxy: URL, signal: AbortSignal): Promise<Socket> {
  return await connectDirectly(proxy, signal).catch((error: unknown) => {
    throw unusable(proxy, error);
  });
}

function unusable(proxy: URL, error: unknown): ProxyError {
  if (error instanceof ProxyError) return error;
  const { name, message, code } = error as NodeJS.ErrnoException;
  const reason = name === "AbortError" ? "it does not answer" : message || code;
  return new ProxyError(`cannot use the proxy ${proxy.host}: ${reason}`);
}

/** Explains the status 407. `schemes` is the header `Proxy-Authenticate`. */
export function loginRefusal(proxy: URL, schemes = "Basic"): ProxyError {
  const refusal = (text: string): ProxyError => new ProxyError(`the proxy ${proxy.host} answered 407: ${text}`);
  if (!/\bBasic\b/i.test(schemes))
    return refusal(
      "it accepts only logins such as NTLM or Kerberos; use a local helper such as Px or Cntlm as the proxy",
    );
  if (proxy.username !== "") return refusal("it refused the username or the password");
  return refusal(`it needs a login; set HTTPS_PROXY to ${proxy.protocol}//USER:PASSWORD@${proxy.host}`);
}

async function askHttp(socket: Socket, proxy: URL, target: string, signal: AbortSignal): Promise<void> {
  const headers = { host: target, ...loginHeader("proxy-authorization", proxy) };
  const sent = request({ method: "CONNECT", path: target, headers, createConnection: () => socket });
  sent.on("error", () => undefined);
  const [{ statusCode = 0, headers: answer }] = (await once(sent.end(), "connect", { signal })) as [IncomingMessage];
  if (statusCode === 407) throw loginRefusal(proxy, answer["proxy-authenticate"]);
  if (statusCode < 200 || statusCode >= 300)
    throw new ProxyError(`the proxy ${proxy.host} answered ${statusCode} to a connection to ${target}`);
}

/** The proxy resolves the name, because a network that needs a proxy often has no public DNS. */
async function askSocks(socket: Socket, proxy: URL, target: string, signal: AbortSignal): Promise<void> {
  const ask = async (bytes: readonly number[], answerBytes: number): Promise<Buffer> => {
    socket.write(Buffer.from(bytes));
    return await readBytes(socket, answerBytes, signal);
  };
  const methods = proxy.username === "" ? [SOCKS.noLogin] : [SOCKS.noLogin, SOCKS.login];
  const [version, method = -1] = await ask([SOCKS.version, methods.length, ...methods], 2);
  if (version !== SOCKS.version) throw new Error("it does not speak SOCKS5");
  if (!methods.includes(method)) throw new Error("it needs a login");
  if (method === SOCKS.login) {
    const [, status] = await ask([1, ...counted(decoded(proxy.username)), ...counted(decoded(proxy.password))], 2);
    if (status !== 0) throw new Error("it refused the username or the password");
  }
  const host = hostOf(new URL(`socks://${target}`));
  const port = Number(target.slice(target.lastIndexOf(":") + 1));
  const address = isIP(host) === 4 ? [SOCKS.ipv4, ...host.split(".").map(Number)] : [SOCKS.name, ...counted(host)];
  const [, status, , type, length = 0] = await ask(
    [SOCKS.version, SOCKS.connect, 0, ...address, port >> 8, port & 255],
    5,
  );
  if (status !== 0) throw new Error(`it answered with error ${status} to a connection to ${target}`);
  // The rest of the proxy's own address, and its port.
  await readBytes(socket, (type === SOCKS.ipv4 ? 3 : type === SOCKS.ipv6 ? 15 : length) + 2, signal);
}

function counted(text: string): readonly number[] {
  const bytes = Buffer.from(text);
  if (bytes.length > SOCKS.textBytesMax) throw new Error("a name or a password is too long for SOCKS5");
  return [bytes.length, ...bytes];
}

async function readBytes(socket: Socket, length: number, signal: AbortSignal): Promise<Buffer> {
  const { promise, resolve, reject } = Promise.withResolvers<Buffer>();
  const onEnd = (): void => reject(new Error(signal.aborted ? "it does not answer" : "it closed the connection"));
  const onReadable = (): void => {
    const bytes = socket.read(length) as Buffer | null;
    if (bytes?.length === length) resolve(bytes);
  };
  socket.on("readable", onReadable).on("close", onEnd);
  signal.addEventListener("abort", onEnd);
  onReadable();
  if (socket.destroyed || signal.aborted) onEnd();
  try {
    return await promise;
  } finally {
    socket.off("readable", onReadable).off("close", onEnd);
    signal.removeEventListener("abort", onEnd);
  }
}
