/** Contests on the local network: a sage that a person starts tells its own, the first page finds them. */
import process from "node:process";
import { protocolOf } from "../../src/model/index.ts";
import type { Settings } from "../../src/node/config/index.ts";
import type { Telling } from "../../src/node/nearby/index.ts";
import type { Log, RunningNode } from "../../src/node/runtime/index.ts";
import type { FirstPageOptions } from "../../src/servers/page/index.ts";

/** Undefined: no sage, or it shall not. Services and scripts tell nothing by themselves: they often run where no contestant is. */
export async function startTelling(
  node: RunningNode,
  { nearby }: Settings,
  logger: Log["logger"],
  isTerminal: boolean = process.stdout.isTTY,
): Promise<Telling | undefined> {
  const { organized } = node;
  if (organized === undefined || nearby === "off" || (nearby === "auto" && !isTerminal)) return undefined;
  const { Telling } = await import("../../src/node/nearby/index.ts");
  return new Telling({
    listen: organized.listen,
    contest: () => {
      const { name, phase } = node.status();
      if (name === null || phase === "ended") return undefined;
      const isOpen = organized.token === null;
      return { contest: node.contest, name, sage: node.id, isOpen, protocol: protocolOf(organized.manifest) };
    },
    onFault: (error) => logger.warn({ err: error }, "the contest is not told on a local network"),
  });
}

/** For the first page's button. */
export function looksNearby(nearby: Settings["nearby"]): Pick<FirstPageOptions, "look"> {
  if (nearby === "off") return {};
  return { look: async () => await (await import("../../src/node/nearby/index.ts")).lookNearby() };
}
