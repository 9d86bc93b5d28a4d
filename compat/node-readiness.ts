import { counted } from "../protocol/model/index.ts";
import { type Check, check } from "../src/node/readiness/checks.ts";

/** Replaced by `pathsCheck`, which also tells direct peers from relayed ones. */
export function peersCheck(peers: number, sages: number): Check {
  if (peers === 0)
    return check("network", "wait", "not connected to any other node", "check the network and the firewall");
  return check("network", "ok", `connected to ${counted(peers, "peer")}, ${counted(sages, "sage")} among them`);
}
