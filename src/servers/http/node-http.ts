/**
 * Node's HTTP server. An `import` of `node:http` reads all its exports, including WebSocket, and so loads a whole HTTP
 * client: 11 MB in every node that serves a page. Other files must import only its types.
 */
import process from "node:process";

export const { createServer } = process.getBuiltinModule("node:http");
