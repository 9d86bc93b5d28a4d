/** The node's page. It is served as soon as the command starts, and opened if a user is at the machine. */
import { fileURLToPath } from "node:url";
import {
  Client,
  loadAccess,
  mayOpenBrowser,
  openBrowser,
  type PageBackend,
  type PageServer,
  type PageServerOptions,
  saveAccess,
  servePage,
} from "../servers/page/index.ts";
import { ApiError } from "../api/client/index.ts";

export interface PageOptions extends Pick<PageServerOptions, "site" | "onQuit"> {
  readonly dataDirectory: string;
  /** 0 reuses the last port, or picks a free one. */
  readonly port: number;
  readonly backend: PageBackend;
}

let client: Client | undefined;

/** The checkout, or the published package. All servers of a process share one build. */
export function pageClient(): Client {
  return (client ??= new Client(fileURLToPath(new URL("../..", import.meta.url))));
}

let forSites: Client | undefined;

/** The same page, built for static websites. */
export function siteClient(): Client {
  return (forSites ??= new Client(fileURLToPath(new URL("../..", import.meta.url)), "site"));
}

/** @throws ApiError when the port that was asked for is taken. */
export async function startPage({ dataDirectory, ...options }: PageOptions): Promise<PageServer> {
  const { port } = options;
  const access = await loadAccess(dataDirectory);
  try {
    const server = await servePage({ ...options, access, client: pageClient() });
    await saveAccess(dataDirectory, server.access);
    return server;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EADDRINUSE") throw error;
    throw new ApiError("DIKAST_PORT_TAKEN", `port ${port} is already in use; choose another with --web PORT`);
  }
}

/** Opens the page if a user is at this machine. */
export async function showPage(server: PageServer, dataDirectory: string): Promise<void> {
  if (!mayOpenBrowser()) return;
  void server.prepare();
  await openBrowser(server.addressWithToken, dataDirectory);
}
