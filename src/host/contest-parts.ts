/**
 * The parts of a running contest, and the order in which they are closed. Each is absent until the start has opened it.
 */
import { delay } from "../../system/clock/index.ts";
import { handledElsewhere } from "../../system/errors/index.ts";
import type { Sandbox } from "../../sandbox/index.ts";
import type { TeamLogin } from "../api/service/index.ts";
import type { RoundPractice } from "../classroom/practice/index.ts";
import type { ApiServer } from "../servers/socket/index.ts";
import type { MdnsResponder } from "../node/nearby/index.ts";
import type { Log, RunningNode } from "../node/runtime/index.ts";
import type { Lock, Store } from "../node/store/index.ts";
import type { Guests } from "../servers/guests/index.ts";
import type { Helpers } from "../servers/helpers/index.ts";
import type { Carrier } from "./carrying.ts";
import type { PageBackend } from "../servers/page/index.ts";
import type { ServedTools } from "./tools.ts";
import { StartupFiles } from "./startup-files.ts";
import { SummaryKeeper } from "./summary.ts";

/** How long to wait for a sandbox that is still starting. Its processes exit with this one anyway. */
const SANDBOX_STOP_MS_MAX = 500;

export interface Parts {
  /** True once the contest is known to exist. Otherwise its folder is removed when the node stops. */
  isKept: boolean;
  /** Removes what the start has created, unless the contest is kept. */
  startupFiles?: StartupFiles;
  lock?: Lock;
  /** Waits for the writes to the contest's folder that are under way. */
  finishWrites?: () => Promise<void>;
  log?: Log;
  store?: Store;
  sandbox?: Promise<Sandbox>;
  node?: RunningNode;
  /** Lets the node's owner act as a team of the roster. */
  teamLogin?: TeamLogin;
  /** The local socket, over which commands reach the node. */
  api?: ApiServer;
  /** Keeps a summary on disk, so that the contest can be described without being opened. */
  summary?: SummaryKeeper;
  /** Stops watching the open items, which are the things that wait for the organizer's decision. */
  stopSupervising?: () => Promise<void>;
  stopErasing?: () => Promise<void>;
  /** Exchanges a club's practice between its members and its organizer. */
  practice?: RoundPractice | undefined;
  /** Lets machines on the local network find the contest. */
  responder?: MdnsResponder | undefined;
  allowSleep?: () => void;
  /** Answers the operations of the owner's page. */
  backend?: PageBackend;
  /** The HTTP API for other programs. */
  tools?: ServedTools;
  stopTraces?: () => void;
  /** Serves helpers such as the jury. */
  helpers?: Helpers;
  /** Serves guests at a web address. */
  guests?: Guests;
  /** Serves browsers over WebRTC channels. */
  carrier?: Carrier;
}

/** Closes each part once, however often it is called. */
export async function closeParts(open: Parts): Promise<void> {
  // The parts are taken out first, so that a second call finds only what has been opened since.
  const parts = { ...open };
  for (const name of Object.keys(open)) if (name !== "isKept") Reflect.deleteProperty(open, name);
  const { logger } = parts.log ?? {};
  const close = async (what: string, work: Promise<void> | undefined): Promise<void> => {
    await work?.catch((error: unknown) => logger?.error({ err: error }, `${what} did not shut down cleanly`));
  };

  // The servers go before the node, so that no request reaches a stopped one.
  parts.allowSleep?.();
  await close("the open items", parts.stopSupervising?.());
  await close("the erasures", parts.stopErasing?.());
  parts.practice?.stop();
  parts.responder?.close();
  parts.stopTraces?.();
  await close("the server for tools", parts.tools?.close());
  await close("helpers' links", parts.helpers?.close());
  await close("the summary", parts.summary?.close());
  await close("the guests' channels", parts.carrier?.close());
  await close("the guests' server", parts.guests?.close());
  await close("the API", parts.api?.close());

  // A node closes its own sandbox.
  await close("the node", parts.node?.stop());
  if (parts.node === undefined)
    await close("the sandbox", Promise.race([closeSandbox(parts.sandbox), delay(SANDBOX_STOP_MS_MAX)]));
  await close("the store", parts.store?.close());
  await parts.finishWrites?.();

  // Only the process that holds the lock may remove the files. The lock is in the folder, so the folder goes last.
  const isDiscarded = !open.isKept && parts.lock !== undefined;
  if (isDiscarded) await close("the cleanup", parts.startupFiles?.remove());
  await close("the lock", parts.lock?.release());
  if (isDiscarded) await close("its folders", parts.startupFiles?.removeFolders());
  logger?.info("the node has stopped");
  parts.log?.close();
}

async function closeSandbox(sandbox: Promise<Sandbox> | undefined): Promise<void> {
  await (await sandbox?.catch(handledElsewhere))?.close();
}
