/** Released names of sage/sealing/index.ts. */
export type { OpenError as OpenFault } from "../sage/sealing/stream.ts";
