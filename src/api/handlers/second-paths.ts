/**
 * Counts the guests whose pages have seen a path to another machine work. An announced address proves nothing.
 *
 * - A channel is a WebRTC connection from a page to another machine, which is called a carrier.
 * - A guest has a second path if she could keep submitting without this machine: by a channel, or else at the spare
 *   address, which is another host's.
 */
import type { NodeId } from "../../../protocol/model/index.ts";
import {
  CARRIED_PERIODS_MAX,
  type ChannelFault,
  type PathFault,
  type SecondPath,
  type SecondPaths,
} from "../../../protocol/model/second-paths.ts";
import type { Period } from "../../classroom/rules/outages/index.ts";
import { offeredCarriers } from "./carriers.ts";
import { offeredHosts } from "./guests.ts";
import type { ServiceNode, ServiceOptions } from "./node-info.ts";
import { amendVisit, visitsOf, wasJustWritten } from "./presence.ts";
import { spareAddressesAt } from "./spare-hosts.ts";

type Options = Pick<ServiceOptions, "node" | "dataDirectory">;

/** A service's guests that it has seen recently. */
interface GuestCounts {
  readonly secondPaths: readonly SecondPath[];
}

/** What a page says about its paths when it polls its host. */
interface PathReport {
  /** The number of its open channels. */
  readonly spares?: number | undefined;
  /** Why it has no channel. Absent while it is still trying. */
  readonly channelFault?: ChannelFault | undefined;
  /** Whether the spare address has answered it. */
  readonly hasSpareAddress?: boolean | undefined;
}

/** Hosts announce themselves every 15 s, and carriers at most 22.5 s apart. */
const ANNOUNCED_WITHIN_MS = 25_000;

const counts = new WeakMap<ServiceNode, GuestCounts>();

/** Registers the service from which {@link secondPathsAt} reads this node's guests. */
export function setGuestCounts(node: ServiceNode, service: GuestCounts): void {
  counts.set(node, service);
}

/** A page that gets no channel can still continue at another machine's web address, if that answers it. */
export async function spareAddressToTest(
  options: Options,
  clientAddress: string,
  { spares = 0, channelFault }: PathReport,
): Promise<string | undefined> {
  if (spares > 0 || offeredHosts(options.node).length === 0) return undefined;
  const isStillTrying = channelFault === undefined && (await offeredCarriers(options)).length > 0;
  if (isStillTrying) return undefined;

  // Commands that import the service must not load libp2p.
  const { scopeOf } = await import("../../node/network/index.ts");
  const { nearby, outside } = await spareAddressesAt(options.node);
  // A browser would ask its user before it lets a public page reach a private address.
  return scopeOf(clientAddress) === "public" ? outside : nearby;
}

/** An answer from the spare address counts only while this host still offers one. */
export function secondPathIn(report: PathReport, spareAddress: string | undefined): SecondPath {
  const { spares = 0, channelFault = "untested", hasSpareAddress = false } = report;
  return spares > 0 || (hasSpareAddress && spareAddress !== undefined) ? "works" : channelFault;
}

/**
 * Records the periods of an outage in which a page could work through carriers, with the visit of its device. The page
 * repeats them with each poll. They need no proof, because they can only reduce the time that its own team gets back.
 */
export async function noteCarried(
  node: ServiceNode,
  team: NodeId,
  device: string,
  periods: readonly Period[] = [],
): Promise<void> {
  const visit =
    periods.length === 0 ? undefined : visitsOf(node, team).find((candidate) => candidate.device === device);
  if (visit === undefined || wasJustWritten(node, team)) return;

  const { carried = [] } = visit;
  const lastEnd = carried.at(-1)?.until ?? 0;
  const added = periods.filter(({ from, until }) => lastEnd <= from && from < until);
  if (added.length > 0)
    await amendVisit(node, team, { ...visit, carried: [...carried, ...added].slice(-CARRIED_PERIODS_MAX) });
}

export interface CountedPaths extends Required<SecondPaths> {
  /** Whether any other machine takes channels or serves guests at an address, or may be about to say so. */
  readonly hasOtherMachines: boolean;
}

/** A machine that has just connected has not said yet whether it takes browsers, so its silence means nothing. */
function awaitsAnnouncement(node: ServiceNode): boolean {
  const isNew = (machine: NodeId): boolean => (node.connectedMs(machine) ?? Infinity) < ANNOUNCED_WITHIN_MS;
  return node.organizing.organizers().some((machine) => machine !== node.id && isNew(machine));
}

/** Counts this node's guests by whether they have a second path, and if not, why. */
export async function secondPathsAt(options: Options): Promise<CountedPaths> {
  const hasCarriers = (await offeredCarriers(options)).length > 0 || awaitsAnnouncement(options.node);
  const hasOtherMachines = hasCarriers || offeredHosts(options.node).length > 0;

  // If no machine takes channels, that is the cause, whatever a page has reported. Only a page that has reached another
  // host's address still has a path.
  const paths = (counts.get(options.node)?.secondPaths ?? []).map((path): SecondPath | PathFault =>
    hasCarriers || (hasOtherMachines && path === "works") ? path : "no-machine",
  );

  const without: Partial<Record<PathFault, number>> = {};
  for (const path of paths) if (path !== "works" && path !== "untested") without[path] = (without[path] ?? 0) + 1;
  const withSecondPath = paths.filter((path) => path === "works").length;
  return { guests: paths.length, withSecondPath, without, hasOtherMachines };
}
