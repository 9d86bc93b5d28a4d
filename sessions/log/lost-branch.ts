/** The losing branch of a fork, and the sources that this node stored for it. */
import type { Ledger } from "../../protocol/ledger/state.ts";
import {
  type Block,
  decodeBody,
  decodeMessage,
  type Hash,
  STORED,
  type StoredRecord,
  SUBMISSION_BYTES_MAX,
} from "../../protocol/model/index.ts";
import { collect } from "../administration/collecting.ts";
import type { Live, Machine } from "../state.ts";
import { hold } from "../submissions/attesting.ts";
import { keepSubmission } from "../submissions/outbox.ts";

export const LOST_SOURCE_PREFIX = "salvage/";

export interface LostBranch {
  /** The first block in which the branches differ. */
  readonly index: number;
  /** The ledger at the end of the branch. */
  readonly ledger: Ledger;
  readonly blocks: readonly Block[];
  /** Whether its times can be believed. If not, its submissions and starts are sent again like new ones. */
  readonly isBelieved: boolean;
  /** Whether this node followed it. */
  readonly isOwn: boolean;
}

/** This node may have stored the source while the submission was on the other branch. */
export function readSource(m: Machine, submission: Hash): void {
  const key = STORED.body + submission;
  m.effects.push({
    type: "read",
    read: LOST_SOURCE_PREFIX + submission,
    from: key,
    to: `${key}~`,
    countMax: 1,
    bytesMax: SUBMISSION_BYTES_MAX,
  });
}

export function onSalvageRead(m: Machine, live: Live, read: string, [record]: readonly StoredRecord[]): void {
  const id = read.slice(LOST_SOURCE_PREFIX.length) as Hash;
  const message = record && decodeMessage(record.value, SUBMISSION_BYTES_MAX + 1024);
  const body = message && decodeBody("submission", message.body);
  if (message === undefined || body === undefined) return;
  if (live.ledger.submissions.has(id)) collect(m, live, [message]);
  else if (message.signer !== m.self) hold(m, live, id, [message]);
  else if (!m.outbox.has(id)) keepSubmission(m, id, message, body);
}
