/** The open items for a page that asks every few seconds. Making the list reads every team. */
import { monotonicTime } from "../../../../system/clock/index.ts";
import type { OpenItem } from "../../views/index.ts";
import type { ListOptions } from "../../views/open/index.ts";
import type { ServiceNode } from "../node-info.ts";
import { openItemsAt } from "./list.ts";

/** A smaller contest always gets a new list. */
const LARGE_TEAMS_MIN = 1_000;
/** The list is kept for 50 s among 25,000, so that it takes the same small share of the host's time at any size. */
const KEPT_MS_PER_TEAM = 2;

interface KeptList {
  /** Differs once the organizers have given a command, or the contest has reached another phase. */
  readonly occasion: string;
  readonly madeMs: number;
  readonly items: readonly OpenItem[];
}

const lists = new WeakMap<ServiceNode, KeptList>();

export async function polledItemsAt(node: ServiceNode, options: ListOptions): Promise<readonly OpenItem[]> {
  const ledger = node.state.live?.ledger;
  const teams = ledger?.standings.teams.size ?? 0;
  const occasion = JSON.stringify([options, ledger?.administration.orders.length, node.status().phase]);
  const kept = lists.get(node);
  const isRecent = kept !== undefined && monotonicTime() - kept.madeMs < KEPT_MS_PER_TEAM * teams;
  if (isRecent && kept.occasion === occasion) return kept.items;

  const items = (await openItemsAt(node, options)).map(withFirstTeam);
  if (teams >= LARGE_TEAMS_MIN) lists.set(node, { occasion, madeMs: monotonicTime(), items });
  return items;
}

/** Call this when an item has been answered. */
export function forgetPolledItems(node: ServiceNode): void {
  lists.delete(node);
}

/** An outage concerns everyone, and the ids of 25,000 teams have 1.4 MB. */
function withFirstTeam({ teams, parts, ...item }: OpenItem): OpenItem {
  return { ...item, teams: teams.slice(0, 1), ...(parts && { parts: parts.map(withFirstTeam) }) };
}
