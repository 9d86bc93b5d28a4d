/** Serves the node's operations on its local socket. `src/api/client` is the other end. */
export { type ApiServer, type ApiServerOptions, serveApi } from "./server.ts";
