/**
 * Lists the open items for a page that asks every few seconds. An open item is something that an organizer should look
 * at, such as an outage. Finding them reads every team, so a large contest's list is cached.
 */
import type { OpenItem } from "../../views/index.ts";
import type { ListOptions } from "../../views/open/index.ts";
import { CrowdCache } from "../crowd-cache.ts";
import type { ServiceNode } from "../node-info.ts";
import { openItemsAt } from "./list.ts";

/** How long a list is cached, for each team. That is 50 s among 25,000 teams. */
const KEPT_MS_PER_TEAM = 2;

const lists = new CrowdCache<readonly OpenItem[]>(KEPT_MS_PER_TEAM);

/** The list is always new after an organizer's command, and in another phase. */
export async function polledItemsAt(node: ServiceNode, options: ListOptions): Promise<readonly OpenItem[]> {
  const commandCount = node.state.live?.ledger.administration.orders.length;
  const occasion = JSON.stringify([options, commandCount, node.status().phase]);
  return await lists.get(node, occasion, async () => (await openItemsAt(node, options)).map(withFirstTeam));
}

/** Call this when an item has been answered. */
export function forgetPolledItems(node: ServiceNode): void {
  lists.forget(node);
}

/** Keeps only the first team of an item. An outage concerns everyone, and the ids of 25,000 teams take 1.4 MB. */
function withFirstTeam({ teams, parts, ...item }: OpenItem): OpenItem {
  return { ...item, teams: teams.slice(0, 1), ...(parts && { parts: parts.map(withFirstTeam) }) };
}
