/** A multiaddr as `host:port`, which is easier to read out and to type. Other kinds of address stay as they are. */
export function shortAddress(address: string): string {
  const [, host, port] = /^\/(?:ip[46]|dns[46]?)\/([^/]+)\/tcp\/(\d+)(?:\/p2p\/\w+)?$/.exec(address) ?? [];
  return host === undefined ? address : `${host.includes(":") ? `[${host}]` : host}:${port}`;
}
