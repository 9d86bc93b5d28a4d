/**
 * The HTTP server for other tools: the CLICS Contest API (`/api/`), REST (`/rest/`), metrics and health.
 *
 * ```ts
 * const backend = new NodeBackend({ node, service, version });
 * const tokens = new TokenBook(root);
 * const server = await serveTools({ address: "127.0.0.1", port: 9080, backend, tokens, onFailure });
 * server.url; // http://127.0.0.1:9080/
 * ```
 */
export type { ContestNow, NodeReadings, ToolsBackend } from "./backend.ts";
export { NodeBackend, type NodeBackendOptions, type ToolsNode } from "./node-backend.ts";
export { OPENAPI_FILE, ROUTES } from "./rest/index.ts";
export { serveTools, type ToolsServer, type ToolsServerOptions } from "./server.ts";
export { TokenBook } from "./tokens/index.ts";
