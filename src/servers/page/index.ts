/**
 * The contest in the browser: an HTTP server for this machine. What it serves and how it is asked stands at the end of
 * `src/api/operations`.
 *
 * ```ts
 * const server = await servePage({ access, port: 0, client: new Client(root), backend });
 * openBrowser(server.addressWithToken, dataDirectory);
 * server.setBackend(ofNode);
 * ```
 */
export { type Access, loadAccess, newAccess, pageKeyOf, saveAccess } from "./access.ts";
export type { CallHooks, PageBackend, PageFile } from "./backend.ts";
export { buildClient, Client } from "./client-build.ts";
export { mayOpenBrowser, openBrowser } from "./open-browser.ts";
export { type PageServer, type PageServerOptions, servePage, type Visitor } from "./page-server.ts";
export { StartingBackend, type StartingStep } from "./starting.ts";
export {
  type Choice,
  type EarlierContest,
  FirstPage,
  type FirstPageOptions,
  type MakingPage,
  type NearbyContest,
} from "./first-page.ts";
