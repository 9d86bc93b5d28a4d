import type { PeerView } from "../../../sessions/index.ts";
import type { Hash, NodeId } from "../../../protocol/model/index.ts";

/** A participant and the state of their machine. */
export interface MachineView
  extends Pick<PeerView, "connected" | "cluster" | "isClusterLeader" | "isCentralLeader" | "standing"> {
  readonly node: NodeId;
  readonly displayName: string;
  /** The seat in the hall. Empty if the organizers have not entered one. */
  readonly place: string;
  readonly role: "participant" | "juror" | "guest";
  readonly registeredAt: number | null;
  /** Why it was banned or withdrew before the start. Null if it takes part. */
  readonly removed: string | null;
  /** Why it was disqualified. Null if it was not. */
  readonly disqualified: string | null;
  /** True if its sandbox matches the contest's judge profile. Null before the start. */
  readonly judges: boolean | null;
  /** How far its clock is ahead of this node's. This and the following fields are null until it reports them. */
  readonly clockOffMs: number | null;
  /** The fraction of the problems that it has downloaded, from 0 to 1. */
  readonly problems: number | null;
  readonly disk: "roomy" | "low" | "nearly-full" | null;
  readonly isShortOfMemory: boolean | null;
  /** Whether other nodes reach it directly, through a sage's relay, or not at all. */
  readonly reach: "direct" | "relayed" | "none" | null;
  /** The judging that it has done for others, and that its submissions took. Absent while there is neither. */
  readonly work?: { readonly givenMs: number; readonly usedMs: number };
}

/** A machine that may issue admin commands. */
export interface OrganizerView {
  readonly node: NodeId;
  readonly name: string;
  readonly isSelf: boolean;
  readonly connected: boolean;
}

export interface BalloonView extends TeamIdentifiers {
  readonly team: NodeId;
  readonly displayName: string;
  readonly place: string;
  readonly problem: string;
  readonly label: string;
  /** `#rrggbb` or a colour name. Null if none was chosen. */
  readonly colour: string | null;
  readonly at: number;
  readonly isFirst: boolean;
  /** True if the freeze hides this solution from the public. */
  readonly isHidden: boolean;
  /** Null until it is delivered. */
  readonly brought: { readonly by: string; readonly at: number } | null;
}

export interface PrintView extends TeamIdentifiers {
  readonly id: Hash;
  readonly team: NodeId;
  readonly displayName: string;
  readonly place: string;
  readonly at: number;
  readonly title: string;
  readonly isPrinted: boolean;
}

/** What a helper's link may be used for. */
export const HELPER_SCOPES = ["balloons", "printing", "jury"] as const;
export type HelperScope = (typeof HELPER_SCOPES)[number];

/** The files that the operation `download` can write. They match those of `dikast export`. */
export const DOWNLOAD_KINDS = ["html", "csv", "json", "tsv", "submissions", "archive", "feed"] as const;
export type DownloadKind = (typeof DOWNLOAD_KINDS)[number];

/** When contestants may see the first test that they fail. */
export const FAILED_TESTS = ["never", "after-end", "at-once"] as const;

/** From the roster, if it has them. */
export interface TeamIdentifiers {
  readonly teamLabel?: string;
  readonly externalId?: string;
}
