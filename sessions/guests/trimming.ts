/**
 * A guest's encrypted test results are padded to 20 KiB, which is too large for a batch, and most of what a host
 * receives. The organizer's machines can compute the padding themselves, so a busy one asks judges to leave it out
 * (load.md, "Batches"). A machine of 0.10.0 never asks, and ignores the request.
 *
 * A report (`Detail`) has a submission's test results, and its padding hides its length. A batch is many messages that
 * are sent as one. A sage has the root keys from which the padding is computed. `m` is this node's whole state.
 */
import type { NodeId } from "../../protocol/model/index.ts";
import { type Detail, trimmedDetail } from "../../protocol/model/secrecy.ts";
import { hostsToTell, isBusy, send, sendAll } from "../effects.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { Machine } from "../state.ts";
import { REPORT_INTERVAL_MS, SILENT_MS_MAX } from "./hosts.ts";

/** A request expires unless it is repeated, because its host may have been put back to an older release. */
const REQUEST_LASTS_MS = SILENT_MS_MAX;

/** Called at a host for each report that it receives. A busy sage asks that report's judge to leave the padding out. */
export function askToTrim(m: Machine, judge: NodeId, { sealed, sealedBytes }: Detail): void {
  // Only a trimmed report states its full length in `sealedBytes`.
  const isPadded = sealed !== undefined && sealedBytes === undefined;
  const canRestore = holdsSeat(m, m.self) && m.secrets.rootKeys.size > 0;
  if (!isPadded || !canRestore || judge === m.self || !isBusy(m)) return;

  // Each judge is asked at most once in an interval, and older records are dropped.
  const { askedToTrim } = m.guests;
  if (isRecent(m, askedToTrim.get(judge), REPORT_INTERVAL_MS)) return;

  for (const [node, at] of askedToTrim) if (!isRecent(m, at, REPORT_INTERVAL_MS)) askedToTrim.delete(node);
  askedToTrim.set(judge, m.now);
  send(m, judge, "trim-request", {});
}

/**
 * Only a sage may ask. Suppose that Bob's node serves Ann's browser. If it got her reports without the padding, their
 * length would tell Bob whether her program compiled.
 */
export function onTrimRequest(m: Machine, _body: object, signer: NodeId): Validity {
  if (!holdsSeat(m, signer)) return ignore("not-a-sage");
  m.guests.trimsFor.set(signer, m.now);
  return ACCEPT;
}

/** Sends a report to a guest's hosts. `padded` is the encrypted form of `plain`. */
export function sendSealedDetail(m: Machine, guest: NodeId, plain: Detail, padded: Detail): void {
  const hosts = hostsToTell(m, guest, "detail");
  const trimmingHosts = hosts.filter((host) => wantsTrimmed(m, host));
  const trimmed = trimmingHosts.length === 0 ? undefined : trimmedDetail(plain, padded);
  if (trimmed === undefined) return send(m, guest, "detail", padded);

  sendAll(m, trimmingHosts, "detail", trimmed);
  const otherHosts = hosts.filter((host) => !trimmingHosts.includes(host));
  sendAll(m, otherHosts, "detail", padded);
}

function wantsTrimmed(m: Machine, host: NodeId): boolean {
  return isRecent(m, m.guests.trimsFor.get(host), REQUEST_LASTS_MS) && holdsSeat(m, host);
}

function holdsSeat({ joining }: Machine, node: NodeId): boolean {
  return joining.seats?.isHolder(node) === true;
}

/** Whether `at` is near the present, on either side, because the clock may have stepped back since. */
function isRecent({ now }: Machine, at: number | undefined, withinMs: number): boolean {
  return at !== undefined && Math.abs(now - at) < withinMs;
}
