/** A `hello` to many nodes under one signature. Each of them answers with its leaders and the end of its log. */
import type { NodeId } from "../../protocol/model/index.ts";
import { sendAll } from "../effects.ts";
import type { Live, Machine } from "../state.ts";

export function greet(m: Machine, live: Live, nodes: Iterable<NodeId>): void {
  const others = [...nodes].filter((node) => node !== m.self);
  sendAll(m, others, "hello", {
    session: Math.max(0, live.sessions[0]?.session ?? 0),
    head: live.chain.committed.head,
  });
}
