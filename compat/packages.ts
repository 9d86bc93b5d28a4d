/** Released names of problems/packages/index.ts. */
export { validatePath as pathFault } from "../problems/packages/paths.ts";
