/** A node whose answers a test supplies, for the API's clients and transports. Handlers get a `memoryNode`. */
import { LwwMap } from "../../src/node/desk/index.ts";
import { completeNode } from "./complete-node.ts";
import { FakeSandbox } from "../../sandbox/index.ts";
import type { ServiceNode } from "../../src/api/service/index.ts";
import { type ContestId, hashOf, nobleSigner } from "../../protocol/model/index.ts";
import { secretKeyFor } from "./keys.ts";
import { MemoryStore } from "./memory-store.ts";

export function serviceNode(given: Partial<ServiceNode> = {}): ServiceNode {
  return completeNode({
    id: nobleSigner(secretKeyFor("api")).id,
    contest: hashOf(new Uint8Array()) as ContestId,
    organized: undefined,
    library: { openCount: 1 },
    profile: new FakeSandbox().profile,
    state: { config: { displayName: "" }, joining: {}, live: null } as ServiceNode["state"],
    diskWarning: () => null,
    manifest: () => null,
    command: () => () => undefined,
    status: () => ({ role: "participant" }) as ReturnType<ServiceNode["status"]>,
    subscribe: () => () => undefined,
    addresses: () => [],
    peers: () => [],
    sages: () => [],
    problems: () => [],
    statement: async () => {
      throw new Error("no statement");
    },
    testRun: async () => {
      throw new Error("no sandbox");
    },
    readiness: async () => ({ ready: true, healthy: true, checks: [] }),
    transferAuthority: async () => ({ type: "failed", code: "no-authority", reason: "no sage" }),
    counters: () => ({}) as ReturnType<ServiceNode["counters"]>,
    problemNamed: () => undefined,
    organizing: {
      isOrganizer: false,
      desk: new LwwMap(new MemoryStore(), () => undefined),
      roster: { recordOf: () => null, isShutOut: () => false },
      classLink: {},
      ghosts: { known: async () => null },
      access: { visitorOf: () => undefined, isOutdated: () => false },
      nameOf(id) {
        return this.desk.get(`name/${id}`)?.value;
      },
      watch: () => () => undefined,
    } as ServiceNode["organizing"],
    ...given,
  });
}

const READS = new Set(["status", "life", "board", "peers", "clarifications", "submissions", "submission", "disputes"]);

/** These operations are computed from a real node's state. For a node without one, its `command` answers them. */
export function answerReads(service, node): void {
  const call = service.call.bind(service);
  service.call = async (name, request, ...rest) =>
    READS.has(name)
      ? await new Promise((resolve) => node.command({ ...request, type: name }, resolve))
      : await call(name, request, ...rest);
}
