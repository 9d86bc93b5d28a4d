/** One evaluator for several processes of one owner: behind a Unix socket that only the owner can open. */
import { chmod, rm } from "node:fs/promises";
import { createConnection, createServer, type Server, type Socket } from "node:net";
import type { Language } from "../../../src/model/language.ts";
import type { Problem } from "../../../src/model/problem.ts";
import type { JudgeOptions, JudgeProgress, JudgeProfile, JudgeTask, RunTask, TestReport } from "../../sandbox.ts";
import { SandboxError } from "../../sandbox.ts";
import { isPipe, socketOf } from "../../../src/platform/index.ts";
import { createEvaluator } from "./create.ts";
import type { Evaluator } from "./evaluator.ts";
import { receiveFrames, sendFrame } from "./framing.ts";
import { LocalSandbox } from "./local-sandbox.ts";
import type { WasmSandboxOptions } from "./options.ts";

export type HostRequest =
  | {
      readonly id: number;
      readonly type: "judge";
      readonly task: JudgeTask;
      readonly reports: boolean;
      readonly isTrial: boolean;
    }
  | { readonly id: number; readonly type: "run"; readonly task: RunTask; readonly isTrial: boolean }
  | { readonly id: number; readonly type: "prepare"; readonly problem: Problem; readonly packageDirectory: string }
  | { readonly id: number; readonly type: "warm"; readonly languages: readonly Language[] }
  | { readonly id: number; readonly type: "cancel" };

export type HostReply =
  /** The first message of every connection. */
  | { readonly type: "hello"; readonly profile: JudgeProfile }
  | { readonly type: "progress"; readonly id: number; readonly progress: JudgeProgress }
  | { readonly type: "test"; readonly id: number; readonly report: TestReport }
  | { readonly type: "result"; readonly id: number; readonly result: unknown }
  | { readonly type: "error"; readonly id: number; readonly code: string; readonly message: string };

export interface HostOptions extends WasmSandboxOptions {
  /** Called for each new client. If it returns false, the connection is closed. */
  readonly admit?: () => boolean;
  /** Called when the last client has left. `hasWorked` says whether any job was requested since the previous call. */
  readonly onIdle?: (hasWorked: boolean) => void;
}

export interface EvaluatorHost {
  readonly profile: JudgeProfile;
  /** Warms up the compilers and runtimes. */
  warm(languages: readonly Language[]): Promise<void>;
  /** Ends all clients' jobs, every process, and removes the socket. */
  close(): Promise<void>;
}

/**
 * Serves one evaluator on a Unix socket; its clients are queued in turn, share compilations in flight and compiled
 * programs, and lose their jobs when they disconnect. A socket file without a server is replaced.
 * @throws SandboxError when another evaluator serves that path, or the sandbox cannot start.
 */
export async function serveEvaluator(file: string, options: HostOptions = {}): Promise<EvaluatorHost> {
  const socketPath = socketOf(file);
  if (await isServed(socketPath))
    throw new SandboxError("DIKAST_SANDBOX_SERVED", `another evaluator serves ${socketPath}`);
  const { evaluator, profile } = await createEvaluator(options);
  const sockets = new Set<Socket>();
  let nextClient = 0;
  let hasWorked = false;
  const server = createServer((socket) => {
    sockets.add(socket);
    socket.on("close", () => {
      sockets.delete(socket);
      hasWorked ||= socket.bytesRead > 0;
      if (sockets.size > 0) return;
      options.onIdle?.(hasWorked);
      hasWorked = false;
    });
    if (options.admit?.() === false) socket.destroy();
    else serveClient(socket, evaluator, profile, `client-${nextClient++}`);
  });
  try {
    await removeSocket(socketPath);
    await listen(server, socketPath);
  } catch (error) {
    await evaluator.close();
    throw new SandboxError("DIKAST_SANDBOX_SOCKET", `cannot listen on ${socketPath}`, { cause: error });
  }
  return {
    profile,
    warm: (languages) => evaluator.warm("host", languages),
    close: async () => {
      server.close();
      for (const socket of sockets) socket.destroy();
      await evaluator.close();
      await removeSocket(socketPath);
    },
  };
}

/** A Windows pipe is not a file: it disappears with its process. */
async function removeSocket(socketPath: string): Promise<void> {
  if (!isPipe(socketPath)) await rm(socketPath, { force: true });
}

function listen(server: Server, socketPath: string): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once("error", reject);
    // The file must never be open to others, not even before chmod.
    const mask = process.umask(0o177);
    server.listen(socketPath, () => {
      if (isPipe(socketPath)) resolve();
      else chmod(socketPath, 0o600).then(resolve, reject);
    });
    process.umask(mask);
  });
}

function isServed(socketPath: string): Promise<boolean> {
  return new Promise((resolve) => {
    const probe = createConnection(socketPath);
    probe.on("connect", () => {
      probe.destroy();
      resolve(true);
    });
    probe.on("error", () => resolve(false));
  });
}

function serveClient(socket: Socket, evaluator: Evaluator, profile: JudgeProfile, client: string): void {
  const sandbox = new LocalSandbox(evaluator, profile, client, () => Promise.resolve());
  const jobs = new Map<number, AbortController>();
  const reply = (message: HostReply): void => {
    if (!socket.destroyed) sendFrame(socket, message);
  };
  const carryOut = async (
    request: Exclude<HostRequest, { readonly type: "cancel" }> & Pick<JudgeOptions, "packs">,
  ): Promise<unknown> => {
    const controller = new AbortController();
    jobs.set(request.id, controller);
    const common = { signal: controller.signal, packs: request.packs };
    const onProgress = (progress: JudgeProgress): void => reply({ type: "progress", id: request.id, progress });
    const onTest = (report: TestReport): void => reply({ type: "test", id: request.id, report });
    try {
      switch (request.type) {
        case "judge":
          return await sandbox.judge(request.task, {
            ...common,
            onProgress,
            isTrial: request.isTrial,
            ...(request.reports ? { onTest } : {}),
          });
        case "run":
          return await sandbox.run(request.task, { ...common, onProgress, isTrial: request.isTrial });
        case "prepare":
          return await sandbox.prepare(request.problem, request.packageDirectory, common);
        case "warm":
          return await sandbox.warm(request.languages, { packs: request.packs });
      }
    } finally {
      jobs.delete(request.id);
    }
  };
  receiveFrames(socket, (value) => {
    const request = value as HostRequest;
    if (request.type === "cancel") {
      jobs.get(request.id)?.abort(new SandboxError("DIKAST_SANDBOX_CANCELLED", "cancelled"));
      return;
    }
    carryOut(request).then(
      (result) => reply({ type: "result", id: request.id, result }),
      (error: unknown) =>
        reply({
          type: "error",
          id: request.id,
          code: error instanceof SandboxError ? error.code : "DIKAST_SANDBOX_FAILED",
          message: error instanceof Error ? error.message : "unknown failure",
        }),
    );
  });
  socket.on("error", () => undefined);
  socket.on("close", () => {
    for (const controller of jobs.values()) controller.abort(new SandboxError("DIKAST_SANDBOX_CLIENT", "client left"));
  });
  reply({ type: "hello", profile });
}
