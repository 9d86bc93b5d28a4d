/** Parses this machine's public address, as people write it. */
import { SetupError } from "./errors.ts";

const PORT_MAX = 65_535;

export function checkedPort(port: number): number {
  if (Number.isSafeInteger(port) && port >= 0 && port <= PORT_MAX) return port;
  throw new SetupError("DIKAST_PORT", `a port is a number from 1 to ${PORT_MAX}`);
}

/** `contest.example.org:9000` → `/dns4/contest.example.org/tcp/9000`. The default port is the listening one. */
export function announced(text: string, port: number): readonly string[] {
  const trimmed = text.trim();
  if (trimmed === "") return [];
  const [, host = "", given] = /^([A-Za-z0-9.-]{1,253}|\[[0-9A-Fa-f:]{2,39}\])(?::(\d{1,5}))?$/.exec(trimmed) ?? [];
  const announcedPort = given === undefined ? port : Number(given);
  if (host === "" || announcedPort === 0 || announcedPort > PORT_MAX)
    throw new SetupError("DIKAST_ADDRESS", "an address is written like contest.example.org:9000, or 192.0.2.7:9000");
  const kind = host.startsWith("[") ? "ip6" : /^\d{1,3}(?:\.\d{1,3}){3}$/.test(host) ? "ip4" : "dns4";
  return [`/${kind}/${host.replaceAll(/[[\]]/g, "")}/tcp/${announcedPort}`];
}
