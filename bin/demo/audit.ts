/** The end of `demo --once`: saves the contest's archive and runs `dikast audit` on it. */
import { execFile } from "node:child_process";
import process from "node:process";
import { isDeepStrictEqual } from "node:util";
import { delay, monotonicTime } from "../../system/clock/index.ts";
import type { Board } from "../../protocol/contest/index.ts";
import { checked } from "../support/api.ts";
import { counted, printable, styled } from "../support/output.ts";
import { ChildError } from "./child.ts";
import type { DemoNetwork } from "./network.ts";

const SOURCES_MS_MAX = 120_000;
const POLL_MS = 100;
/** The report includes the scoreboard, of up to 200 participants. */
const REPORT_BYTES_MAX = 64 * 2 ** 20;

/** What the demo reads of `dikast audit --json`. */
export type AuditReport =
  | { readonly ok: false; readonly fault: { readonly reason: string } }
  | {
      readonly ok: true;
      readonly blocks: number;
      readonly signatures: number;
      readonly sources: number;
      readonly remarks: readonly string[];
      readonly board: Board;
    };

/** The sage collects the sources in the background, so the last ones may be missing for a moment. */
export async function saveArchive({ sage }: DemoNetwork, file: string): Promise<void> {
  const endMs = monotonicTime() + SOURCES_MS_MAX;
  while (checked(await sage.request({ type: "life" })).life.uncollected > 0 && monotonicTime() < endMs)
    await delay(POLL_MS);
  checked(await sage.request({ type: "export", file, archive: { sources: true, bundles: true } }));
}

/** Runs in a process of its own, which knows only the file and the contest's id. @throws ChildError */
export async function audit({ sage, program, directory }: DemoNetwork, file: string): Promise<AuditReport> {
  const { contest } = (await sage.request({ type: "status" })).status;
  const args = [program, "audit", file, "--contest", contest, "--json"];
  // If it is interrupted, its temporary files are removed with the demo's.
  const env = { ...process.env, TMPDIR: directory, TEMP: directory };
  return await new Promise((resolve, reject) => {
    const options = { env, maxBuffer: REPORT_BYTES_MAX, windowsHide: true };
    const child = execFile(process.execPath, args, options, (error, stdout, stderr) => {
      const line = stdout.split("\n").find((each) => each.startsWith('{"type":"audit"'));
      if (line !== undefined) resolve(JSON.parse(line) as AuditReport);
      else reject(new ChildError(`the audit did not finish: ${stderr.trim() || error?.signal}`));
    });
    process.prependListener("exit", () => child.kill("SIGKILL"));
  });
}

interface AuditOutcome {
  readonly passed: boolean;
  readonly text: string;
}

function failed(reason: string): AuditOutcome {
  return { passed: false, text: `${styled(["red", "bold"], "audit failed")}: ${reason}` };
}

/** An archive must be valid, and must also have the `judged` submissions and the scoreboard that the nodes showed. */
export function auditOutcome(report: AuditReport, judged: number, board: Board | null): AuditOutcome {
  if (!report.ok) return failed(printable(report.fault.reason));
  const { blocks, signatures, sources, remarks } = report;
  if (sources < judged) return failed(`the archive has only ${sources} of ${counted(judged, "source")}`);
  // The audit computes the unfrozen scoreboard.
  const isComparable = board !== null && !board.frozen;
  if (isComparable && !isDeepStrictEqual(report.board, board))
    return failed("the archive's scoreboard differs from that of the nodes");
  const text =
    `${styled(["green", "bold"], "the archive is valid")}: \`dikast audit\` checked ${counted(blocks, "block")}, ` +
    `${counted(sources, "source")} and ${counted(signatures, "signature")}, and computed ` +
    `the ${isComparable ? "same " : ""}scoreboard without rerunning any program`;
  return { passed: true, text: [text, ...remarks].join("; ") };
}
