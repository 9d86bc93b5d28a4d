/**
 * Sends one job to a run process, a child process of the sandbox, and answers its messages until the job ends. Several
 * processes can share a submission's tests. Each is then a `Member` that asks for one test at a time, and all but the
 * job's own process are helpers.
 */
import type { RunChild } from "./process-pool.ts";
import { filesOf } from "./confined.ts";
import type { FromRunProcess, Job } from "./messages.ts";
import { isUndecided, JobLost, type QueuedJob } from "./queued-job.ts";
import type { Member } from "./shared-tests.ts";

/** A submission whose tests take less than this is not worth sharing with a second process. */
const ALONE_MS = 100;

export type CompileMessage = FromRunProcess & { readonly type: "compile" };
export type FinishedMessage = FromRunProcess & { readonly type: "finished" };

/** What a running job needs from the evaluator. */
export interface JobServices {
  /** True if helpers must give up their processes, because another job needs one. */
  readonly mustHelpersLeave: () => boolean;
  /** Called whenever a process has asked for its next test. */
  readonly onTestRequest: () => void;
  /** Compiles a program, and sends the reply to the process. */
  readonly compile: (child: RunChild, message: CompileMessage, queued: QueuedJob) => void;
}

/** @throws JobLost if the process fails, or the reason for which the job was cancelled */
export async function runJob(child: RunChild, queued: QueuedJob, services: JobServices): Promise<FinishedMessage> {
  const { job, options, progress, tests, isHelper } = queued;
  const { packs = [] } = options;
  options.signal?.throwIfAborted();

  // While the job runs, the child keeps Node.js alive, and may read the job's files and language packs.
  child.hold(true);
  child.mayRead = filesOf(job, packs);

  const member: Member = {
    isHelper,
    mustLeave: services.mustHelpersLeave,
    reply: (reply) => {
      if (reply.type === "stop") queued.wasDismissed = true;
      child.send({ type: "test-reply", reply });
    },
  };

  const { promise, resolve, reject } = Promise.withResolvers<FinishedMessage>();
  let finishedTests = 0;
  const onMessage = (message: FromRunProcess): void => {
    switch (message.type) {
      case "progress":
        if (!isHelper) progress.report(message.progress);
        return;
      case "heartbeat":
        return progress.repeat();
      case "test-request":
        tests?.ask(member, message.request);
        return services.onTestRequest();
      case "test":
        // A job that is repeated finishes the same tests again, and the caller has heard of those.
        if (++finishedTests <= queued.reportedTests) return;
        queued.reportedTests = finishedTests;
        options.onTest?.(message.report);
        return;
      case "compile":
        return services.compile(child, message, queued);
      case "finished":
        // The verdict is known, so no process needs to run a further test.
        if (!isUndecided(message.result)) tests?.end();
        return resolve(message);
      // `guard` means that the process has given up, for example because the machine is short of memory or too busy.
      case "failed":
      case "guard":
        return reject(new JobLost(message.reason));
      case "ready":
        return;
    }
  };

  try {
    queued.stop = reject;
    child.listen(onMessage, (reason) => reject(new JobLost(reason)));
    child.send({ type: "job", job: jobToSend(queued), packs });
    return await promise;
  } finally {
    tests?.leave(member);
    child.hold(false);
  }
}

/** Tells the process how long it runs tests alone, before it begins to ask for each one. */
function jobToSend({ job, tests, isHelper }: QueuedJob): Job {
  if (job.type !== "judge" || tests === undefined) return job;
  // A helper, and a job that resumes after a pause, ask from the first test on. A turn is the time until a pause.
  const aloneMs = isHelper || tests.resumedAt > 0 ? 0 : Math.min(ALONE_MS, job.task.turn?.ms ?? ALONE_MS);
  return { ...job, aloneMs };
}
