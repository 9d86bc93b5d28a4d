/** Communication tasks: how a manager is called, what its report means, and how CMS adds up the instances. */
import type { Communication, PackageProgram, Problem, TestCase, TestGroup } from "../../protocol/model/problem.ts";
import type { ProgramRun, RunInput, RunLimits, RunOutcome } from "../engine.ts";
import { type JudgeEngine, JudgeError } from "./engine.ts";
import { validatorLimits } from "./package-program.ts";
import { SHOWN_BYTES_MAX, type TestOutcome, type TestRecorder } from "./report.ts";

const MESSAGE_BYTES_MAX = 4_096;
const CONTROLLER_REPORT_BYTES_MAX = 1024 * 1024;
/** The messages that CMS translates. */
const STOCK_MESSAGES: ReadonlyMap<string, string> = new Map([
  ["translate:success", "Output is correct"],
  ["translate:partial", "Output is partially correct"],
  ["translate:wrong", "Output isn't correct"],
]);
const NOTHING = new Uint8Array(0);

/** As in CMS, the manager has at least as long as all instances together. */
export function managerLimits(problem: Problem, manager: PackageProgram, engine: JudgeEngine): RunLimits {
  const { limits, communication } = problem;
  const instances = communication?.io === "controller" ? 1 : (communication?.instances ?? 1);
  const validationTimeMs = Math.max(limits.validationTimeMs, instances * (limits.timeMs + 1_000));
  return validatorLimits({ ...problem, limits: { ...limits, validationTimeMs } }, manager, engine);
}

/** The test is both the manager's standard input and the file `input.txt`, beside which it may write. */
export function managerInput(test: Uint8Array, directory = "/"): RunInput {
  return { args: [], stdin: test, files: { [`${directory}input.txt`]: test }, writableDirectory: directory };
}

export interface ManagerReport {
  /** The part of the test's points that the submission gets. */
  readonly share: number;
  /** For the contestant. */
  readonly remark: string;
}

/** Undefined if the manager failed or gave no score, or if a checker gives the score. */
export function readManagerReport(
  { status, stdout, stderr }: RunOutcome,
  { io, checker }: Communication,
): ManagerReport | undefined {
  if (checker !== undefined || status.type === "abstained") return undefined;
  const hasFailed = status.type !== "exited" || status.code !== 0;
  if (io !== "controller") return hasFailed ? undefined : reportOf(firstLine(stdout), firstLine(stderr));
  // task-maker gives no points if the controller dies or says nothing.
  if (hasFailed) return { share: 0, remark: "The controller died" };
  const lines = text(stderr, CONTROLLER_REPORT_BYTES_MAX).split("\n");
  const last = (prefix: string): string | undefined =>
    lines.findLast((line) => line.startsWith(prefix))?.slice(prefix.length);
  return reportOf(last("SCORE: ") ?? "0", last("USER_MESSAGE: ") ?? "");
}

