/** What the organizer's machines sign about submissions, from protocol 7 on (docs/internals/results.md). */
import {
  hash,
  integer,
  list,
  literal,
  nodeId,
  nullable,
  oneOf,
  optional,
  type ShapeOf,
  struct,
  text,
} from "../codec.ts";
import { SCORED_GROUPS_MAX, TEST_VALUES_MAX, VALUE_MICROS_MAX, VERDICTS } from "../verdict.ts";
import { SCORE_MICROS_MAX } from "./evaluation.ts";
import { INSTANT_MAX } from "./manifest.ts";
import { DISPLAY_NAME, DISPLAY_NAME_CHARACTERS_MAX } from "./registration.ts";

export const STAMP_KIND = "stamp";
export const FINDINGS_KIND = "findings";
/** A block has room for several such messages. */
export const FACT_BYTES_MAX = 256 * 1024;
export const STAMP_ITEMS_MAX = 2048;
export const FINDINGS_ROWS_MAX = 2048;

const instant = integer(0, INSTANT_MAX);
const period = struct({ from: instant, until: instant });

/**
 * The signer was out of touch with the council from `from` until `until`. A long outage takes several stamps, which
 * all have the same `from`. `off` is the part of it in which the machine was switched off or asleep.
 */
export const outage = struct({ from: instant, until: instant, off: optional(period) });
export type Outage = ShapeOf<typeof outage>;

export const stampItem = struct({
  /** A submission, or the start of a team's window. */
  fact: hash,
  /** When the signer had it. */
  at: instant,
  /** The earlier time of a council's stamp. It is copied here because the log that has it may lose a fork. */
  councilAt: optional(instant),
  /** The signer took the contest to be open for that team and login. */
  open: optional(literal(true)),
  /** Since protocol 8: for `councilAt` or for `open`, the signer has only a council's word. */
  vouched: optional(literal(true)),
});
export type StampItem = ShapeOf<typeof stampItem>;

/** It only has to tell the councils of two branches apart, so the beginning of a council's hash is enough. */
export const COUNCIL_TAG_LENGTH = 8;
const answerer = struct({ council: text(COUNCIL_TAG_LENGTH), index: integer(-1, Number.MAX_SAFE_INTEGER) });
export type Answerer = ShapeOf<typeof answerer>;

/** `previous` is the signer's last stamp, so that a removal can accept all of them by naming one. */
export const stamp = struct({
  previous: nullable(hash),
  at: instant,
  outage: optional(outage),
  /** The council answered the signer's poll at this time, and the signer has stamped all that it had by then. */
  inTouchAt: optional(instant),
  /** Since protocol 8: which council that was, and the signer's last block. The stamp may end up in another branch. */
  answer: optional(answerer),
  items: list(stampItem, STAMP_ITEMS_MAX),
});

/** The part of a verdict that can decide a rank. */
export const figures = struct({
  verdict: oneOf(VERDICTS),
  scoreMicros: integer(0, VALUE_MICROS_MAX),
  groupScoresMicros: list(integer(0, SCORE_MICROS_MAX), SCORED_GROUPS_MAX),
  costMax: integer(0, Number.MAX_SAFE_INTEGER),
  memoryBytesMax: integer(0, Number.MAX_SAFE_INTEGER),
  testValues: optional(list(nullable(integer(0, VALUE_MICROS_MAX)), TEST_VALUES_MAX, 1)),
});
export type Figures = ShapeOf<typeof figures>;

/** A submission that counts. It has no figures while its verdict is encrypted. */
export const finding = struct({ submission: hash, at: instant, figures: optional(figures) });
export type Finding = ShapeOf<typeof finding>;

/**
 * One part of the set that a finalization names. It repeats the times and the verdicts, which otherwise only the log
 * would have, so the final results are the same on every branch.
 */
export const findings = struct({
  decisions: list(hash, FINDINGS_ROWS_MAX),
  teams: list(struct({ id: nodeId, displayName: text(DISPLAY_NAME_CHARACTERS_MAX, DISPLAY_NAME) }), FINDINGS_ROWS_MAX),
  starts: list(struct({ team: nodeId, at: instant }), FINDINGS_ROWS_MAX),
  submissions: list(finding, FINDINGS_ROWS_MAX),
});
export type Findings = ShapeOf<typeof findings>;
