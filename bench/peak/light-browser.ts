/**
 * Guests bring their own processors, but here hundreds of them share the contest's. So their client runs unchanged on
 * two cheaper libraries: libsecp256k1 instead of noble, and `node:http` instead of `fetch`. The host cannot tell.
 */
import { Agent, type IncomingMessage, request } from "node:http";
import { registerHooks } from "node:module";
import { arrayBuffer as readBytes } from "node:stream/consumers";

/** The requests come from this many loopback addresses, because a host limits each one like a school. */
const NETWORKS = 40;
/** Browsers also limit their connections, and do not open one for each waiting request. */
const CONNECTIONS_PER_NETWORK = 6;

const nativeCurve = (nobleUrl: string): string => `
  import { createRequire } from "node:module";
  export * from "${nobleUrl}?original";
  const native = createRequire(import.meta.url)("secp256k1/bindings.js");
  export const getPublicKey = (secret) => native.publicKeyCreate(secret, true);
  export const getSharedSecret = (secret, point) => native.publicKeyTweakMul(point, secret, true);
  export const sign = (digest, secret) => native.ecdsaSign(digest, secret).signature;
  export const verify = (signature, digest, key) => native.ecdsaVerify(signature, digest, key);
`;

/** As much of a `Response` as the client reads. */
function responseOf(incoming: IncomingMessage): object {
  const read = (): Promise<string> =>
    new Promise((resolve, reject) => {
      let text = "";
      incoming.setEncoding("utf8");
      incoming.on("data", (part: string) => (text += part)).on("error", reject);
      incoming.on("end", () => resolve(text));
    });
  const json = async (): Promise<unknown> => JSON.parse(await read());
  const arrayBuffer = async (): Promise<ArrayBuffer> => await readBytes(incoming);
  const getReader = (): object => {
    const parts = incoming.setEncoding("utf8")[Symbol.asyncIterator]();
    return { read: () => parts.next() };
  };
  const { statusCode: status, headers } = incoming;
  const body = { pipeThrough: () => ({ getReader }) };
  return { status, ok: status === 200, headers: { get: (name: string) => headers[name] }, json, arrayBuffer, body };
}

/** Call this before the client is imported. */
export function useNativeCurve(): void {
  registerHooks({
    load: (url, context, next) =>
      url.endsWith("/@noble/secp256k1/index.js")
        ? { format: "module", source: nativeCurve(url), shortCircuit: true }
        : next(url, context),
  });
}

/** Call this before the client is imported. */
export function useLightBrowser(): void {
  useNativeCurve();
  const pool = { keepAlive: true, timeout: 60_000, maxSockets: CONNECTIONS_PER_NETWORK, scheduling: "fifo" } as const;
  const agents = Array.from({ length: NETWORKS }, () => new Agent(pool));
  let serial = 0;
  const send = (url: string, { body, ...options }: { readonly body?: string }): Promise<object> =>
    new Promise((resolve, reject) => {
      const network = (serial += 1) % NETWORKS;
      // An event stream has a connection of its own.
      const from = { agent: body === undefined ? false : agents[network], localAddress: `127.0.0.${network + 1}` };
      const outgoing = request(url, { ...options, ...from }, (incoming) => resolve(responseOf(incoming)));
      outgoing.on("error", reject).end(body);
    });
  globalThis.fetch = send as typeof fetch;
}
