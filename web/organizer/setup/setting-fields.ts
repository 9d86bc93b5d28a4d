/** Which settings of contest.yaml the page shows, and as what. Their meaning is in the texts. */
/** What a setting is given. */
export type Value = string | readonly string[] | null;

export type Field =
  | { readonly type: "text"; readonly standard?: string }
  | { readonly type: "number"; readonly standard?: string }
  | { readonly type: "truth"; readonly standard: boolean }
  | { readonly type: "choice"; readonly from: readonly string[] }
  | { readonly type: "duration" }
  | { readonly type: "moment" }
  /** A moment, or by hand. */
  | { readonly type: "start" }
  | { readonly type: "lines" }
  | { readonly type: "languages" };

export type Fields = readonly (readonly [key: string, field: Field])[];

/** Seen at once. */
export const FIRST: Fields = [
  ["name", { type: "text" }],
  ["start_time", { type: "start" }],
  ["duration", { type: "duration" }],
  ["scoreboard_freeze_duration", { type: "duration" }],
];

export const PEOPLE: Fields = [
  ["registration", { type: "choice", from: ["token", "open", "allow-list"] }],
  ["allow_list", { type: "lines" }],
  ["late_registration", { type: "truth", standard: true }],
  ["registration_opens", { type: "moment" }],
  ["registration_closes", { type: "moment" }],
];

export const SCORING: Fields = [
  ["languages", { type: "languages" }],
  ["scoreboard_type", { type: "choice", from: ["pass-fail", "score"] }],
  ["score_mode", { type: "choice", from: ["max", "max_subtask"] }],
  ["penalty_time", { type: "number", standard: "20" }],
  ["compile_penalty", { type: "truth", standard: false }],
  ["max_submissions", { type: "number" }],
  ["min_submission_interval", { type: "text" }],
];

export const NETWORK: Fields = [
  ["evaluators", { type: "choice", from: ["all", "jurors-first", "jurors"] }],
  ["session_length", { type: "text", standard: "10m" }],
  ["cluster_size", { type: "number", standard: "5" }],
  ["redundancy", { type: "number" }],
  ["checks_percent", { type: "number", standard: "3" }],
  ["council_size", { type: "number", standard: "5" }],
  ["keep_regions", { type: "truth", standard: false }],
  ["id", { type: "text" }],
  ["formal_name", { type: "text" }],
];

/** The first three run in the embedded sandbox on every machine, like the two after them. */
export const EMBEDDED = ["c", "cpp", "python3", "javascript", "typescript"] as const;
export const DOCKER = ["java", "kotlin", "go", "rust"] as const;
