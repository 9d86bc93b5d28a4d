/** The addresses of nodes, as people type them. */
import { SETTINGS } from "../../node/config/index.ts";
import { malformed } from "../client/errors.ts";

/** Returns multiaddrs. Several addresses are separated by commas. @throws ApiError */
export function nodeAddresses(text: string): readonly string[] {
  const addresses = SETTINGS.announce.read(text.trim());
  if (addresses === undefined || addresses.length === 0)
    throw malformed(`"${text.slice(0, 100)}" is not a node's address, such as 192.0.2.7:9000`);
  return addresses;
}
