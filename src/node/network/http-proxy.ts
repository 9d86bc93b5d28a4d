/** How connections between nodes pass a web proxy. The HTTP client does the work. */
export { connectTo, proxyFor, tunnel } from "../../../system/http-client/index.ts";
