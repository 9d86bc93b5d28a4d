/** The jury's overrides, extra time, and the start of an individual window (docs/guides/classroom.md#homework). */
import {
  boolean,
  bytes,
  hash,
  integer,
  literal,
  nodeId,
  nullable,
  oneOf,
  optional,
  type ShapeOf,
  struct,
  text,
  union,
} from "../codec.ts";
import { countersignature } from "./countersignature.ts";
import { privateReason } from "./letter.ts";
import { DURATION_MS_MAX, INSTANT_MAX, SHORT_NAME } from "./manifest.ts";

export const REASON_CHARACTERS_MAX = 300;
export const ADJUSTED_MINUTES_MAX = 1_000_000;
export const START_KIND = "start";
export const START_BYTES_MAX = 256;

/** A judge error would leave the submission pending for good. */
export const OVERRIDE_VERDICTS = ["AC", "WA", "TLE", "MLE", "OLE", "RE", "CE"] as const;

/** A null verdict removes the override. Points are the scoreboard's, and are null exactly under ICPC rules. */
export const ruling = struct({
  type: literal("open"),
  verdict: nullable(oneOf(OVERRIDE_VERDICTS)),
  pointsMicros: nullable(integer(0, 1_000_000_000_000)),
  reason: text(REASON_CHARACTERS_MAX, /\S/),
});
export type Ruling = ShapeOf<typeof ruling>;

/** Room for the longest reason in UTF-8. All encrypted rulings are padded to it, and carry a 16-byte tag. */
export const RULING_BYTES = 1024;

export const juryActions = [
  /** Replaces a submission's result. The ruling is encrypted for as long as the submission's verdict is. */
  struct({
    type: literal("override"),
    submission: hash,
    ruling: union(ruling, struct({ type: literal("sealed"), box: bytes(RULING_BYTES + 16, RULING_BYTES + 16) })),
  }),
  /** Sets a team's total extra time. */
  struct({
    type: literal("extra-time"),
    node: nodeId,
    extraMs: integer(0, DURATION_MS_MAX),
    reason: text(REASON_CHARACTERS_MAX),
    privateReason,
  }),
  /** Lets a team that has started press Start once more, for a whole new window. */
  struct({
    type: literal("restart-window"),
    node: nodeId,
    reason: text(REASON_CHARACTERS_MAX),
    privateReason,
    /** Since protocol 7, if the command confirms an earlier one: a start after this time opens the new window. */
    from: optional(integer(0, INSTANT_MAX)),
  }),
  /** Since protocol 6: a problem no longer counts. With `out` false, it counts again. */
  struct({
    type: literal("withdraw"),
    problem: text(60, SHORT_NAME),
    out: boolean,
    reason: text(REASON_CHARACTERS_MAX),
  }),
  /** Since protocol 7: sets what is added to a team's totals. Two zeros remove the adjustment. */
  struct({
    type: literal("adjust"),
    node: nodeId,
    pointsMicros: integer(-1_000_000_000_000, 1_000_000_000_000),
    penaltyMinutes: integer(-ADJUSTED_MINUTES_MAX, ADJUSTED_MINUTES_MAX),
    reason: text(REASON_CHARACTERS_MAX, /\S/),
  }),
] as const;

/**
 * Signed by a contestant. The window opens at the time of the block that logs it. `at` only ties the message to a
 * restart, so that no one can open a team's new window with its old message. Since protocol 8, `startsAt` is the
 * contest's start as the team knew it.
 */
export const start = struct({
  at: integer(0, INSTANT_MAX),
  startsAt: optional(integer(0, INSTANT_MAX)),
  login: countersignature,
});

export const statementRequest = struct({ at: integer(0, INSTANT_MAX) });
