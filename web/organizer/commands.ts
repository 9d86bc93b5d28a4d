/** Orders to the contest: signed by this node, in force when the log has them. */
import type { AdminCommand } from "../../sessions/index.ts";
import type { Hash } from "../../src/model/index.ts";
import { stream } from "../node.ts";

/** A network without a leader logs nothing; the node keeps the order and gives it as soon as there is one. */
const LOGGED_MS = 4_000;

/** `onSent`: signed, with the order's id. `kept`: signed and stored, in force when there is a leader. @throws NodeError when it would not hold, in the node's words */
export async function order(wish: AdminCommand, onSent?: (id: Hash) => void): Promise<"done" | "kept"> {
  const { promise, resolve, reject } = Promise.withResolvers<"done" | "kept">();
  let timer: ReturnType<typeof setTimeout> | undefined;
  stream("order", { wish }, ({ id }) => {
    onSent?.(id);
    timer = setTimeout(() => resolve("kept"), LOGGED_MS);
  })
    .then(() => resolve("done"), reject)
    .finally(() => clearTimeout(timer));
  return await promise;
}
