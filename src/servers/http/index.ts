/** What all HTTP servers of a node share. */
export { isOwnHost } from "./guard.ts";
export { createServer } from "./node-http.ts";
export { bodyBytes } from "./request-body.ts";
