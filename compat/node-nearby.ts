/** Released names of src/node/nearby/index.ts. */
export { MdnsResponder as Telling } from "../src/node/nearby/responder.ts";
export { discoverNearby as lookNearby } from "../src/node/nearby/discovery.ts";
