/** Serves a running node to commands and tools of the same user over a Unix socket. */
import { chmod, unlink } from "node:fs/promises";
import { createServer, type Server, type Socket } from "node:net";
import { inviteOf, nodeInfo, NodeService, parseCommand, type ServiceNode, withNames } from "../../api/service/index.ts";
import {
  socketPathOf,
  type ApiResponse,
  CONNECTIONS_MAX,
  LINE_BYTES_MAX,
  LineSplitter,
  type NodeApiCommand,
  REQUESTS_PER_CONNECTION_MAX,
  UNREAD_BYTES_MAX,
} from "../../api/client/index.ts";

export interface ApiServerOptions {
  readonly node: ServiceNode;
  readonly dataDirectory: string;
  readonly version: string;
  /** Null: it serves none. */
  readonly pageAddress?: () => string | null;
  /** A command asked the node to stop; the answer has been sent. */
  readonly onStop: () => void;
}

export interface ApiServer {
  readonly path: string;
  /** The same for who is in this process. */
  readonly service: NodeService;
  close(): Promise<void>;
}

/** The data directory's lock must be held: a socket that is there is a dead node's. */
export async function serveApi(options: ApiServerOptions): Promise<ApiServer> {
  const path = socketPathOf(options.dataDirectory);
  if (process.platform !== "win32") await unlink(path).catch(() => undefined);
  const connections = new Set<Connection>();
  const service = new NodeService(options);
  const server = createServer((socket) => {
    if (connections.size >= CONNECTIONS_MAX) {
      socket.destroy();
      return;
    }
    const connection = new Connection(socket, options, service);
    connections.add(connection);
    socket.on("close", () => {
      connection.close();
      connections.delete(connection);
    });
  });
  await listening(server, path);
  if (process.platform !== "win32") await chmod(path, 0o600);
  return {
    path,
    service,
    close: async () => {
      for (const connection of connections) connection.close();
      const { promise, resolve } = Promise.withResolvers<void>();
      server.close(() => resolve());
      await promise;
    },
  };
}

async function listening(server: Server, path: string): Promise<void> {
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  server.once("error", reject);
  // Only the owner may connect, also in the moment before the mode is set.
  const before = process.umask(0o177);
  server.listen(path, resolve);
  await promise.finally(() => process.umask(before));
}

class Connection {
  readonly #socket: Socket;
  readonly #options: ApiServerOptions;
  readonly #service: NodeService;
  readonly #lines = new LineSplitter(LINE_BYTES_MAX);
  readonly #open = new Map<number, (() => void) | undefined>();

  constructor(socket: Socket, options: ApiServerOptions, service: NodeService) {
    this.#socket = socket;
    this.#options = options;
    this.#service = service;
    socket.on("error", () => socket.destroy());
    socket.on("data", (chunk: Buffer) => {
      const lines = this.#lines.push(chunk);
      if (lines === undefined) socket.destroy();
      else for (const line of lines) this.#onLine(line);
    });
  }

  close(): void {
    for (const stop of this.#open.values()) stop?.();
    this.#open.clear();
    this.#socket.destroySoon();
  }

  #onLine(line: string): void {
    let request: { readonly id?: unknown; readonly command?: unknown; readonly cancel?: unknown };
    try {
      // `null` is JSON, too.
      request = (JSON.parse(line) ?? {}) as typeof request;
    } catch {
      this.#socket.destroy();
      return;
    }
    const { id } = request;
    if (typeof id !== "number" || !Number.isSafeInteger(id)) {
      this.#socket.destroy();
      return;
    }
    if (request.cancel === true) {
      this.#open.get(id)?.();
      this.#open.delete(id);
      return;
    }
    if (this.#open.has(id) || this.#open.size >= REQUESTS_PER_CONNECTION_MAX) {
      this.#fail(id, "DIKAST_API_BUSY", "too many requests are open on this connection");
      return;
    }
    const parsed = parseCommand(request.command);
    if (typeof parsed === "string") this.#fail(id, "DIKAST_API_MALFORMED", parsed);
    else if (parsed.to === "node") this.#onNodeCommand(id, parsed.command);
    else this.#onMachineCommand(id, withNames(this.#options.node, parsed.command));
  }

