/** The keys for misbehaving nodes, each as a share of all nodes. */
import type { LiarRole } from "../../index.ts";
import type { Key } from "./key.ts";

/** The evaluators' roles, followed by those of liars that wrap an unmodified machine. */
export const EVALUATOR_ROLES: Readonly<Record<string, string>> = {
  colluding: "claim the same wrong verdict as every other colluder",
  wrong: "claim a wrong verdict of their own",
  lazy: "run nothing and claim AC",
  silent: "never answer",
  abstaining: "always abstain",
  plotting: "collude on every other submission",
  reforming: "err on the first submissions only",
  guessing: "run nothing, and claim AC with the digest of an honest run",
  copying: "run nothing, and repeat what another evaluator found: what results without commitments allow",
  cheating: "submit incorrect programs when their friends would judge them, and accept only those falsely",
  conspiring: "cheat carefully: steer their programs, lie only among themselves, and obstruct every check",
  sabotaging: "act like conspiring nodes, but reject their rivals' correct programs",
};

const LIAR_ABOUT: Readonly<Record<Exclude<LiarRole, "copying">, string>> = {
  withholding: "as cluster leaders keep verdicts to themselves",
  censoring: "ignore the submissions of half of the others",
  forging: "announce themselves as leaders with made-up votes",
  flooding: "answer everything with junk",
  replaying: "send old messages of others again",
  garbling: "send altered copies of their own messages",
  mute: "send only heartbeats",
  "double-voting": "vote for everybody who asks",
  forking: "as central leaders propose two blocks for one index",
  stalling: "as central leaders send heartbeats but log nothing",
  packing: "as central leaders fill the council with each other and call everybody else dead",
  slandering: "as central leaders report living members as absent and ignore their objections",
  grinding: "send each submission under many nonces, looking for a friendly cluster",
  impersonating: "as central leaders log submissions that their submitters never signed",
  defying: "as central leaders ignore the organizer's commands",
  stranding: "as central leaders get part of the council to acknowledge a losing branch, and stop voting",
  splitting: "as central leaders get two blocks committed for one place",
  hiding: "vote with an old end of their log",
  biasing: "as central leaders leave the sages' reveals out of the log",
  steering: "as central leaders keep tasks from their clusters and assign them again",
  shelving: "as central leaders log receipts but no verdicts",
  squatting: "as cluster leaders ignore their tasks and keep having themselves elected again",
  clinging: "as central leaders ignore submissions and keep having themselves elected again",
  stirring: "provoke endless elections",
  favouring: "as central leaders give tasks to the cluster they like",
};

export const ROLE_KEYS: readonly Key[] = [
  ...Object.entries(EVALUATOR_ROLES),
  // The evaluator that copies open results is more telling than the one that copies commitments.
  ...Object.entries(LIAR_ABOUT),
  ["cartel", "begin with the central leader and the council, and attack the times as cartelAttack says"] as const,
].map(([name, about]) => ({ section: "roles", name, kind: "share", standard: "0 %", min: 0, max: 1, about }));
