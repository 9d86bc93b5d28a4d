/** Connects a node's state machine to its store, its sandbox and its network. */
import { currentTime } from "../../../system/clock/index.ts";
import { instant } from "../../../protocol/model/index.ts";
import { Driver } from "../driver/index.ts";
import type { Libp2pNetwork, NetworkHandlers } from "../network/index.ts";
import { section } from "../store/index.ts";
import { laneOf } from "./message-priority.ts";
import { judgeWith } from "./judging.ts";
import { ProblemLibrary } from "./problem-library.ts";
import type { NodeNotice, NodeOptions } from "./options.ts";
import { StoredResults } from "./stored-results.ts";
import { SLOTS_MAX } from "../../../protocol/model/messages/registration.ts";

interface DrivenParts {
  readonly results: StoredResults;
  readonly network: Libp2pNetwork;
  readonly judge: ReturnType<typeof judgeWith>;
  readonly onNotice: (notice: NodeNotice) => void;
}

export function createDriver(options: NodeOptions, { results, network, judge, onNotice }: DrivenParts): Driver {
  const { logger, alterOutcome = (_request, outcome) => outcome } = options;
  return new Driver({
    machine: results,
    store: section(options.store, "machine/"),
    network,
    judge: async (request, hooks) => {
      const outcome = await judge(request, hooks);
      return outcome.type === "paused" ? outcome : await alterOutcome(request, outcome);
    },
    // The machine keeps to the slots, which can change. The quick lane is one more.
    slots: SLOTS_MAX + 1,
    isReadOnly: options.isReadOnly === true,
    now: () => instant(currentTime()),
    laneOf,
    onNotice,
    onRefused: (from, kind, outcome, code) => {
      if (outcome === "reject") logger.warn({ from, kind, code }, "message rejected");
      else logger.debug({ from, kind, code }, "message ignored");
    },
    onFatal: (error) => options.onFatal(error),
  });
}

export function networkHandlers(
  { logger, onMessage }: NodeOptions,
  driver: Driver,
  library: ProblemLibrary,
): NetworkHandlers {
  return {
    onMessage: (from, message) => {
      onMessage?.(message);
      driver.onMessage(from, message);
    },
    onGossip: (from, message) => {
      onMessage?.(message);
      return driver.onGossip(from, message);
    },
    onLineMeasured: (line) => driver.onLineMeasured(line),
    onPeerConnected: (peer) => {
      logger.debug({ peer }, "peer connected");
      driver.onPeerConnected(peer);
      library.peerConnected();
    },
    onPeerDisconnected: (peer) => {
      logger.debug({ peer }, "peer disconnected");
      driver.onPeerDisconnected(peer);
    },
  };
}