  #onMachineCommand(id: number, command: { readonly type: string }): void {
    this.#open.set(id, undefined);
    const stop = this.#options.node.command(command, (body, final) => {
      if (!this.#open.has(id)) return;
      if (final) this.#open.delete(id);
      this.#send({ id, final, body });
    });
    if (stop === undefined) this.#fail(id, "DIKAST_API_BUSY", "the node has too many commands under way");
    else if (this.#open.has(id)) this.#open.set(id, stop);
  }

  #onNodeCommand(id: number, command: NodeApiCommand): void {
    const { node } = this.#options;
    switch (command.type) {
      case "node":
        return this.#send({ id, final: true, body: nodeInfo(this.#options) });
      case "connections":
        return this.#send({ id, final: true, body: { type: "connections", peers: node.peers() } });
      case "export":
        return this.#later(id, exported(node, command));
      case "export-feed":
        return this.#later(id, exportedFeed(node, command));
      case "export-contest-package":
        return this.#later(id, exportedPackage(this.#options, command));
      case "problems":
        return this.#send({ id, final: true, body: { type: "problems", problems: node.problems() } });
      case "statement":
        return this.#later(
          id,
          node.statement(command.problem).then((statement) => ({ type: "statement", statement })),
        );
      case "readiness":
        return this.#later(
          id,
          node.readiness().then((readiness) => ({ type: "readiness", readiness })),
        );
      case "invite":
        return this.#send({
          id,
          final: true,
          body: { type: "invite", invite: inviteOf(node, command.untilMs), expires: node.organized?.token != null },
        });
      case "transfer-authority":
        return this.#later(id, node.transferAuthority(command.to, command.force));
      case "subscribe":
        this.#open.set(
          id,
          node.subscribe((notice) =>
            this.#send({ id, final: false, body: { type: "notice", at: Date.now(), notice } }),
          ),
        );
        return this.#send({ id, final: false, body: { type: "subscribed" } });
      case "call":
        return this.#call(id, command.operation, command.request);
      case "events":
        this.#open.set(id, undefined);
        return void this.#open.set(
          id,
          this.#service.listen((event) => this.#send({ id, final: false, body: event })),
        );
      case "page":
        return this.#send({ id, final: true, body: { type: "page", address: this.#options.pageAddress?.() ?? null } });
      case "file":
        return this.#later(
          id,
          this.#service
            .file(command.problem, command.path)
            .then((file) => ({ type: "file", bytes: file?.bytes ?? null })),
        );
      case "stop":
        this.#send({ id, final: true, body: { type: "stopping" } });
        return void setImmediate(this.#options.onStop);
    }
  }

  #call(id: number, operation: string, request: unknown): void {
    const left = new AbortController();
    const onNews = (body: unknown): void => this.#send({ id, final: false, body });
    this.#later(id, this.#service.call(operation, request, { signal: left.signal, onNews }));
    this.#open.set(id, () => left.abort(new Error("the client left")));
  }

  #later(id: number, work: Promise<unknown>): void {
    this.#open.set(id, undefined);
    work.then(
      (body) => {
        if (this.#open.delete(id)) this.#send({ id, final: true, body });
      },
      (error: unknown) => {
        if (this.#open.has(id)) this.#fail(id, codeOf(error), error instanceof Error ? error.message : String(error));
      },
    );
  }

  #fail(id: number, code: string, message: string): void {
    this.#open.delete(id);
    this.#send({ id, final: true, error: { code, message } });
  }

  #send(response: ApiResponse): void {
    if (this.#socket.destroyed || this.#socket.writableEnded) return;
    if (this.#socket.writableLength > UNREAD_BYTES_MAX) {
      this.#socket.destroy();
      return;
    }
    this.#socket.write(`${JSON.stringify(response, jsonable)}\n`);
  }
}

/** Loaded when it is asked for. */
async function exported(
  { archived }: ServiceNode,
  { file, archive }: Extract<NodeApiCommand, { readonly type: "export" }>,
): Promise<unknown> {
  if (archived === undefined) throw new Error("this node keeps nothing to export");
  const { exportArchive, exportSubmissions } = await import("../../archive/index.ts");
  const missing: string[] = [];
  const source = { ...archived, onMissing: (submission: string) => void missing.push(submission) };
  const bytes = archive === null ? await exportSubmissions(source, file) : await exportArchive(source, file, archive);
  return { type: "exported", file, bytes, missing };
}

async function exportedFeed(
  { archived }: ServiceNode,
  { file, version }: Extract<NodeApiCommand, { readonly type: "export-feed" }>,
): Promise<unknown> {
  if (archived === undefined) throw new Error("this node keeps nothing to export");
  const { exportFeed } = await import("../../archive/index.ts");
  return { type: "exported-feed", file, ...(await exportFeed(archived, file, version)) };
}

async function exportedPackage(
  { node: { archived, profile }, version: programVersion }: ApiServerOptions,
  { directory, version }: Extract<NodeApiCommand, { readonly type: "export-contest-package" }>,
): Promise<unknown> {
  if (archived === undefined) throw new Error("this node keeps nothing to export");
  const { exportContestPackage } = await import("../../archive/index.ts");
  const { costPerVirtualMs } = profile;
  const done = await exportContestPackage(archived, directory, { version, programVersion, costPerVirtualMs });
  return { type: "exported-contest-package", directory, ...done };
}

function codeOf(error: unknown): string {
  const code = (error as { readonly code?: unknown } | null)?.code;
  return typeof code === "string" ? code : "DIKAST_FAILURE";
}

function jsonable(_key: string, value: unknown): unknown {
  if (typeof value === "bigint") return value.toString();
  return value instanceof Uint8Array ? Buffer.from(value).toString("base64") : value;
}
