/** The keys of the sealed problems, for the driver that opens them. */
import { codec, problemKeys, toHex } from "../../src/model/index.ts";
import { notify } from "../effects.ts";
import type { Machine } from "../state.ts";

/** Announces the keys to the driver again, also after a restart. */
export function announceKeys(m: Machine): void {
  const body = m.problemKeys && codec.decode(problemKeys, m.problemKeys.body, 32 * 1024);
  if (body) notifyKeys(m, body);
}

export function notifyKeys(m: Machine, body: codec.ShapeOf<typeof problemKeys>): void {
  const keys = body.keys.map(({ problem, key }) => ({ problem, key: toHex(key) }));
  notify(m, { type: "keys-released", keys });
}
