/** Operations for the node itself, its exports, and its copy of the owner's drafts and preferences. */
import * as v from "valibot";
import type { ExportedFeed, ExportedPackage } from "../../archive/index.ts";
import { API_VERSIONS } from "../../clics/versions/index.ts";
import type { Connectivity, PeerStatus } from "../../node/network/index.ts";
import type { Readiness } from "../../node/readiness/index.ts";
import type { Written } from "../handlers/downloads.ts";
import type { ExportUpdate } from "../handlers/export-progress.ts";
import type { MachineReply } from "../handlers/machine.ts";
import type { StoredEntry } from "../handlers/page-storage.ts";
import {
  DOWNLOAD_KINDS,
  type NetworkOverview,
  type NodeInfo,
  type ResourceLimits,
  type ResourceUse,
} from "../views/index.ts";
import { type Contracts, typed } from "./operation.ts";
import { absolutePath, flag, integer, text } from "./schemas.ts";

const version = v.picklist(API_VERSIONS);

export const NODE_OPERATIONS = {
  node: {
    reply: typed<NodeInfo>(),
    allow: ["owner", "guest", "helper:jury"],
    team: "local",
    invalidatedBy: ["contest-known", "disk-changed", "battery-changed", "damage-changed", "load-changed", "repair"],
  },
  /** The path to each peer, and what depends on this node. */
  connections: {
    reply: typed<{ type: "connections"; peers: readonly PeerStatus[]; network: Connectivity | null }>(),
    allow: ["owner", "socket"],
    when: "online",
    invalidatedBy: ["network-changed"],
  },
  resources: {
    reply: typed<{ type: "resources"; use: ResourceUse | null; limits: ResourceLimits }>(),
    allow: ["owner"],
  },
  /** Changes the given limits until the node stops. */
  "limit-resources": {
    request: v.object({
      slots: v.optional(integer(0)),
      cacheMib: v.optional(integer(1)),
      relayLimit: v.nullish(v.pipe(v.number(), v.minValue(0))),
    }),
    allow: ["owner"],
    when: "online",
  },
  /** It changes with every block, so the page that shows it polls. */
  network: {
    reply: typed<{ type: "network"; network: NetworkOverview | null }>(),
    allow: ["owner", "guest"],
    when: "window-open",
  },
  /** Checks whether this node is ready to take part. */
  readiness: { reply: typed<{ type: "readiness"; readiness: Readiness }>(), allow: ["socket"], when: "online" },
  /** Verifies the problems on the disk and repairs them. The reply to `node` has the findings. */
  "verify-problems": { allow: ["socket"], when: "online" },
  /** Continues without the lost data that no reachable machine has, and clears the report of damage. */
  "accept-loss": { allow: ["owner"], when: "online" },
  /** Says that no other copy of the data directory has run, so that final steps no longer ask about it. */
  "confirm-original": { allow: ["owner"], when: "online" },
  /** Leaves the contest. This is possible only before the start. */
  withdraw: { reply: typed<MachineReply<"withdrawn">>(), allow: ["socket"], when: "online" },
  /** Writes a file under `downloads/` in the data directory. The page fetches it with `GET /downloads/FILE`. */
  download: {
    /** With `full`, an organizer's standings include the results that the freeze hides. */
    request: v.object({ what: v.picklist(DOWNLOAD_KINDS), full: flag, withProgress: flag }),
    progress: typed<ExportUpdate>(),
    reply: typed<{ type: "download"; file: string } & Written>(),
    allow: ["owner"],
    when: "complete",
  },
  /** Writes the contest's archive or, if `archive` is null, a zip of the submissions. */
  export: {
    request: v.object({
      file: absolutePath,
      archive: v.nullable(v.object({ sources: flag, bundles: flag, packs: v.optional(flag) })),
      withProgress: flag,
    }),
    progress: typed<ExportUpdate>(),
    reply: typed<{ type: "exported"; file: string } & Omit<Written, "isFrozen">>(),
    allow: ["socket"],
    when: "complete",
  },
  /** Writes the Contest API's event feed. */
  "export-feed": {
    request: v.object({
      file: absolutePath,
      version,
      division: v.optional(v.pipe(v.string(), v.maxLength(200))),
      withProgress: flag,
    }),
    progress: typed<ExportUpdate>(),
    reply: typed<{ type: "exported-feed"; file: string } & ExportedFeed>(),
    allow: ["socket"],
    when: "complete",
  },
  /** Writes a CLICS contest package into a new folder. */
  "export-contest-package": {
    request: v.object({ directory: absolutePath, version, withProgress: flag }),
    progress: typed<ExportUpdate>(),
    reply: typed<{ type: "exported-contest-package"; directory: string } & ExportedPackage>(),
    allow: ["socket"],
    when: "complete",
  },
  "page-storage": { reply: typed<{ type: "page-storage"; entries: readonly StoredEntry[] }>(), allow: ["owner"] },
  /** The size of a request bounds the text. */
  "store-for-page": { request: v.object({ key: text(300), text: v.string(), at: integer(0) }), allow: ["owner"] },
} satisfies Contracts;
