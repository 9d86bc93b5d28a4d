/** What the round tells the guests' processes, and what they report. */

export interface Program {
  readonly problem: string;
  readonly language: "cpp" | "python3";
  readonly source: string;
}

export type GuestKind = "scripted" | "chromium" | "firefox";

export interface Joiner {
  readonly kind: GuestKind;
  readonly name: string;
  readonly lacksWebRtc?: boolean;
  /** The paths that Chromium opens in further tabs. */
  readonly tabs?: readonly string[];
}

export type Order =
  | { readonly type: "join"; readonly address: string; readonly guests: readonly Joiner[] }
  | { readonly type: "submit"; readonly programs: readonly Program[]; readonly names?: readonly string[] }
  | { readonly type: "open" | "report" | "close" };

/** A guest's latest submission, and when the guest saw what became of it. A real page does not say its id. */
export interface Sent {
  name: string;
  sentAt: number;
  submission?: string;
  receiptAt?: number;
  /** Only for AC. */
  verdictAt?: number;
  /** For any verdict. */
  judgedAt?: number;
  /** The notices that have appeared in a real browser since its last report. */
  said?: readonly string[];
  path?: string;
  channels?: number;
}

export interface Player {
  /** Opens the first problem. */
  open(): Promise<void>;
  submit(program: Program, all: readonly Program[]): Promise<void>;
  report(): Promise<Sent>;
  close(): Promise<void>;
}
