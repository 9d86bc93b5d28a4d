/** The nodes of one process, which may be those of another checkout. */
import { hash } from "node:crypto";
import { mkdirSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { pathToFileURL } from "node:url";
import type { Libp2pHost } from "../../src/node/network/host.ts";
import type { RunningNode } from "../../src/node/runtime/index.ts";
import type { Store } from "../../src/node/store/index.ts";
import { waitFor, workFor } from "./activity.ts";
import { add, Meter } from "./meter.ts";

export interface Place {
  readonly name: string;
  readonly dataDirectory: string;
  readonly address: string;
  readonly listen: string;
  readonly latencyMs: number;
}

export interface Watched {
  readonly meter: Meter;
  readonly node: RunningNode;
  readonly host: Libp2pHost;
}

export async function load<Module>(file: string): Promise<Module> {
  return (await import(pathToFileURL(path.join(process.env["CROWD_CHECKOUT"] ?? "", file)).href)) as Module;
}

const config = await load<typeof import("../../src/node/config/index.ts")>("src/node/config/index.ts");
const runtime = await load<typeof import("../../src/node/runtime/index.ts")>("src/node/runtime/index.ts");
const level = await load<typeof import("../../src/node/store/level-store.ts")>("src/node/store/level-store.ts");
const { Libp2pNetwork } = await load<typeof import("../../src/node/network/libp2p-network.ts")>(
  "src/node/network/libp2p-network.ts",
);

/** By name. */
export const running = new Map<string, Watched>();
const expected = new Map<string, { readonly place: Place; readonly meter: Meter }>();
const stores = new Map<string, Store>();
/** By id, until their networks start. */
const starting = new Map<string, RunningNode>();

/** Wraps a method, because a node that a command starts cannot be reached in any other way. */
function around<Self extends object>(
  prototype: Self,
  name: keyof Self,
  wrapper: (self: Self, call: () => Promise<unknown>) => Promise<unknown>,
): void {
  const method = prototype[name] as (...args: unknown[]) => Promise<unknown>;
  Reflect.set(prototype, name, async function (this: Self, ...args: unknown[]) {
    return await wrapper(this, () => method.apply(this, args));
  });
}

for (const name of ["read", "write"] as const) around(level.LevelStore.prototype, name, (_, call) => waitFor(call()));
around(runtime.RunningNode.prototype, "start", async (node, start) => {
  starting.set(node.id, node);
  return await start();
});
around(Libp2pNetwork.prototype, "start", async ({ id, host }, start) => {
  const node = starting.get(id);
  const own = expected.get(node?.settings.name ?? "");
  if (node === undefined || own === undefined) throw new Error(`the crowd does not know node ${id}`);
  const { place, meter } = own;
  for (const transport of host.services.components().transportManager.getTransports())
    Object.assign((transport as { opts?: object }).opts ?? {}, { dialOpts: { localAddress: place.address } });
  meter.watch(host);
  node.subscribeUnfiltered(({ type }) => add(meter.counts.notices, type));
  running.set(place.name, { meter, node, host });
  return await start();
});

export function expect(place: Place): Meter {
  const meter = new Meter(place.latencyMs);
  expected.set(place.name, { place, meter });
  return meter;
}

export function fail(error: unknown): never {
  console.error(error);
  process.exit(1);
}

/** Starts what `dikast join` starts, without its page and its socket. A node that returns has its key and its store. */
export async function join(place: Place, invite: string): Promise<void> {
  const { name, dataDirectory, listen } = place;
  const invited = config.parseInvite(invite);
  if (typeof invited === "string") fail(invited);
  mkdirSync(dataDirectory, { recursive: true });
  await workFor(expect(place), async () => {
    const flags = { name, dataDirectory, listen };
    const settings = await config.loadSettings({ flags, environment: process.env, workingDirectory: dataDirectory });
    const store = await waitFor(level.openStore(path.join(dataDirectory, "store")));
    const sandbox = runtime.openSandbox(settings);
    stores.set(name, store);
    await runtime.startNode({
      ...invited,
      role: "participant",
      settings,
      secretKey: new Uint8Array(hash("sha256", `${invite} ${name}`, "buffer")),
      store,
      logger: runtime.openLog(dataDirectory, settings.logLevel, {}).logger,
      sandbox: () => sandbox,
      onFatal: fail,
    });
  });
}

export async function kill(name: string): Promise<void> {
  const node = running.get(name)?.node;
  running.delete(name);
  await node?.crash();
  await stores.get(name)?.close();
}
