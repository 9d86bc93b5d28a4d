/** Released names of src/node/identity/index.ts. */
export { sealedBox as letterBox } from "../node/identity/sealed-box.ts";
