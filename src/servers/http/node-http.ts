/**
 * Node's own HTTP server. An `import` of `node:http` reads everything that it exports, its WebSocket too, and so loads a whole HTTP client:
 * 11 MB in every node that serves a page. Elsewhere import its types only.
 */
import process from "node:process";

export const { createServer } = process.getBuiltinModule("node:http");
