/** The page of this machine's node: served from the moment a command starts, opened for a person who sits before the machine. */
import { fileURLToPath } from "node:url";
import { InvalidArgumentError } from "commander";
import {
  Client,
  loadAccess,
  mayOpenBrowser,
  openBrowser,
  type PageBackend,
  type PageServer,
  saveAccess,
  servePage,
} from "../../src/servers/page/index.ts";
import { webPort } from "../../src/node/config/index.ts";
import { CommandError } from "./output.ts";

export interface PageOptions {
  readonly dataDirectory: string;
  /** 0: where it was last, or any free port. */
  readonly port: number;
  readonly backend: PageBackend;
}

/** The checkout, or the published package. */
export function pageClient(): Client {
  return new Client(fileURLToPath(new URL("../..", import.meta.url)));
}

/** A page that was open before its node: the node takes it over instead of starting another one. */
let waiting: PageServer | undefined;

export function keepPage(server: PageServer): void {
  waiting = server;
}

/** @throws CommandError when the port that was asked for is taken. */
export async function startPage({ dataDirectory, port, backend }: PageOptions): Promise<PageServer> {
  if (waiting !== undefined) {
    const server = waiting;
    waiting = undefined;
    server.setBackend(backend);
    await saveAccess(dataDirectory, server.access);
    return server;
  }
  const access = await loadAccess(dataDirectory);
  try {
    const server = await servePage({ access, port, client: pageClient(), backend });
    await saveAccess(dataDirectory, server.access);
    return server;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EADDRINUSE") throw error;
    throw new CommandError(
      "DIKAST_PORT_TAKEN",
      `port ${port} of this machine is taken; choose another with --web PORT`,
    );
  }
}

/** `--web`: a port, or off. */
export function readWebPort(text: string): number | "off" {
  const port = webPort(text);
  if (port === undefined) throw new InvalidArgumentError("a port from 0 to 65535 or off is needed");
  return port;
}

/** Where somebody sits before it. */
export async function showPage(server: PageServer, dataDirectory: string): Promise<void> {
  if (!mayOpenBrowser()) return;
  void server.prepare();
  await openBrowser(server.addressWithToken, dataDirectory);
}
