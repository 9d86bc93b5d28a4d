/** Released names of src/files/index.ts. */
export { writeAtomic as writeWhole } from "../system/files/atomic.ts";
