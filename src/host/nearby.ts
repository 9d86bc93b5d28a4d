/** Contests on the local network: a sage advertises its contest, and the start page discovers it. */
import process from "node:process";
import { inviteProtocolOf } from "../../protocol/model/index.ts";
import { isForMembersOnly } from "../api/service/index.ts";
import type { Settings } from "../node/config/index.ts";
import type { AdvertisedContest, MdnsResponder } from "../node/nearby/index.ts";
import type { Log, RunningNode } from "../node/runtime/index.ts";
import type { FirstPageOptions } from "../servers/page/index.ts";

/**
 * Undefined if this is not a sage or advertising is off. By default, services and scripts do not advertise, because
 * they often run where there are no contestants. Nor does a contest that not everyone may join.
 */
export async function startMdnsResponder(
  node: RunningNode,
  { nearby }: Settings,
  logger: Log["logger"],
  isTerminal: boolean = process.stdout.isTTY,
): Promise<MdnsResponder | undefined> {
  const { organized } = node;
  if (organized === undefined || nearby === "off" || (nearby === "auto" && !isTerminal)) return undefined;
  const { MdnsResponder } = await import("../node/nearby/index.ts");
  return new MdnsResponder({
    listen: organized.listen,
    contest: () => advertisementOf(node, nearby),
    onFault: (error) => logger.warn({ err: error }, "cannot advertise the contest on the local network"),
  });
}

/** Undefined while there is nothing to advertise. */
export function advertisementOf(
  node: RunningNode,
  nearby: Settings["nearby"],
): Omit<AdvertisedContest, "address" | "port"> | undefined {
  const { organized } = node;
  const { name, phase } = node.status();
  if (organized === undefined || name === null || phase === "ended") return undefined;
  if (nearby === "auto" && isForMembersOnly(node)) return undefined;
  const isOpen = organized.token === null;
  return { contest: node.contest, name, sage: node.id, isOpen, protocol: inviteProtocolOf(organized.manifest) };
}

/** For the first page's button. */
export function discoversNearby(nearby: Settings["nearby"]): Pick<FirstPageOptions, "look"> {
  if (nearby === "off") return {};
  return { look: async () => await (await import("../node/nearby/index.ts")).discoverNearby() };
}
