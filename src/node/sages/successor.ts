/**
 * `/dikast/successor/1`: a node that has lost its sage before the start asks whether its contest was replaced. It asks
 * under another key and another connection name, or the new contest would take its messages for forgeries.
 */
import { randomBytes } from "node:crypto";
import { logRoutine, NETWORK_ERRORS } from "../../../system/errors/index.ts";
import { nodesPath, successorPath } from "../../../protocol/model/contest-path.ts";
import { codec, type ContestId, type NodeId } from "../../../protocol/model/index.ts";
import { successorNameOf } from "../network/connection-name.ts";
import { directSteps, race } from "../network/dialer.ts";
import { createHost, type Libp2pHost } from "../network/host.ts";
import { libp2pPrivateKey } from "../network/private-key.ts";
import { sendRequest, serveRequests } from "../network/requests.ts";
import { SharedPorts } from "../network/shared-ports.ts";

const BYTES_MAX = 128;
const TIMEOUT_MS = 5_000;
const PROTOCOL = {
  name: "/dikast/successor/1",
  request: codec.hash,
  requestBytesMax: BYTES_MAX,
  timeoutMs: TIMEOUT_MS,
};

export async function serveAsSuccessor(
  host: Libp2pHost,
  contest: ContestId,
  replaced: readonly string[],
): Promise<void> {
  await serveRequests(host, PROTOCOL, (asked) =>
    replaced.includes(asked) ? codec.encode(codec.hash, contest) : undefined,
  );
}

/** Makes one attempt. Without `id`, anyone at these addresses may answer, so the caller must check the answer. */
export async function askForSuccessor(
  contest: ContestId,
  sage: { readonly id?: NodeId; readonly addresses: readonly string[] },
): Promise<ContestId | undefined> {
  const host = await createHost({
    privateKey: libp2pPrivateKey(randomBytes(32)),
    listen: [],
    topic: "/dikast/1/newcomer",
    sharing: { ports: new SharedPorts(), user: { name: successorNameOf(contest) } },
  });
  await host.start();
  try {
    const addresses = sage.addresses.map((each) =>
      each.replace(nodesPath(contest).slice(1), successorPath(contest).slice(1)),
    );
    const connection = await race(host, directSteps(host, sage.id, addresses), TIMEOUT_MS);
    if (connection === undefined) return undefined;
    const reply = { shape: codec.hash, bytesMax: BYTES_MAX };
    return (await sendRequest((...args) => connection.newStream(...args), PROTOCOL, contest, reply)) as
      | ContestId
      | undefined;
  } finally {
    await Promise.resolve(host.stop()).catch(logRoutine(NETWORK_ERRORS, "stop the temporary network"));
  }
}
