/** What was found damaged in a contest's folder, and how far its repair has got. */
import path from "node:path";
import * as v from "valibot";
import type { RepairView } from "../../../sessions/index.ts";
import type { DamageView } from "../../api/views/index.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import { stateFile } from "../../../system/files/index.ts";
import type { Hash, NodeId } from "../../../protocol/model/index.ts";
import type { LibraryDamage } from "./problem-library.ts";

/** Damaged files are moved here, and stay until the contest is deleted. */
export const DAMAGED_FOLDER = "damaged";

const finding = v.object({
  file: v.string(),
  /** Continues a sentence that begins with the file's name. */
  problem: v.string(),
  outcome: v.picklist(["repaired", "from-backup", "fetching", "records-lost", "lost"]),
  /** The bundle that is being fetched. */
  bundle: v.exactOptional(v.custom<Hash>((id) => typeof id === "string")),
  /** Names the verdicts that may rest on the damaged file. */
  doubt: v.exactOptional(v.string()),
});
export type Finding = v.InferOutput<typeof finding>;

/** Findings are shown until the owner dismisses them, so that an unattended restart hides nothing. */
export const FINDINGS_FILE = stateFile("damage.json", v.array(finding));

const OUTCOMES: Readonly<Record<Finding["outcome"], string>> = {
  repaired: "it was repaired, and nothing is lost",
  "from-backup": "it was restored from the backup",
  fetching:
    "it holds a problem or a language, which this node cannot judge with until another node or a backup supplies it",
  "records-lost": "recent submissions, registrations or roster changes that no other machine had may be lost",
  lost: "there is no other copy, so what it held must be entered again",
};

function findingText({ file, problem, outcome, doubt }: Finding): string {
  return `${file} ${problem}; ${doubt ?? OUTCOMES[outcome]}`;
}

/** More ids would not fit in a message. The suggested command rejudges all of them. */
const DOUBTS_NAMED_MAX = 20;

function doubtText(problem: string, submissions: readonly Hash[]): string {
  const named = submissions.slice(0, DOUBTS_NAMED_MAX).map((id) => id.slice(0, 8));
  const more = submissions.length > named.length ? ` and ${submissions.length - named.length} more` : "";
  return `it was repaired, but an earlier version of dikast may have used it for the verdicts of ${named.join(", ")}${more}; the organizer should run \`dikast rejudge --problem ${problem}\``;
}

function missingText({ blocks, blocksBefore, completeUntil }: RepairView): string {
  const since = completeUntil === null ? "" : ` after ${new Date(completeUntil).toLocaleString("sv")}`;
  return blocksBefore !== null && blocksBefore > blocks
    ? `this node has only ${blocks} of the ${blocksBefore} blocks of the contest log, so submissions and results${since} are missing`
    : `this node may lack what happened${since || " so far"}`;
}

export const REPAIR_ADVICE =
  "start another machine of this contest, or stop this node and run `dikast repair --from BACKUP`; to continue without what is missing, run `dikast repair --accept-loss`";

export class DamageReport {
  readonly #directory: string;
  readonly #machine: NodeMachine;
  readonly #onChange: () => void;
  #findings: readonly Finding[];
  #isStopped = false;

  constructor(directory: string, machine: NodeMachine, onChange: () => void) {
    this.#directory = directory;
    this.#machine = machine;
    this.#onChange = onChange;
    this.#findings = FINDINGS_FILE.read(directory) ?? [];
  }

  /** `fetch` resolves with whether the bundle is complete. */
  async fetchBundles(fetch: (bundle: Hash) => Promise<boolean>): Promise<void> {
    await Promise.all(
      this.#findings.map(async (found) => {
        if (found.outcome !== "fetching" || found.bundle === undefined || !(await fetch(found.bundle))) return;
        this.#set(this.#findings.map((each) => (each === found ? { ...each, outcome: "repaired" } : each)));
      }),
    );
  }

  /** Records damage that was found while the node was running. It replaces an earlier finding about the same file. */
  report(damage: LibraryDamage, self: NodeId): void {
    const found = this.#findingOf(damage, self);
    const earlier = this.#findings.find((each) => (each.bundle ?? each.file) === (found.bundle ?? found.file));
    this.#set([...this.#findings.filter((each) => each !== earlier), { ...earlier, ...found }]);
  }

  /** A bundle that the contest needs is still fetched. */
  dismiss(): void {
    this.#set([]);
  }

  /** From now on another process may own the folder. */
  stop(): void {
    this.#isStopped = true;
  }

  /** Null if there is nothing to report. */
  view(): DamageView | null {
    const { repair } = this.#machine.status();
    const isIncomplete = repair?.isIncomplete === true;
    if (!isIncomplete && this.#findings.length === 0) return null;
    return {
      isRepairing: isIncomplete || this.#findings.some(({ outcome }) => outcome === "fetching"),
      findings: [...this.#findings.map(findingText), ...this.#missingSources()],
      missing: isIncomplete ? missingText(repair) : null,
      advice: isIncomplete && repair.isStuck ? REPAIR_ADVICE : null,
      keptIn: path.join(this.#directory, DAMAGED_FOLDER),
    };
  }

  #findingOf(damage: LibraryDamage, self: NodeId): Finding {
    const { bundle } = damage;
    if (damage.type === "bundle")
      return { file: `bundles/${bundle}.bundle`, problem: "is damaged or missing", outcome: "fetching", bundle };
    const found: Finding = {
      file: `problems/${bundle}`,
      problem: `had a damaged or missing file of the problem ${damage.problem}`,
      outcome: "repaired",
    };
    if (!damage.mayHaveBeenUsed) return found;
    const signed = [...(this.#machine.participant.live?.ledger.submissions.values() ?? [])]
      .filter(({ problem, verdict }) => problem === damage.problem && verdict?.voters.includes(self) === true)
      .map(({ id }) => id);
    return signed.length === 0 ? found : { ...found, doubt: doubtText(damage.problem, signed) };
  }

  /** Every node has the log, but only the council and the sages had the sources. */
  #missingSources(): readonly string[] {
    const count = this.#machine.participant.live?.uncollected.size ?? 0;
    if (count === 0 || !this.#findings.some(({ outcome }) => outcome === "records-lost")) return [];
    const submissions = count === 1 ? "1 submission" : `${count} submissions`;
    return [`the source code of ${submissions} is missing; verdicts still count, but rejudging needs the source`];
  }

  #set(findings: readonly Finding[]): void {
    if (this.#isStopped) return;
    FINDINGS_FILE.writeSync(this.#directory, findings);
    this.#findings = findings;
    this.#onChange();
  }
}
