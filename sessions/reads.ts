/** Dispatches the answer to each read of the store to its module, by the beginning of the read's name. */
import type { StoredRecord } from "../protocol/model/index.ts";
import { ASKED_BODY_PREFIX, onAskedBodyRead, onOwnBodyRead } from "./administration/background.ts";
import { OWN_BODY_PREFIX } from "./administration/sources.ts";
import { onRerunSourceRead } from "./confirmation/duties.ts";
import { SOURCE_READ_PREFIX } from "./confirmation/sources.ts";
import { LOG_READ_PREFIX, onLogRead } from "./log/catch-up.ts";
import { LOST_SOURCE_PREFIX, onSalvageRead } from "./log/lost-branch.ts";
import { onReviewRead } from "./log/review.ts";
import { onSwitchRead } from "./log/switching.ts";
import type { Live, Machine } from "./state.ts";

type ReadHandler = (m: Machine, live: Live, read: string, records: readonly StoredRecord[]) => void;

const HANDLERS: readonly (readonly [prefix: string, ReadHandler])[] = [
  [OWN_BODY_PREFIX, onOwnBodyRead],
  [ASKED_BODY_PREFIX, onAskedBodyRead],
  [SOURCE_READ_PREFIX, onRerunSourceRead],
  [LOST_SOURCE_PREFIX, onSalvageRead],
  [LOG_READ_PREFIX, onLogRead],
  // A replay's reads begin with its purpose.
  ["switch/", onSwitchRead],
  ["review/", onReviewRead],
];

export function onRecordsRead(m: Machine, live: Live, read: string, records: readonly StoredRecord[]): void {
  const found = HANDLERS.find(([prefix]) => read.startsWith(prefix));
  found?.[1](m, live, read, records);
}
