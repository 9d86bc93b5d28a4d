/** The first bytes of a connection between nodes. */
import { once } from "node:events";
import { WebSocket } from "ws";

export const THROUGH_PROXY = { "x-forwarded-for": "192.0.2.7" };

export function openingOf(name) {
  return Buffer.from(`\x13/multistream/1.0.0\n${String.fromCharCode(name.length + 1)}${name}\n`);
}

/** Whether a WebSocket port on loopback answers a connection with this name, or else closes it. */
export async function answers(port, name, headers) {
  const socket = new WebSocket(`ws://127.0.0.1:${port}`, { headers });
  await once(socket, "open");
  socket.send(openingOf(name));
  const [answered, closed] = [once(socket, "message").then(() => true), once(socket, "close").then(() => false)];
  return await Promise.race([answered, closed]).finally(() => socket.terminate());
}
