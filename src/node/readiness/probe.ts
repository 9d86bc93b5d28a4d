/** Tries to reach a contest's sages from a machine that has not joined yet. */
import { randomBytes } from "node:crypto";
import { logRoutine, NETWORK_ERRORS } from "../../../system/errors/index.ts";
import { counted, type NodeId } from "../../../protocol/model/index.ts";
import type { Invite } from "../config/index.ts";
import { topicOf } from "../network/connection-name.ts";
import { whySageIsUnreachable } from "../network/connectivity.ts";
import { type DialFailure, directSteps, race } from "../network/dialer.ts";
import { createHost, type Libp2pHost, sharingOf, startHost } from "../network/host.ts";
import { directConnection, routeOf } from "../network/paths.ts";
import { libp2pPrivateKey } from "../network/private-key.ts";
import { askReachability, portsOf } from "../network/reachability.ts";
import { askStun } from "../network/stun.ts";
import { readClockOf } from "../network/time-exchange.ts";
import { type Check, check, clockCheck } from "./checks.ts";

const DIAL_TIMEOUT_MS = 5_000;

/** Uses a throwaway key, so the sages do not learn who asked. */
export async function probe(invite: Invite, listen: readonly string[]): Promise<readonly Check[]> {
  const privateKey = libp2pPrivateKey(new Uint8Array(randomBytes(32)));
  const host = await createHost({
    privateKey,
    listen,
    topic: topicOf(invite.contest),
    sharing: sharingOf(invite.contest),
  });
  try {
    await startHost(host, listen);
    return await probeFrom(host, invite);
  } catch (error) {
    return [check("network", "fail", (error as Error).message, "choose another address with --listen")];
  } finally {
    await Promise.resolve(host.stop()).catch(logRoutine(NETWORK_ERRORS, "stop the network check"));
  }
}

async function probeFrom(host: Libp2pHost, { sages }: Invite): Promise<readonly Check[]> {
  const failures: DialFailure[] = [];
  const dialled = sages.map(async ({ id, addresses }) => {
    const steps = directSteps(host, id, addresses, (failure) => failures.push(failure));
    return (await race(host, steps, DIAL_TIMEOUT_MS)) === undefined ? [] : [id];
  });
  const connected = (await Promise.all(dialled)).flat();
  const count = `${connected.length} of the invite's ${counted(sages.length, "sage")} can be reached`;
  if (connected[0] === undefined) return [check("network", "fail", count, whySageIsUnreachable(failures))];
  const clocks = await Promise.all(connected.map(async (id) => await readClockOf(host, id)));
  return [
    check("network", "ok", count),
    clockCheck(clocks.filter((reading) => reading !== undefined)),
    ...(await reachabilityAt(host, connected[0])),
  ];
}

async function reachabilityAt(host: Libp2pHost, sage: NodeId): Promise<readonly Check[]> {
  const connection = directConnection(host, sage);
  const route = connection && routeOf(connection);
  if (route?.type !== "direct") return [];
  const relayOnly = "this machine will depend on a relay";
  if (route.transport === "websocket")
    return [check("reachable", "warn", `only WebSocket gets through: ${relayOnly}`, "use another network if you can")];
  const listening = host.services.components().transportManager.getAddrs().map(String);
  const reach = await askReachability(host, sage, portsOf(listening));
  if (reach === undefined) return [];
  const seen = `(seen as ${reach.observed.split("/").at(-1)})`;
  if (reach.open.length > 0) return [check("reachable", "ok", `others can dial this machine ${seen}`)];
  const text = `others cannot dial this machine ${seen}`;
  if (route.scope === "local" || route.host.includes(":") || (await askStun([route])).length > 0)
    return [check("reachable", "ok", `${text}; it will use hole punching, or else a relay`)];
  const fix = `allow outgoing UDP here; the organizer must open UDP port ${route.port} at the sage`;
  return [check("reachable", "warn", `${text}, and UDP does not reach the sage: ${relayOnly}`, fix)];
}
