/** The desk's sections for where contestants work: their browsers, their seats and their balloons. */
import * as v from "valibot";
import type { NodeId } from "../../../../protocol/model/index.ts";
import type { Visit } from "../../../classroom/rules/outages/index.ts";
import { type Declaration, json, listOf, nodeId, text, words } from "./declaration.ts";

const pageState = {
  device: v.string(),
  at: v.number(),
  hasLeft: v.exactOptional(v.boolean()),
  contact: v.exactOptional(v.object({ heardAt: v.number(), hadEdits: v.exactOptional(v.boolean()) })),
};

/** Releases up to 0.10.0 wrote the page's state into the visit. */
const visit = v.object({
  ...pageState,
  host: nodeId,
  formerHosts: v.exactOptional(listOf(nodeId)),
  movedAt: v.exactOptional(listOf(v.number())),
  carried: v.exactOptional(listOf(v.object({ from: v.number(), until: v.number() }))),
  doneAt: v.exactOptional(v.number()),
  missedTime: v.exactOptional(v.literal(true)),
});

const attempt = { device: v.string(), address: v.string(), at: v.number() };
const refusal = v.object({ ...attempt, reason: v.picklist(["address", "device", "proxy"]) });

export interface DevicePlace {
  /** Null while the next device may take it. */
  readonly holder: { readonly device: string; readonly address: string; readonly at: number } | null;
  /** The organizers have moved the team here, so the holder's address is allowed too. */
  readonly isMoved?: true;
  /** The device that the team was released from. Its open page must not take the place again. */
  readonly released?: string | undefined;
  /** The key of the login after its last reset. Another reset frees the place. */
  readonly login?: NodeId | undefined;
}

const device = v.object({
  holder: v.nullable(v.object(attempt)),
  isMoved: v.exactOptional(v.literal(true)),
  released: v.optional(v.string()),
  login: v.optional(nodeId),
});

export const HALL = {
  /** A team's browsers, oldest first. */
  visits: {
    key: "visits/",
    shape: json<readonly Visit[]>(listOf(visit)),
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: false,
    isErasedWithPerson: true,
    affectsGrades: true,
  },
  /** Whether each browser's page is closed, and its last report. These change too often for the escrow. */
  pages: {
    key: "pages/",
    shape: json(listOf(v.object(pageState))),
    merge: "latest",
    isEscrowed: false,
    survivesReplacement: false,
    isErasedWithPerson: true,
    affectsGrades: true,
  },
  /** The device that a team is tied to. */
  device: {
    key: "device/",
    shape: json<DevicePlace>(device),
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: false,
    isErasedWithPerson: true,
    affectsGrades: false,
  },
  /** A team's refused attempts to sign in, newest first. */
  refused: {
    key: "refused/",
    shape: json(listOf(refusal)),
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: false,
    isErasedWithPerson: true,
    affectsGrades: false,
  },
  /** Corrects the manifest's `login_addresses`. */
  "login-addresses": {
    key: "login-addresses",
    shape: json(v.string()),
    merge: "ask",
    isEscrowed: true,
    survivesReplacement: true,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** A team's location in the hall. */
  place: {
    key: "place/",
    shape: words,
    merge: "ask",
    isEscrowed: true,
    survivesReplacement: true,
    isErasedWithPerson: true,
    affectsGrades: false,
  },
  /** For `balloons` and `printing`. Unlike the organizer's own `off`, the last value follows edits of contest.yaml. */
  venue: {
    key: "venue/",
    shape: text(v.picklist(["on", "off", "off in contest.yaml"])),
    merge: "ask",
    isEscrowed: true,
    survivesReplacement: true,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** By team and problem. */
  balloon: {
    key: "balloon/",
    shape: text(v.literal("brought")),
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: false,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** By problem. It is empty if the organizer has chosen to have none. */
  "balloon-colour": {
    key: "colour/",
    shape: text(v.string()),
    merge: "ask",
    isEscrowed: true,
    survivesReplacement: "with-problem",
    isErasedWithPerson: false,
    affectsGrades: false,
  },
} as const satisfies Record<string, Declaration>;
