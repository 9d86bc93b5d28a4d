/** What a crowd has used, by phase and role. */
import { add, type Counts, type Tally } from "./meter.ts";
import type { CrowdOptions, PhaseName } from "./options.ts";
import type { Reading } from "./requests.ts";
import { PACKET_PROTOCOL } from "../../src/node/network/outgoing-streams.ts";

/** A node counts for the role that it has at the end of the phase. `contestant` is everyone but the sage. */
const GROUPS = ["sage", "leader", "council", "clusterLeader", "ordinary", "relayed", "alone", "contestant"] as const;
type Group = (typeof GROUPS)[number];

/** The mean of its nodes, over the whole phase. */
export interface RoleReport extends Counts {
  readonly nodes: number;
  readonly sentBytesMax: number;
  readonly connections: number;
  readonly connectionsMax: number;
  readonly processorMs: number;
  readonly memoryBytes: number;
}

export interface PhaseReport {
  /** On the nodes' clocks. */
  readonly seconds: number;
  readonly verdicts: number;
  /** Only with real clocks. */
  readonly verdictMs?: { readonly median: number; readonly slowest: number };
  readonly roles: Partial<Record<Group, RoleReport>>;
}

export interface CrowdReport {
  readonly options: CrowdOptions;
  readonly phases: Partial<Record<PhaseName, PhaseReport>>;
  /** The output of `dikast audit`, which has passed. */
  audit?: string;
}

function belongsTo(group: Group, { role, isRelayed, isAlone }: Reading): boolean {
  if (group === "relayed") return isRelayed;
  if (group === "alone") return isAlone && role !== "sage";
  return group === "contestant" ? role !== "sage" : role === group;
}

const rounded = (value: number, digits = 5): number => Number(value.toPrecision(digits));

function meanOf(nodes: readonly Reading[]): RoleReport {
  const mean = (of: (node: Reading) => number): number =>
    rounded(nodes.reduce((sum, node) => sum + of(node), 0) / nodes.length);
  const largestFirst = (of: (node: Reading) => Tally): Tally => {
    const sums: Tally = {};
    for (const [key, amount] of nodes.flatMap((node) => Object.entries(of(node)))) add(sums, key, amount);
    const sorted = Object.entries(sums).sort((a, b) => b[1] - a[1]);
    return Object.fromEntries(sorted.map(([key, sum]) => [key, rounded(sum / nodes.length)]));
  };
  return {
    nodes: nodes.length,
    sentBytes: mean((node) => node.sentBytes),
    sentBytesMax: Math.max(...nodes.map((node) => node.sentBytes)),
    receivedBytes: mean((node) => node.receivedBytes),
    writes: mean((node) => node.writes),
    opened: mean((node) => node.opened),
    connections: mean((node) => node.connections),
    connectionsMax: Math.max(...nodes.map((node) => node.connections)),
    processorMs: mean((node) => node.processorMs),
    memoryBytes: mean((node) => node.memoryBytes),
    protocols: largestFirst((node) => node.protocols),
    kinds: largestFirst((node) => node.kinds),
    messages: largestFirst((node) => node.messages),
    notices: largestFirst((node) => node.notices),
  };
}

export function byRole(readings: readonly Reading[]): PhaseReport["roles"] {
  const groups = GROUPS.map((group) => [group, readings.filter((node) => belongsTo(group, node))] as const);
  return Object.fromEntries(groups.flatMap(([group, nodes]) => (nodes.length > 0 ? [[group, meanOf(nodes)]] : [])));
}

const COLUMNS = ["nodes", "up kB/s", "down kB/s", "conns", "opened", "CPU ms/s", "MB"];

function row(name: string, cells: readonly (string | number)[], rest: string): string {
  return `${name.padEnd(13)}${cells.map((cell) => String(cell).padStart(10)).join("")}  ${rest}`;
}

export function tableOf(name: PhaseName, { seconds, verdicts, verdictMs, roles }: PhaseReport): string {
  const rate = (amount: number): number => rounded(amount / seconds / 1000, 3);
  const rows = Object.entries(roles).map(([group, role]) => {
    const largest = Object.entries({ ...role.protocols, ...role.kinds })
      .filter(([key]) => key !== PACKET_PROTOCOL)
      .sort((a, b) => b[1] - a[1])
      .slice(0, 5)
      .map(([key, bytes]) => `${key.replaceAll(/^\/dikast|\/[\d.]+$/g, "")} ${rate(bytes)}`);
    const others = [role.connections, role.opened, role.processorMs / seconds, role.memoryBytes / 1e6];
    const cells = [rate(role.sentBytes), rate(role.receivedBytes), ...others.map((each) => rounded(each, 3))];
    return row(group, [role.nodes, ...cells], largest.join(", "));
  });
  const judged = verdicts > 0 ? `, ${verdicts} right verdicts` : "";
  const latency = verdictMs ? ` (median ${verdictMs.median} ms, slowest ${verdictMs.slowest} ms)` : "";
  return [`${name}: ${seconds} s${judged}${latency}`, row("", COLUMNS, "largest uploads"), ...rows, ""].join("\n");
}
