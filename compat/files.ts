/** Released names of system/files/index.ts. */
export { writeAtomic as writeWhole } from "../system/files/atomic.ts";
