/** Derives the dashboard's warnings from the machines' reports, most severe first. */
import type { MachineView } from "../../../src/api/operations/index.ts";
import type { Status } from "../../../sessions/index.ts";

export type Warning =
  /** There is no central leader: nothing is received or judged. */
  | { readonly type: "leaderless" }
  | { readonly type: "disk" | "battery" | "load" | "setting"; readonly text: string }
  /** A cluster lacks a connected majority, so it cannot judge. */
  | { readonly type: "minority"; readonly cluster: number; readonly there: number; readonly members: number }
  /** An elected leader is not connected. */
  | { readonly type: "silent-leader"; readonly name: string; readonly cluster: number | null }
  | { readonly type: "slow"; readonly waitsMs: number }
  | { readonly type: "clock"; readonly name: string; readonly offMs: number }
  | { readonly type: "own-clock"; readonly warning: NonNullable<Status["clockWarning"]> }
  | { readonly type: "full-disks"; readonly names: readonly string[] }
  | { readonly type: "upgrade"; readonly upgraded: number; readonly all: number; readonly needsAll: boolean }
  | { readonly type: "other-judge"; readonly names: readonly string[] }
  /** These machines are reachable neither directly nor through a relay. */
  | { readonly type: "unreached"; readonly names: readonly string[] }
  /** These nodes are cut off if this machine stops. */
  | { readonly type: "dependents"; readonly count: number }
  | { readonly type: "liar"; readonly name: string; readonly isExcluded: boolean }
  | { readonly type: "away"; readonly names: readonly string[] };

interface Seen {
  readonly machines: readonly MachineView[];
  readonly diskWarning: string | null;
  readonly batteryWarning?: string | undefined;
  readonly loadWarnings?: readonly string[] | undefined;
  readonly ignoredSettings?: readonly string[] | undefined;
  readonly dependents?: number;
  readonly status: Pick<Status, "phase" | "central" | "upgrade" | "clockWarning">;
  /** When the oldest submission without a verdict was received. */
  readonly waitingSince: number | null;
  readonly now: number;
}

/** The same threshold as in `dikast doctor`. */
export const CLOCK_OFF_MS = 1_000;
/** Longer than a verdict takes even under load. */
const SLOW_MS = 120_000;

export function warningsOf({
  machines,
  diskWarning,
  batteryWarning,
  status,
  waitingSince,
  now,
  dependents = 0,
  loadWarnings = [],
  ignoredSettings = [],
}: Seen): readonly Warning[] {
  const found: Warning[] = [];
  const present = machines.filter(({ removed, role }) => removed === null && role !== "guest");
  const isRunning = status.phase === "running";
  if (isRunning && status.central === null) found.push({ type: "leaderless" });
  if (diskWarning !== null) found.push({ type: "disk", text: diskWarning });
  if (batteryWarning !== undefined) found.push({ type: "battery", text: batteryWarning });
  for (const text of loadWarnings) found.push({ type: "load", text });
  for (const text of ignoredSettings) found.push({ type: "setting", text });
  if (isRunning) found.push(...minorities(present));
  // Only a nearly full disk is urgent. Low space is shown under People.
  const full = present.filter(({ disk }) => disk === "nearly-full").map(({ displayName }) => displayName);
  if (full.length > 0) found.push({ type: "full-disks", names: full });
  for (const { displayName: name, connected, isCentralLeader, isClusterLeader, cluster } of present)
    if (isRunning && !connected && (isCentralLeader || isClusterLeader))
      found.push({ type: "silent-leader", name, cluster: isCentralLeader ? null : cluster });
  if (waitingSince !== null && now - waitingSince > SLOW_MS) found.push({ type: "slow", waitsMs: now - waitingSince });
  for (const { displayName: name, clockOffMs } of present)
    if (clockOffMs !== null && Math.abs(clockOffMs) > CLOCK_OFF_MS)
      found.push({ type: "clock", name, offMs: clockOffMs });
  // A disqualified team's machine is excluded too, although it has not lied.
  for (const { displayName: name, standing, disqualified } of present)
    if (standing !== "good" && disqualified === null)
      found.push({ type: "liar", name, isExcluded: standing === "excluded" });
  const others = present.filter(({ judges }) => judges === false).map(({ displayName }) => displayName);
  if (others.length > 0) found.push({ type: "other-judge", names: others });
  const { upgrade } = status;
  if (
    upgrade?.machines !== undefined &&
    upgrade.languages.length > 0 &&
    upgrade.machines.upgraded < upgrade.machines.all
  )
    found.push({ type: "upgrade", ...upgrade.machines, needsAll: upgrade.needs === "all" });
  const unreached = present.filter(({ connected, reach }) => connected && reach === "none");
  if (unreached.length > 0) found.push({ type: "unreached", names: unreached.map(({ displayName }) => displayName) });
  if (isRunning && dependents > 0) found.push({ type: "dependents", count: dependents });
  const away = present.filter(({ connected }) => !connected).map(({ displayName }) => displayName);
  if (away.length > 0) found.push({ type: "away", names: away });
  if (status.clockWarning === undefined) return found;
  // The other clocks are measured against this one, so they would all seem wrong.
  return [{ type: "own-clock", warning: status.clockWarning }, ...found.filter(({ type }) => type !== "clock")];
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
