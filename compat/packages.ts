/** Released names of src/packages/index.ts. */
export { validatePath as pathFault } from "../problems/packages/paths.ts";
