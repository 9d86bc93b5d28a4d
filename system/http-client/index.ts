/**
 * The HTTP client for everything that leaves this machine. It follows the proxy variables as curl does, and trusts the
 * certificates of the operating system as a browser does.
 */
export { connectTo } from "./connect.ts";
export { ProxyError, proxyFor } from "./proxy-settings.ts";
export { reasonOf, request, type RequestOptions } from "./request.ts";
export { connectTcp } from "./tcp.ts";
export { tunnel } from "./tunnel.ts";
