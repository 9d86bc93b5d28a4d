/** Loaded into a measured node. It changes nothing, and answers the benchmark's questions on file descriptor 3. */
import { subscribe } from "node:diagnostics_channel";
import { writeFileSync } from "node:fs";
import { Session } from "node:inspector/promises";
import { Socket } from "node:net";
import { createInterface } from "node:readline";
import { isMainThread } from "node:worker_threads";

const SAMPLE_MICROSECONDS = 2000;

const session = new Session();
const sockets = new Set<Socket>();
let closedBytes = 0;

function count(socket: Socket): void {
  sockets.add(socket);
  socket.once("close", () => {
    sockets.delete(socket);
    closedBytes += socket.bytesRead;
  });
}

function watchSocket(message: unknown): void {
  const { socket } = message as { readonly socket: Socket };
  // The control socket has no port, and its bytes are the benchmark's own.
  const countIfTcp = (): void => void (socket.remotePort !== undefined && count(socket));
  if (socket.remotePort === undefined) socket.once("connect", countIfTcp);
  else count(socket);
}

const QUESTIONS = {
  receivedBytes: (): number => [...sockets].reduce((sum, { bytesRead }) => sum + bytesRead, closedBytes),
  async heapBytes(): Promise<number> {
    await session.post("HeapProfiler.collectGarbage");
    return process.memoryUsage().heapUsed;
  },
  async beginProfile(): Promise<void> {
    await session.post("Profiler.enable");
    await session.post("Profiler.setSamplingInterval", { interval: SAMPLE_MICROSECONDS });
    await session.post("Profiler.start");
  },
  async saveProfile(file = ""): Promise<void> {
    writeFileSync(file, JSON.stringify((await session.post("Profiler.stop")).profile));
  },
};
export type Question = keyof typeof QUESTIONS;

const mode = process.env["SCALE_PROBE"];
// The node's own children inherit its arguments, but not the descriptor.
delete process.env["SCALE_PROBE"];
if (isMainThread && mode !== undefined) {
  session.connect();
  if (mode === "profile") await QUESTIONS.beginProfile();
  subscribe("net.client.socket", watchSocket);
  subscribe("net.server.socket", watchSocket);
  const channel = new Socket({ fd: 3 }).unref();
  const answer = async (line: string): Promise<void> => {
    const [question, argument] = JSON.parse(line) as [Question, string?];
    channel.write(`${JSON.stringify((await QUESTIONS[question](argument)) ?? null)}\n`);
  };
  createInterface({ input: channel }).on("line", (line) => void answer(line));
}
