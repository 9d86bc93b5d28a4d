/** Host functions for the command line, and for an empty environment. */
import { ERRNO, type Errno } from "./errno.ts";
import type { GuestHost } from "./host.ts";

const UTF8 = new TextEncoder();

export function argumentCalls(
  host: GuestHost,
  args: readonly string[],
  bytesMax: number,
): Record<string, (...args: never[]) => Errno> {
  const encoded = args.map((argument) => UTF8.encode(`${argument}\0`));
  const total = encoded.reduce((sum, argument) => sum + argument.length, 0);
  return {
    args_sizes_get: (count: number, bytes: number) =>
      total > bytesMax ? ERRNO.inval : host.pair(count, encoded.length, bytes, total),
    args_get(argv: number, buffer: number): Errno {
      let at = buffer >>> 0;
      for (const [index, argument] of encoded.entries()) {
        host.memory.setU32(argv + index * 4, at);
        host.memory.write(at, argument);
        at += argument.length;
      }
      return ERRNO.success;
    },
    environ_sizes_get: (count: number, bytes: number) => host.pair(count, 0, bytes, 0),
    environ_get: () => ERRNO.success,
  };
}
