/** Released names of src/files/index.ts. */
export { writeAtomic as writeWhole } from "../files/atomic.ts";
