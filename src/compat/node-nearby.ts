/** Released names of src/node/nearby/index.ts. */
export { MdnsResponder as Telling } from "../node/nearby/responder.ts";
export { discoverNearby as lookNearby } from "../node/nearby/discovery.ts";
