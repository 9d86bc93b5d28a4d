/** Runs a crowd of real nodes. `bench/crowd.ts` is its command line, and says what is real. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, statfsSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { percentile } from "../support/statistics.ts";
import { Crowd } from "./crowd.ts";
import { openNamespace } from "./namespace.ts";
import { type CrowdOptions, DEFAULTS, type PhaseName, PHASES } from "./options.ts";
import { byRole, type CrowdReport, type PhaseReport } from "./report.ts";
import { ARCHIVE, Round, writeContest } from "./round.ts";

export { crowdMissing } from "./namespace.ts";
export { type CrowdOptions, DEFAULTS, type PhaseName, PHASES } from "./options.ts";
export { type CrowdReport, type PhaseReport, type RoleReport, tableOf } from "./report.ts";

export interface Observer {
  /** Also called for a phase that has failed. */
  onPhase?(name: PhaseName, phase: PhaseReport, soFar: CrowdReport): void;
  /** Called very often. */
  onProgress?(text: string): void;
  readonly signal?: AbortSignal;
}

const MEMORY_FOLDER = "/dev/shm";

/** One disk would have to carry the synced writes of all nodes, so they go to memory if there is room. */
function makeDirectory({ keep, nodes, testBytes }: CrowdOptions): string {
  const { bavail, bsize } = statfsSync(MEMORY_FOLDER);
  const hasRoom = bavail * bsize > 1e9 + nodes * (2e6 + 4 * testBytes);
  const parent = path.resolve(keep || (hasRoom ? MEMORY_FOLDER : tmpdir()));
  mkdirSync(parent, { recursive: true });
  return mkdtempSync(path.join(parent, "dikast-crowd-"));
}

function withPrerequisites(wanted: readonly PhaseName[]): readonly PhaseName[] {
  const last = PHASES.findLastIndex((name) => wanted.includes(name));
  return PHASES.filter(
    (name, at) => wanted.includes(name) || (at < last && ["join", "start", "settle"].includes(name)),
  );
}

function audit({ options, directory }: Crowd): string {
  const args = [path.join(options.checkout, "bin/main.ts"), "audit", path.join(directory, ARCHIVE)];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  if (status !== 0) throw new Error(`the audit has failed:\n${stdout}${stderr}`);
  return stdout;
}

/** @throws if a verdict is wrong or missing, a node fails or stays behind, or the audit fails. */
export async function runCrowd(given: Partial<CrowdOptions>, observer: Observer = {}): Promise<CrowdReport> {
  const options = { ...DEFAULTS, ...given };
  const report: CrowdReport = { options, phases: {} };
  const namespace = await openNamespace();
  let current = { name: "setup", fromMs: Date.now() };
  const crowd: Crowd = new Crowd(options, makeDirectory(options), namespace, (text) => {
    observer.signal?.throwIfAborted();
    observer.onProgress?.(`${current.name}, after ${(crowd.nowMs - current.fromMs) / 1000} s: ${text}`);
  });
  const round = new Round(crowd);
  const record = async (name: PhaseName): Promise<void> => {
    const waits = round.verdictsMs.splice(0);
    const hasLatency = options.stepMs === 0 && waits.length > 0;
    const phase = {
      seconds: (crowd.nowMs - current.fromMs) / 1000,
      verdicts: waits.length,
      ...(hasLatency && { verdictMs: { median: percentile(waits, 0.5), slowest: percentile(waits, 1) } }),
      roles: byRole(await crowd.read(name)),
    };
    report.phases[name] = phase;
    observer.onPhase?.(name, phase, report);
  };
  // An overloaded process may take minutes to answer.
  observer.signal?.addEventListener("abort", () => void crowd.close());
  try {
    if (options.profile !== "") mkdirSync(options.profile, { recursive: true });
    await crowd.startSage(await writeContest(crowd.directory, options));
    await crowd.read("setup");
    for (const name of withPrerequisites(options.phases)) {
      current = { name, fromMs: crowd.nowMs };
      try {
        await round[name]();
      } finally {
        await record(name);
      }
    }
    if (options.phases.includes("end")) report.audit = audit(crowd);
    return report;
  } finally {
    await crowd.close();
    if (options.keep === "") rmSync(crowd.directory, { recursive: true, force: true });
  }
}