function reportOf(score: string, message: string): ManagerReport | undefined {
  if (!/^\s*[+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?\s*$/i.test(score)) return undefined;
  const remark = message.trim().slice(0, MESSAGE_BYTES_MAX);
  return { share: Math.min(1, Math.max(0, Number(score))), remark: STOCK_MESSAGES.get(remark) ?? remark };
}

export interface ManagedTest {
  readonly problem: Problem;
  readonly rules: Communication;
  readonly manager: ProgramRun;
  readonly submission: ProgramRun;
  readonly test: TestCase;
  readonly recorder: TestRecorder | undefined;
}

export interface ManagedOutcome {
  /** The instances count as one run. If it is a failure, it decides. */
  readonly outcome: RunOutcome;
  /** Absent if the instances failed, or if a checker is to judge `output`. */
  readonly judged?: Pick<TestOutcome, "verdict" | "score" | "message" | "remark">;
  readonly output: Uint8Array;
}

/** @throws JudgeError if the manager or this machine failed. */
export async function runCommunication(
  { problem, rules, manager, submission, test, recorder }: ManagedTest,
  { runner }: JudgeEngine,
): Promise<ManagedOutcome> {
  if (runner.communicate === undefined)
    throw new JudgeError("this sandbox cannot run communication tasks; only the embedded one can");
  const transcriptBytesMax = recorder === undefined ? 0 : SHOWN_BYTES_MAX;
  const ran = await runner.communicate({ rules, manager, submission, transcriptBytesMax });
  for (const { status } of [...ran.instances, ...(ran.manager ? [ran.manager] : [])])
    if (status.type === "abstained") throw new JudgeError(status.reason);
  const outcome = merged(ran.instances, rules, submission.limits.costMax);
  for (const { from, bytes, instance } of ran.transcript) recorder?.said(from, bytes, instance);
  recorder?.ran(outcome);
  if (ran.manager === undefined || !hasEndedWell(outcome)) return { outcome, output: NOTHING };
  const { stdout: output, stderr, status } = ran.manager;
  const message = text(stderr, MESSAGE_BYTES_MAX);
  if (rules.checker !== undefined && hasEndedWell(ran.manager)) return { outcome, output };
  const report = readManagerReport(ran.manager, rules);
  if (report === undefined) {
    const ending =
      status.type === "exited" ? `exit code ${status.code}` : "reason" in status ? status.reason : status.type;
    const fault = hasEndedWell(ran.manager)
      ? `printed "${firstLine(output).slice(0, 40)}", not a score`
      : `failed (${ending})`;
    throw new JudgeError(`the manager ${fault}: ${message}`);
  }
  return { outcome, output, judged: { ...graded(report.share, problem, test), message, remark: report.remark } };
}

/** Where a test cannot get part of its points, anything less than all is a wrong answer. */
function graded(share: number, problem: Problem, test: TestCase): Pick<TestOutcome, "verdict" | "score"> {
  const score = { type: "none" } as const;
  if (share === 0 || share === 1) return { verdict: share === 1 ? "AC" : "WA", score };
  const scoring = groupWith(problem.root, test.id)?.scoring;
  if (scoring?.type === "points" && !scoring.ignored && scoring.aggregation !== "pass-fail")
    return { verdict: "AC", score: { type: "multiplier", value: share } };
  return { verdict: problem.type === "scoring" && !test.id.startsWith("secret/") ? "AC" : "WA", score };
}

function groupWith(group: TestGroup, id: string): TestGroup | undefined {
  for (const child of group.children) {
    const found = child.type === "group" ? groupWith(child.group, id) : child.test.id === id ? group : undefined;
    if (found !== undefined) return found;
  }
  return undefined;
}

/** CMS adds the times and checks their sum. It also adds the memory, but checks that of each instance alone. */
function merged(instances: readonly RunOutcome[], { isSequential }: Communication, costMax: number): RunOutcome {
  const failed = instances.find((instance) => !hasEndedWell(instance));
  const cost = instances.reduce((sum, instance) => sum + instance.cost, 0);
  const memories = instances.map(({ memoryBytes }) => memoryBytes);
  const joined = (stream: "stdout" | "stderr"): Uint8Array =>
    new Uint8Array(Buffer.concat(instances.map((instance) => instance[stream])));
  return {
    status: cost > costMax ? { type: "cost-exceeded" } : { type: "exited", code: 0 },
    stdout: joined("stdout"),
    stderr: joined("stderr"),
    // The failed instance's own output explains its failure.
    ...failed,
    cost: Math.min(cost, costMax),
    memoryBytes: isSequential ? Math.max(0, ...memories) : memories.reduce((sum, bytes) => sum + bytes, 0),
  };
}

function hasEndedWell({ status }: RunOutcome): boolean {
  return status.type === "exited" && status.code === 0;
}

function firstLine(bytes: Uint8Array): string {
  return text(bytes, MESSAGE_BYTES_MAX).split("\n", 1)[0] ?? "";
}

function text(bytes: Uint8Array, bytesMax: number): string {
  return new TextDecoder().decode(bytes.subarray(0, bytesMax));
}
