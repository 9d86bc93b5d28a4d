/** The socket through which commands add their contest to the running process. Only its owner can connect. */
import { chmod, rm } from "node:fs/promises";
import { createServer, type Socket } from "node:net";
import process from "node:process";
import { ApiError, errorBody, LINE_BYTES_MAX, LineSplitter } from "../api/client/index.ts";
import { contestPath, HOME_PATH } from "../model/contest-path.ts";
import type { ContestPlan } from "./contest-run.ts";
import { type ControlReply, type ControlRequest, controlSocket } from "./control-client.ts";
import type { Host } from "./host.ts";
import { version } from "./version.ts";

export interface RemoteTerminal {
  readonly isTerminal: boolean;
  readonly write: (stream: "stdout" | "stderr", text: string) => void;
}

export interface ControlOptions {
  readonly plan: (command: unknown) => Promise<ContestPlan>;
  /** Runs `work` so that what it prints goes to the other command's terminal. */
  readonly inTerminal: <T>(terminal: RemoteTerminal, work: () => Promise<T>) => Promise<T>;
}

const CONNECTIONS_MAX = 256;
/** A command that does not read its output, because it is suspended, loses the rest of it. */
const UNREAD_BYTES_MAX = 4 * 1024 * 1024;

/** The caller holds the process's lock, so an existing socket is stale. Returns a function that closes the server. */
export async function serveControl(host: Host, options: ControlOptions): Promise<() => void> {
  const address = controlSocket(host.options.root);
  const isFile = process.platform !== "win32";
  if (isFile) await rm(address, { force: true });
  const server = createServer((socket) => accept(socket, host, options));
  server.maxConnections = CONNECTIONS_MAX;
  await new Promise<void>((resolve, reject) => server.once("error", reject).listen(address, resolve));
  if (isFile) await chmod(address, 0o600);
  return () => void server.close();
}

function accept(socket: Socket, host: Host, options: ControlOptions): void {
  const lines = new LineSplitter(LINE_BYTES_MAX);
  const left = Promise.withResolvers<void>();
  const send = (reply: ControlReply): void => {
    if (socket.writable && (reply.type !== "output" || socket.writableLength < UNREAD_BYTES_MAX))
      socket.write(`${JSON.stringify(reply)}\n`);
  };
  const respond = async (line: string): Promise<void> => {
    try {
      const result = await answer(JSON.parse(line) as ControlRequest, { host, options, send, left: left.promise });
      if (result !== LEFT_TO_COMMAND) send({ type: "done", result });
    } catch (error) {
      const { exitCode } = error as { readonly exitCode?: number };
      send({ type: "failed", ...errorBody(error), ...(exitCode === undefined ? {} : { exitCode }) });
    }
    socket.end();
  };
  let isFirst = true;
  socket.on("error", () => socket.destroy()).on("close", () => left.resolve());
  socket.on("data", (chunk: Buffer) => {
    const complete = lines.push(chunk);
    if (complete === undefined) return void socket.destroy();
    for (const line of complete) {
      if (isFirst) void respond(line);
      else left.resolve();
      isFirst = false;
    }
  });
}

/** The process's own terminal was closed. Without a final reply, the other command takes over its contest. */
const LEFT_TO_COMMAND = Symbol("left to the command");
const OWN_ENDS: ReadonlySet<unknown> = new Set([
  "SIGINT",
  "SIGTERM",
  "SIGHUP",
  "input ended",
  "the process is stopping",
]);

interface Call {
  readonly host: Host;
  readonly options: ControlOptions;
  readonly send: (reply: ControlReply) => void;
  /** Resolves when the command is interrupted or gone. */
  readonly left: Promise<void>;
}

async function answer(request: ControlRequest, { host, options, send, left }: Call): Promise<unknown> {
  switch (request.type) {
    case "run": {
      if (request.version !== version())
        throw new ApiError(
          "DIKAST_LOCKED",
          `dikast ${version()} is running with this data directory; stop it with \`dikast stop --all\` first`,
        );
      const write: RemoteTerminal["write"] = (stream, text) => send({ type: "output", stream, text });
      const run = await options.inTerminal({ isTerminal: request.isTerminal, write }, async () => {
        return await host.runForCommand(await options.plan(request.command));
      });
      void left.then(() => run.end("its command was stopped"));
      run.ready.then(
        () => send({ type: "started", contest: run.node?.contest ?? "" }),
        () => undefined,
      );
      return OWN_ENDS.has(await run.ended) ? LEFT_TO_COMMAND : null;
    }
    case "page": {
      const pages = await host.pages();
      if (request.contest !== undefined) return pages.address(contestPath(request.contest));
      return pages.address(request.isHome === true || host.runs.length > 1 ? HOME_PATH : "");
    }
    case "backup": {
      const { writeBackup } = await import("./backup/write.ts");
      return await writeBackup(host.options.root, { file: request.file, passphrase: request.passphrase }, host);
    }
    case "stop":
      setImmediate(() => host.end("asked to stop"));
      return null;
  }
}
