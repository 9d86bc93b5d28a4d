/** The server for tools with a made-up contest behind it, asked over HTTP. */
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import type { NodeService } from "../../../../src/api/service/index.ts";
import type { Role } from "../../../../src/clics/index.ts";
import {
  serveTools,
  TokenBook,
  type ToolsServer,
  type ToolsServerOptions,
} from "../../../../src/servers/integrations/index.ts";
import { newToken, type Scope } from "../../../../src/servers/integrations/tokens/index.ts";
import type { ContestLogBuilder } from "../../../support/contest-maker.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { MadeBackend } from "../../../support/made-backend.ts";

export interface RigOptions {
  readonly feeds?: NonNullable<ToolsServerOptions["feeds"]>;
  readonly service?: Pick<NodeService, "ask">;
  readonly pace?: NonNullable<ToolsServerOptions["pace"]>;
  readonly headersMs?: number;
  readonly book?: typeof TokenBook;
}

/** An internal error of the server fails any test. */
export function onFailure(error: unknown): void {
  assert.fail(error as Error);
}

export interface Served {
  readonly backend: MadeBackend;
  readonly server: ToolsServer;
  /** Holds the tokens. */
  readonly directory: string;
  readonly tokenFor: (scopes: readonly Scope[]) => Promise<string>;
}

export async function served(
  t: TestContext,
  maker: ContestLogBuilder,
  role: Role,
  { service, book: Book = TokenBook, ...options }: RigOptions = {},
): Promise<Served> {
  const directory = await temporaryDirectory(t);
  const backend = new MadeBackend(maker, role, service);
  const tokens = new Book(directory);
  const server = await serveTools({ address: "127.0.0.1", port: 0, backend, tokens, ...options, onFailure });
  t.after(async () => await server.close());
  const tokenFor = async (scopes: readonly Scope[]): Promise<string> =>
    await newToken(directory, { name: `t${scopes.join("")}`, scopes, expiresAt: null }, Date.now());
  return { backend, server, directory, tokenFor };
}

export function basic(token: string): Readonly<Record<string, string>> {
  return { authorization: `Basic ${Buffer.from(`anybody:${token}`).toString("base64")}` };
}

export async function get(server: ToolsServer, path: string, headers: Readonly<Record<string, string>> = {}) {
  const response = await fetch(server.url + path, { headers });
  const text = await response.text();
  return { status: response.status, headers: response.headers, body: JSON.parse(text) as unknown };
}
