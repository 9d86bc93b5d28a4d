/** What is slow or odd now, worst first. Pure: what the machines tell goes in, what an organizer should know comes out. */
import type { MachineView } from "../../../src/api/operations/index.ts";
import type { Status } from "../../../sessions/index.ts";

export type Warning =
  /** There is no central leader: nothing is received or judged. */
  | { readonly type: "leaderless" }
  | { readonly type: "disk"; readonly text: string }
  /** Less than a majority of a group is there: it judges nothing. */
  | { readonly type: "minority"; readonly cluster: number; readonly there: number; readonly members: number }
  /** Elected, and not connected. */
  | { readonly type: "silent-leader"; readonly name: string; readonly cluster: number | null }
  | { readonly type: "slow"; readonly waitsMs: number }
  | { readonly type: "clock"; readonly name: string; readonly offMs: number }
  | { readonly type: "full-disks"; readonly names: readonly string[] }
  | { readonly type: "other-judge"; readonly names: readonly string[] }
  /** Others cannot dial them, and no relay helps. */
  | { readonly type: "unreached"; readonly names: readonly string[] }
  | { readonly type: "liar"; readonly name: string; readonly isExcluded: boolean }
  | { readonly type: "away"; readonly names: readonly string[] };

interface Seen {
  readonly machines: readonly MachineView[];
  readonly diskWarning: string | null;
  readonly status: Pick<Status, "phase" | "central">;
  /** When the oldest submission without a verdict was received. */
  readonly waitingSince: number | null;
  readonly now: number;
}

/** As `dikast doctor` has it. */
const CLOCK_OFF_MS = 1_000;
/** Longer than an ordinary verdict takes, even on a busy evening. */
const SLOW_MS = 120_000;

export function warningsOf({ machines, diskWarning, status, waitingSince, now }: Seen): readonly Warning[] {
  const found: Warning[] = [];
  const present = machines.filter(({ removed, role }) => removed === null && role !== "guest");
  const isRunning = status.phase === "running";
  if (isRunning && status.central === null) found.push({ type: "leaderless" });
  if (diskWarning !== null) found.push({ type: "disk", text: diskWarning });
  if (isRunning) found.push(...minorities(present));
  // A machine whose disk is full stops; one that has little room can wait until somebody passes by.
  const full = present.filter(({ disk }) => disk === "nearly-full").map(({ displayName }) => displayName);
  if (full.length > 0) found.push({ type: "full-disks", names: full });
  for (const { displayName: name, connected, isCentralLeader, isClusterLeader, cluster } of present)
    if (isRunning && !connected && (isCentralLeader || isClusterLeader))
      found.push({ type: "silent-leader", name, cluster: isCentralLeader ? null : cluster });
  if (waitingSince !== null && now - waitingSince > SLOW_MS) found.push({ type: "slow", waitsMs: now - waitingSince });
  for (const { displayName: name, clockOffMs } of present)
    if (clockOffMs !== null && Math.abs(clockOffMs) > CLOCK_OFF_MS)
      found.push({ type: "clock", name, offMs: clockOffMs });
  for (const { displayName: name, standing } of present)
    if (standing !== "good") found.push({ type: "liar", name, isExcluded: standing === "excluded" });
  const others = present.filter(({ judges }) => judges === false).map(({ displayName }) => displayName);
  if (others.length > 0) found.push({ type: "other-judge", names: others });
  const unreached = present.filter(({ connected, reach }) => connected && reach === "none");
  if (unreached.length > 0) found.push({ type: "unreached", names: unreached.map(({ displayName }) => displayName) });
  const away = present.filter(({ connected }) => !connected).map(({ displayName }) => displayName);
  if (away.length > 0) found.push({ type: "away", names: away });
  return found;
}

function minorities(machines: readonly MachineView[]): readonly Warning[] {
  const clusters = new Map<number, { there: number; members: number }>();
  for (const { cluster, connected } of machines) {
    if (cluster === null) continue;
    const counted = clusters.get(cluster) ?? { there: 0, members: 0 };
    clusters.set(cluster, { there: counted.there + (connected ? 1 : 0), members: counted.members + 1 });
  }
  return [...clusters].flatMap(([cluster, { there, members }]): Warning[] =>
    2 * there > members ? [] : [{ type: "minority", cluster, there, members }],
  );
}
