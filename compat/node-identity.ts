/** Released names of src/node/identity/index.ts. */
export { sealedBox as letterBox } from "../src/node/identity/sealed-box.ts";
