/** The socket through which commands add their contest to the running process. Only its owner can connect. */
import { addAbortListener } from "node:events";
import { handledElsewhere } from "../../system/errors/index.ts";
import { errorBody, LINE_BYTES_MAX, otherRelease, receiveLines } from "../api/client/index.ts";
import { PROCESS_OPERATIONS, type RunProgress } from "../api/operations/process.ts";
import { implement, route, type Routes } from "../api/operations/router.ts";
import { contestPath, HOME_PATH } from "../../protocol/model/contest-path.ts";
import { listenLocally, type LocalConnection } from "../../system/platform/index.ts";
import type { ContestPlan } from "./contest-run.ts";
import { type ControlRequest, controlSocket, type FinalReply } from "./control-client.ts";
import type { HostProcess } from "./host.ts";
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
export async function serveControl(host: HostProcess, options: ControlOptions): Promise<() => void> {
  const address = controlSocket(host.options.root);
  const listener = await listenLocally(address, CONNECTIONS_MAX, (connection) => serve(connection, host, options));
  return () => void listener.close();
}

/** A connection carries one request. A second line interrupts it, and the final reply still follows. */
function serve({ socket, begin, cancel }: LocalConnection, host: HostProcess, options: ControlOptions): void {
  const send = (reply: RunProgress | FinalReply): void => {
    if (socket.writable && (reply.type !== "output" || socket.writableLength < UNREAD_BYTES_MAX))
      socket.write(`${JSON.stringify(reply)}\n`);
  };
  const respond = async (request: unknown, signal: AbortSignal): Promise<void> => {
    try {
      const name = String((request as ControlRequest | null)?.type);
      const routes = Object.hasOwn(ROUTES, name) ? ROUTES : (await import("./home.ts")).HOME_ROUTES;
      if (!Object.hasOwn(routes, name)) throw otherRelease(version());
      const target = { host, ...options, hangUp: () => void socket.end() };
      const onProgress = (progress: unknown): void => send(progress as RunProgress);
      const result = await route(routes, name, request, { roles: ["owner", "socket"], target, signal, onProgress });
      send({ type: "done", result });
    } catch (error) {
      const { exitCode } = error as { readonly exitCode?: number };
      send({ type: "failed", ...errorBody(error), ...(exitCode === undefined ? {} : { exitCode }) });
    }
    socket.end();
  };
  let lines = 0;
  receiveLines(socket, LINE_BYTES_MAX, (request) => (lines++ === 0 ? void respond(request, begin(0)) : cancel(0)));
}

/** These mean that the process's own terminal was closed. */
const OWN_ENDS: ReadonlySet<unknown> = new Set([
  "SIGINT",
  "SIGTERM",
  "SIGHUP",
  "input ended",
  "the process is stopping",
]);

const ROUTES: Routes<ControlOptions & { host: HostProcess; hangUp: () => void }> = implement(PROCESS_OPERATIONS, {
  run: async ({ host, plan, inTerminal, hangUp, signal, emit }, { command, isTerminal, ...caller }) => {
    if (caller.version !== version()) throw otherRelease(version());
    const write: RemoteTerminal["write"] = (stream, text) => emit({ type: "output", stream, text });
    const run = await inTerminal({ isTerminal, write }, async () => await host.runForCommand(await plan(command)));
    const attach = (each: typeof run): void => {
      addAbortListener(signal, () => each.end("its command was stopped"));
      each.ready.then(() => emit({ type: "started", contest: each.node?.contest ?? "" })).catch(handledElsewhere);
    };
    attach(run);
    // Without a final reply, the other command takes over its contest.
    if (OWN_ENDS.has(await host.endOf(run, attach))) hangUp();
  },
  page: async ({ host }, { contest, isHome }) => {
    const pages = await host.pages();
    if (contest !== undefined) return pages.address(contestPath(contest));
    return pages.address(isHome || host.runs.length > 1 ? HOME_PATH : "");
  },
  wake: async ({ host: { opener } }, { contest }) => {
    const known = opener.at(contestPath(contest));
    if (known !== undefined && opener.closedAsUnused.has(known.directory)) await opener.open(known);
  },
  backup: async ({ host }, request) => {
    const { writeBackup } = await import("./backup/write.ts");
    return await writeBackup(host.options.root, request, host);
  },
  stop: ({ host }) => void setImmediate(() => host.end("asked to stop")),
});
