/**
 * Asks an address for its contests. From outside, a host names only those that the caller knows or may join.
 *
 * A host is a node that serves browsers, and outside means from another network.
 */
import { timeoutSignal } from "../../system/clock/index.ts";
import { toBase64 } from "../../protocol/model/base64.ts";
import { encode } from "../../protocol/model/codec.ts";
import { KNOWN_CONTESTS_MAX } from "../../protocol/model/contest-path.ts";
import type { NodeId } from "../../protocol/model/ids.ts";
import { loginRequest } from "../../protocol/model/login.ts";
import type { ContestList } from "../api/operations/index.ts";
import { newKey, secretBytes } from "./key.ts";
import type { Login } from "./memory.ts";
import { answerIn, reading } from "./transport.ts";

/** What shows that the caller may learn of a contest. */
export interface Credentials {
  /** The ids of contests that it has been in, latest last. */
  readonly known?: readonly string[];
  /** An entry code, or a link's token. */
  readonly code?: string | undefined;
  readonly login?: Login;
}

const LIST_MS_MAX = 20_000;

/** @throws NodeError */
export async function findContests(address: string, { known = [], code, login }: Credentials): Promise<ContestList> {
  const request = { known: known.slice(-KNOWN_CONTESTS_MAX), code };
  const list = await requestList(address, request);
  if (login === undefined || list.readers === undefined || list.readers.length === 0) return list;

  // A login travels encrypted, and only the first reply says for which nodes, so it takes a second request.
  const plain = encode(loginRequest, { ...login, replyKey: secretBytes(32) });
  return await requestList(address, {
    ...request,
    login: toBase64(newKey().box.seal(list.readers as NodeId[], plain)),
  });
}

async function requestList(address: string, request: object): Promise<ContestList> {
  const signal = timeoutSignal(LIST_MS_MAX);
  const headers = { "content-type": "application/json" };
  const sent = fetch(`${address}/guest/contests`, { method: "POST", headers, body: JSON.stringify(request), signal });
  return await answerIn<ContestList>(await reading(sent, undefined), () => {}, undefined);
}
