/** Handlers for the node itself, its exports, and its copy of the owner's drafts and preferences. */
import { isKeptFor } from "../../../protocol/model/page-storage.ts";
import { malformed } from "../client/errors.ts";
import { exportReporter } from "../handlers/export-progress.ts";
import { askMachine } from "../handlers/machine.ts";
import { nodeInfo } from "../handlers/node-info.ts";
import { storedEntries, storeEntry } from "../handlers/page-storage.ts";
import type { NODE_OPERATIONS } from "../operations/node.ts";
import type { Handlers } from "../operations/router.ts";
import type { Context } from "./context.ts";

export const NODE_HANDLERS: Handlers<typeof NODE_OPERATIONS, Context> = {
  node: (context) => {
    const info = nodeInfo(context);
    if (context.guest === null) return info;
    // Fields are copied by name, so that a new one does not leak to guests.
    const { type, contest, points, judge, problemsOpen } = info;
    const shared = { type, contest, version: info.version, points, judge, problemsOpen };
    const hidden = { pid: 0, dataDirectory: "", addresses: [], invite: null, diskWarning: null, counters: null };
    return { ...shared, ...hidden, node: context.guest, role: "participant" };
  },
  connections: ({ node }) => ({ type: "connections", peers: node.peers(), network: node.connectivity() }),
  resources: async ({ node, meter }) => {
    return { type: "resources", use: (await meter?.measure()) ?? null, limits: node.limits };
  },
  "limit-resources": async ({ node }, limits) => {
    await node.setLimits(limits);
  },
  network: async ({ node, state }) => {
    const { networkOverview } = await import("../handlers/network.ts");
    return { type: "network", network: await networkOverview(node, state) };
  },
  readiness: async ({ node }) => ({ type: "readiness", readiness: await node.readiness() }),
  "verify-problems": async ({ node }) => await node.library.verifyAll(),
  "accept-loss": async (context) => {
    await askMachine<"status">(context, { type: "accept-loss" });
    context.node.damage.dismiss();
  },
  "confirm-original": async (context) => {
    await askMachine<"status">(context, { type: "confirm-original" });
  },
  withdraw: async (context) => await askMachine<"withdrawn">(context, { type: "withdraw" }),
  download: async (context, { what, full, withProgress }) => {
    const { writeDownload } = await import("../handlers/downloads.ts");
    return await writeDownload(context, what, full, exportReporter(context, withProgress));
  },
  export: async (context, { file, archive, withProgress }) => {
    const { writeArchive } = await import("../handlers/downloads.ts");
    const onProgress = exportReporter(context, withProgress);
    return { type: "exported", file, ...(await writeArchive(context.node, file, archive, onProgress)) };
  },
  "export-feed": async (context, request) => {
    const source = { ...context.node.archived, onProgress: exportReporter(context, request.withProgress) };
    const { exportFeed } = await import("../../archive/index.ts");
    const written = await exportFeed(source, request.file, request.version, request.division);
    return { type: "exported-feed", file: request.file, ...written };
  },
  "export-contest-package": async ({ node, emit, version: programVersion }, request) => {
    const source = { ...node.archived, onProgress: exportReporter({ node, emit }, request.withProgress) };
    const { exportContestPackage } = await import("../../archive/index.ts");
    const options = { version: request.version, programVersion, costPerVirtualMs: node.profile.costPerVirtualMs };
    const written = await exportContestPackage(source, request.directory, options);
    return { type: "exported-contest-package", directory: request.directory, ...written };
  },
  "page-storage": async ({ dataDirectory }) => ({ type: "page-storage", entries: await storedEntries(dataDirectory) }),
  "store-for-page": async ({ node, dataDirectory }, entry) => {
    if (!isKeptFor(node.contest, entry.key)) throw malformed("this key is not kept for this contest");
    await storeEntry(dataDirectory, entry);
  },
};
