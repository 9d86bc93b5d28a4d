/** Many desktops make a new IPv6 address every day, and drop the old ones (RFC 8981). Node does not mark them. */
import { readFileSync } from "node:fs";
import { SocketAddress } from "node:net";
import process from "node:process";
import { expectSystemError } from "../errors/index.ts";

/** IFA_F_TEMPORARY and IFA_F_DEPRECATED. */
const EXPIRING_FLAGS = 0x01 | 0x20;

/** macOS marks none, but lists an interface's lasting address before those that it derives from it. */
export function temporaryAddresses(
  interfaces: readonly { readonly address: string; readonly prefix: number }[],
  platform: NodeJS.Platform = process.platform,
  readTable = (): string => readFileSync("/proc/net/if_inet6", "latin1"),
): readonly string[] {
  // Windows gives temporary addresses no subnet. Leased ones have none either, and may change too.
  if (platform === "win32") return interfaces.filter(({ prefix }) => prefix === 128).map(({ address }) => address);
  if (platform !== "linux") return [];
  try {
    return [...readTable().matchAll(/^([\da-f]{32}) \w+ \w+ \w+ (\w+) /gm)]
      .filter(([, , flags = ""]) => (Number.parseInt(flags, 16) & EXPIRING_FLAGS) !== 0)
      .map(
        ([, digits = ""]) =>
          new SocketAddress({ address: digits.replaceAll(/.{4}\B/g, "$&:"), family: "ipv6" }).address,
      );
  } catch (error) {
    // The table is absent without IPv6, and closed to apps on Android.
    expectSystemError(error);
    return [];
  }
}
