/**
 * What a page tells its host about its paths to other machines. It names only those that it has seen work.
 *
 * The host is the node that serves this browser. If it fails, the page needs a second path: a spare, which is an open
 * WebRTC channel to another machine, or else the spare address, which is another host's web address.
 */
import { currentTime } from "../../system/clock/index.ts";
import { FETCH_ERRORS, logRoutine } from "../../system/errors/index.ts";
import type { ChannelFault } from "../../protocol/model/second-paths.ts";
import { HostConnection } from "./host.ts";
import type { Hosts } from "./hosts.ts";

/** A report without any of these says that the page is still trying. */
export interface PathReport {
  /** The number of open channels. */
  readonly spares?: number;
  /** Why there is no channel. */
  readonly channelFault?: ChannelFault;
  /** Whether the spare address has answered. */
  readonly hasSpareAddress?: boolean;
}

interface AddressTest {
  readonly address: string | undefined;
  readonly atMs: number;
  readonly hasAnswered: boolean;
}

/** A laptop may have moved to another network since. */
const TEST_VALID_MS = 300_000;

const addressTests = new WeakMap<Hosts, AddressTest>();

export function pathReportOf(hosts: Hosts): PathReport {
  // After a fail-over, the page's only channel may lead to the very machine that it reports to.
  const spares = hosts.spares?.nodes.peek().filter((node) => node !== hosts.lastConnection?.host).length ?? 0;
  if (spares > 0) return { spares };
  const channelFault = hosts.spares === undefined ? "no-webrtc" : hosts.spares.fault.peek();
  const hasSpareAddress = addressTests.get(hosts)?.hasAnswered === true;
  return { ...(channelFault && { channelFault }), ...(hasSpareAddress && { hasSpareAddress }) };
}

/** Tries the other machine that the host has named to a page without a channel. Returns true if the result is new. */
export async function testSpareAddress(hosts: Hosts, contest: string, address: string | undefined): Promise<boolean> {
  const last = addressTests.get(hosts);
  if (last !== undefined && last.address === address && currentTime() - last.atMs < TEST_VALID_MS) return false;

  // The test is recorded before it runs, so that no second one starts. The last result stands meanwhile.
  const hadAnswered = last?.hasAnswered === true;
  const test = { address, atMs: currentTime(), hasAnswered: hadAnswered };
  addressTests.set(hosts, test);

  const hasAnswered =
    address !== undefined &&
    (await HostConnection.isServedAt(address, contest).catch(logRoutine(FETCH_ERRORS, "try another host"))) === true;
  test.hasAnswered = hasAnswered;
  return hasAnswered !== hadAnswered;
}
