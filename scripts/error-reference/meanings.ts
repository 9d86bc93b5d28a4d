/** The codes that a script can act on, without their prefix `DIKAST_`. For all others, the message says enough. */
export const MEANINGS: Readonly<Record<string, string>> = {
  API_BUSY: "The node has too many requests. Try again shortly.",
  CUT_OFF: "This machine may not have heard everything, so a step that cannot be undone needs --force.",
  DAMAGED: "Stored data is damaged. The message names the file, and says how to continue.",
  DISK_FULL: "The disk is full. Existing data is intact.",
  FAILURE: "An unexpected error, usually a bug. Please report it with the node's log.",
  GUEST_PACE: "A guest or its network sends too many requests. Wait for `Retry-After` seconds.",
  HOST_BUSY: "The host has no room for another submission yet. The browser keeps it and tries again.",
  INVARIANT: "An internal check failed and the node stopped. Please report it.",
  JUDGE_FAULT: "The judge or the problem's checker failed.",
  LOCKED: "Another node is running with this data directory.",
  NOT_CONFIRMED: "The command was not confirmed. In a script, add `--yes`.",
  NOT_RUNNING: "The contest's node is not running. The message says how to start it.",
  OPEN_ITEMS: "An open item could still change a rank or a grade. Answer it with `dikast decide`, or add `--force`.",
  OTHER_BOARD: "The scoreboard changed while it was being finalized. Try again.",
  OVERTAKEN: "The contest changed while the command was queued, so it did not take effect.",
  PROBLEM_WAITS:
    "A problem would give wrong verdicts. The message names the fix, and how to record that it is intended.",
  READ_ONLY:
    "The contest is open only for reading, because it was restored from a backup, or created by dikast 0.6.0 or earlier.",
  REPAIRING: "The node may have lost data, and takes no admin commands until it has caught up.",
  STARTING: "The node is still starting.",
  UNCONFIRMED: "Some verdicts could not be confirmed and may be false. Override them, or add --skip-confirmations.",
  UNDECIDED: "An import cannot tell who is in some rows. Answer with `--match` or `--accept-suggestions`.",
  UNJUDGED: "Submissions, rejudgings or disputes are still open.",
  WHICH_CONTEST: "Several contests could be meant. Choose one with `--contest`.",
  WRONGLY_SEALED: "The freeze changed while the override was on its way. Try again.",
};
