/**
 * What a node tells other tools, over HTTP: the CLICS Contest API (`/api/`, `/api/2026-01/`), REST for scripts (`/rest/`), metrics and health.
 *
 * ```ts
 * const backend = new NodeBackend({ node, service, version });
 * const server = await serveTools({ address: "127.0.0.1", port: 9080, backend, tokens: new TokenBook(root), onFailure });
 * server.url; // http://127.0.0.1:9080/
 * ```
 */
export type { ContestNow, NodeReadings, ToolsBackend } from "./backend.ts";
export { NodeBackend, type NodeBackendOptions, type ToolsNode } from "./node-backend.ts";
export { OPENAPI_FILE, ROUTES } from "./rest/index.ts";
export { serveTools, type ToolsServer, type ToolsServerOptions } from "./server.ts";
export { TokenBook } from "./tokens/index.ts";
