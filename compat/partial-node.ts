/** Up to 0.7.0, a program could serve the API from a node of its own that lacked many of a real node's members. */
import { ApiError } from "../src/api/client/index.ts";
import * as api from "../src/api/service/index.ts";
import * as socket from "../src/servers/socket/index.ts";

type Complete = api.ServiceNode;
type Parts =
  | "archived"
  | "battery"
  | "damage"
  | "escrow"
  | "forum"
  | "load"
  | "practice"
  | "sageSource"
  | "settings"
  | "successors"
  | "tracing";
type Others =
  | "connectivity"
  | "explain"
  | "forBrowsers"
  | "budget"
  | "isReadOnly"
  | "isWarmingUp"
  | "limits"
  | "named"
  | "reachability"
  | "setLimits"
  | "stateNow"
  | "subscribeUnfiltered"
  | "testRun"
  | "withTests";

export type ServiceNode = Omit<Complete, Parts | Others | "library"> &
  Partial<Pick<Complete, Others>> & { readonly [Name in Parts | "library"]?: Partial<Complete[Name]> };
export type ServiceOptions = Omit<api.ServiceOptions, "node"> & { readonly node: ServiceNode };
export type ApiServerOptions = Omit<socket.ApiServerOptions, "node"> & { readonly node: ServiceNode };

const nothing = (): undefined => undefined;
const unchanged = <T>(value: T): T => value;
const cannot = (what: string) => (): never => {
  throw new ApiError("DIKAST_FAILURE", `this node cannot ${what}`);
};
const noForum = cannot("post to a forum");

const DEFAULT_PARTS: Readonly<Record<string | symbol, object>> = {
  archived: { store: { read: async () => [], write: nothing }, appearance: async () => null },
  battery: {},
  damage: { view: () => null, dismiss: nothing },
  escrow: { copies: () => 0, inviteToken: nothing },
  forum: { status: noForum, change: noForum, entry: noForum },
  library: { verifyAll: nothing },
  load: { warnings: [], noteSlowPages: nothing },
  practice: {
    areTestsReleased: () => false,
    submissions: { has: () => false, view: nothing, views: () => [], subscribe: () => nothing },
  },
  sageSource: { remove: () => false, replaceRecoveryKey: () => false, statusOf: nothing },
  settings: { dataDirectory: "", editorPorts: [] },
  successors: { connect: () => false },
  tracing: { stepsAt: nothing },
};

/** Gives such a node what it lacks. A real node is returned as it is. */
export function completeNode(node: ServiceNode): Complete {
  if (Object.keys(DEFAULT_PARTS).every((name) => name in node)) return node as Complete;
  const testRun: Complete["testRun"] = async (request, { signal, onProgress }) =>
    await node.tryProgram(request, { signal, onNews: onProgress });
  const subscribeUnfiltered: Complete["subscribe"] = (listener) => node.subscribe(listener);
  return withDefaults(node, {
    ...DEFAULT_PARTS,
    isReadOnly: false,
    isWarmingUp: false,
    named: unchanged,
    explain: unchanged,
    connectivity: () => null,
    reachability: () => null,
    setLimits: cannot("change its limits"),
    withTests: cannot("run programs"),
    stateNow: () => node.state,
    subscribeUnfiltered,
    testRun,
    get limits(): never {
      return cannot("show its limits")();
    },
  }) as Complete;
}

/** It is a view and not a copy, because members such as `state` change. */
function withDefaults(given: object, defaults: object): object {
  return new Proxy(given, {
    get(target, name) {
      const value: unknown = Reflect.get(target, name);
      if (value === undefined) return Reflect.get(defaults, name);
      if (Object.isFrozen(target)) return value;
      // A class's methods may use private fields, which a proxy does not have.
      if (typeof value === "function") return Object.hasOwn(target, name) ? value : value.bind(target);
      const part = DEFAULT_PARTS[name];
      return part === undefined || value === null ? value : withDefaults(value, part);
    },
  });
}

export class NodeService extends api.NodeService {
  constructor(options: ServiceOptions) {
    super({ ...options, node: completeNode(options.node) });
  }
}

export class GuestDesk extends api.GuestService {
  constructor(options: ServiceOptions, hosting?: ConstructorParameters<typeof api.GuestService>[1]) {
    super({ ...options, node: completeNode(options.node) }, hosting);
  }
}

export async function serveApi(options: ApiServerOptions): Promise<socket.ApiServer> {
  return await socket.serveApi({ ...options, node: completeNode(options.node) });
}
