/** Polls the host in use. Each poll reports on this browser, and brings the other hosts and the contest's time. */
import { currentTime, setTimeout } from "../../system/clock/index.ts";
import { FETCH_ERRORS, logRoutine } from "../../system/errors/index.ts";
import type { GuestReplyOf } from "../api/operations/guests.ts";
import { isCarrier } from "./carriers.ts";
import type { HostConnection } from "./host.ts";
import type { Hosts } from "./hosts.ts";
import type { GuestParts } from "./parts.ts";
import { pathReportOf, testSpareAddress } from "./second-path.ts";
import { withKnownTransfers } from "./transfers.ts";

/** What the host needs to know in order not to wait for this browser. */
export interface WorkReport {
  readonly hasUndelivered?: boolean;
  readonly isLeaving?: boolean;
  readonly hasEdits?: boolean;
}

export interface HostWatch {
  readonly stop: () => void;
  /** Tells the host soon that this browser is still there. */
  readonly report: () => void;
}

const FIRST_WATCH_MS = 2_000;
const WATCH_MS = 30_000;
/** Polls faster while no other host is known, because new hosts may still be discovering each other. */
const ALONE_WATCH_MS = 4_000;

/** Reports without waiting for the next poll, because the page may be about to close or sleep. */
export function reportNow(hosts: Hosts, work: WorkReport): void {
  const request = { ...work, ...pathReportOf(hosts) };
  void hosts.lastConnection?.ask("hosts", request).catch(logRoutine(FETCH_ERRORS, "report to the host"));
}

export function watchHost(
  { hosts, store }: Pick<GuestParts, "hosts" | "store">,
  connection: HostConnection,
  onClosed: (closed: string | null) => void,
  work: () => WorkReport,
): HostWatch {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isLeft = false;
  let crowdMs = 0;
  let knownTransfers = connection.invitation.authorities.length;
  let heardAt: number = connection.invitation.at;
  /** Whether every answered poll had undelivered work. A host dates a page's arrival by the first one that has none. */
  let isDelivering: boolean | undefined;
  const poll = async (): Promise<void> => {
    const askedAt = currentTime();
    const request = {
      clock: askedAt,
      ...work(),
      heardAt: Math.floor(heardAt),
      ...pathReportOf(hosts),
      ...hosts.carriedPeriods.report(),
    };
    const reply = await connection.ask("hosts", request);
    if (isDelivering !== false) isDelivering = request.hasUndelivered === true && !isCarrier(connection);
    const { transfers = 0, carriers = 0 } = reply;
    hosts.spares?.onOffered(carriers);
    if (!isCarrier(connection)) learn(askedAt, reply);
    if (transfers <= knownTransfers) return;
    const { authorities } = await connection.ask("invitation", {});
    connection.contest = withKnownTransfers(store.memory, connection.contest, authorities);
    knownTransfers = transfers;
  };
  const learn = (
    askedAt: number,
    { host, others, closed, at, waitMs = 0, spareAddress }: GuestReplyOf<"hosts">,
  ): void => {
    crowdMs = Math.min(waitMs, WATCH_MS);
    heardAt = at;
    connection.measureClock(askedAt, at);
    hosts.describe(connection, host, others, Math.max(0, crowdMs - ALONE_WATCH_MS) / 2);
    onClosed(closed);
    void testSpareAddress(hosts, connection.contest.id, spareAddress).then((isNews) => isNews && reportPaths());
  };
  const again = (inMs: number, then = next): void => {
    if (isLeft) return;
    clearTimeout(timer);
    // The jitter keeps a class from polling all at once.
    timer = setTimeout(() => void poll().then(then, next), inMs * (0.5 + Math.random()));
  };
  // Ann reaches the standby with a submission under way. If her next poll came after half a minute, the organizer would
  // be told that she has lost that time too.
  const next = (): void =>
    again(
      hosts.status.peek().others.length === 0 || isDelivering === true ? Math.max(ALONE_WATCH_MS, crowdMs) : WATCH_MS,
    );
  again(FIRST_WATCH_MS);
  // The organizer should see soon whether this guest has a second path.
  function reportPaths(): void {
    if (crowdMs <= ALONE_WATCH_MS) again(FIRST_WATCH_MS);
  }
  let channels = hosts.spares?.nodes.peek().length ?? 0;
  const unsubscribe = hosts.spares?.nodes.subscribe(({ length }) => {
    if (length > 0 !== channels > 0) reportPaths();
    channels = length;
  });
  const unsubscribeFault = hosts.spares?.fault.subscribe((fault) => fault && reportPaths());
  return {
    stop: () => {
      unsubscribe?.();
      unsubscribeFault?.();
      isLeft = true;
      clearTimeout(timer);
    },
    // The second request repeats the time of the first reply, which proves that it is recent.
    report: () => again(crowdMs / 2, () => again(0)),
  };
}
