/** Entry of the thread that runs programs: carries out one job after the other. */
import { flushCompileCache } from "node:module";
import path from "node:path";
import { parentPort, workerData } from "node:worker_threads";
import { expectFiles } from "../../../system/files/index.ts";
import { testsOf } from "../../../protocol/model/problem.ts";
import { WasmRunner } from "../runner/index.ts";
import { JobRunner } from "./jobs.ts";
import type { FromRunProcess, Job, ToRunProcess } from "./messages.ts";
import { RunWatch } from "./run-watch.ts";

const { cacheDirectory, watch: shared } = workerData as {
  readonly cacheDirectory: string;
  readonly watch: SharedArrayBuffer;
};
const watch = new RunWatch(shared);
const send = (message: FromRunProcess): void => parentPort?.postMessage(message);
const onRun = (costMax: number): void => watch.begin(costMax);

const runner = new WasmRunner({ cacheDirectory, onRun });
const jobs = new JobRunner({ cacheDirectory, runner, warming: runner, onRun, send });

function testFilesOf(job: Job): readonly string[] {
  if (job.type !== "judge") return [];
  const names = testsOf(job.task.problem.root).flatMap(({ inputFile, answerFile }) => [inputFile, answerFile]);
  return names.map((name) => path.join(job.task.packageDirectory, name));
}

parentPort?.on("message", (message: ToRunProcess) => {
  if (message.type === "job") {
    runner.engines.usePacks(message.packs);
    expectFiles(testFilesOf(message.job));
    void jobs.carryOut(message.job);
  } else if (message.type === "test-reply") jobs.onTestReply(message.reply);
  else jobs.onCompiled(message.id, message.reply);
});
send({ type: "ready" });
// Node would write its compile cache at exit, but this process is killed.
flushCompileCache();
