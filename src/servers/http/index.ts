/** What all HTTP servers of a node share. The listeners stay separate, because they are a security boundary. */
export { isOwnHost } from "./guard.ts";
export { createServer } from "./node-http.ts";
export { bodyBytes } from "./request-body.ts";
export { pageHeaders } from "./headers.ts";
