/** Operations about the node itself, and exports. The export code loads on first use. */
import * as v from "valibot";
import { API_VERSIONS } from "../../clics/versions/index.ts";
import { askMachine } from "../handlers/machine.ts";
import { archivedBy, nodeInfo } from "../handlers/node-info.ts";
import { DOWNLOAD_KINDS, type NodeInfo } from "../views/index.ts";
import { operation } from "./operation.ts";
import { absolutePath } from "./absolute-path.ts";
import { flag, nothing } from "./schemas.ts";

const version = v.picklist(API_VERSIONS);

export const NODE_OPERATIONS = {
  node: operation({
    request: nothing,
    allow: ["owner", "guest"],
    when: "always",
    team: "local",
    invalidatedBy: ["contest-known", "disk-changed"],
    run: (context): NodeInfo => {
      const info = nodeInfo(context);
      if (context.guest === null) return info;
      // Fields are copied by name, so that a new one does not leak to guests.
      const { type, contest, points, judge, problemsOpen } = info;
      const shared = { type, contest, version: info.version, points, judge, problemsOpen };
      const hidden = { pid: 0, dataDirectory: "", addresses: [], invite: null, diskWarning: null, counters: null };
      return { ...shared, ...hidden, node: context.guest, role: "participant" };
    },
  }),
  /** The path to each peer, and what depends on this node. */
  connections: operation({
    request: nothing,
    allow: ["owner", "socket"],
    when: "online",
    invalidatedBy: ["network-changed"],
    run: ({ node }) => ({ type: "connections", peers: node.peers(), network: node.connectivity?.() ?? null }),
  }),
  /** Checks whether this node is ready to take part. */
  readiness: operation({
    request: nothing,
    allow: ["socket"],
    when: "online",
    run: async ({ node }) => ({ type: "readiness", readiness: await node.readiness() }),
  }),
  /** Leaves the contest. This is possible only before the start. */
  withdraw: operation({
    request: nothing,
    allow: ["socket"],
    when: "online",
    run: async (context) => await askMachine<"withdrawn">(context, { type: "withdraw" }),
  }),
  /** Writes a file under `downloads/` in the data directory. The page fetches it with `GET /downloads/FILE`. */
  download: operation({
    /** With `full`, an organizer's standings include the results that the freeze hides. */
    request: v.object({ what: v.picklist(DOWNLOAD_KINDS), full: flag }),
    allow: ["owner"],
    when: "always",
    run: async (context, { what, full }) => {
      const { writeDownload } = await import("../handlers/downloads.ts");
      return await writeDownload(context, what, full);
    },
  }),
  /** Writes the contest's archive or, if `archive` is null, a zip of the submissions. */
  export: operation({
    request: v.object({
      file: absolutePath,
      archive: v.nullable(v.object({ sources: flag, bundles: flag, packs: v.optional(flag) })),
    }),
    allow: ["socket"],
    when: "always",
    run: async ({ node }, { file, archive }) => {
      const { writeArchive } = await import("../handlers/downloads.ts");
      return { type: "exported", file, ...(await writeArchive(node, file, archive)) };
    },
  }),
  /** Writes the Contest API's event feed. */
  "export-feed": operation({
    request: v.object({ file: absolutePath, version }),
    allow: ["socket"],
    when: "always",
    run: async ({ node }, request) => {
      const { exportFeed } = await import("../../archive/index.ts");
      const written = await exportFeed(archivedBy(node), request.file, request.version);
      return { type: "exported-feed", file: request.file, ...written };
    },
  }),
  /** Writes a CLICS contest package into a new folder. */
  "export-contest-package": operation({
    request: v.object({ directory: absolutePath, version }),
    allow: ["socket"],
    when: "always",
    run: async ({ node, version: programVersion }, request) => {
      const { exportContestPackage } = await import("../../archive/index.ts");
      const options = { version: request.version, programVersion, costPerVirtualMs: node.profile.costPerVirtualMs };
      const written = await exportContestPackage(archivedBy(node), request.directory, options);
      return { type: "exported-contest-package", directory: request.directory, ...written };
    },
  }),
};
