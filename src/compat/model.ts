/** Released names of src/model/index.ts. */
export { validateManifest as manifestFault } from "../model/messages/manifest.ts";
export { EPOCH_SERIALS as REIGN_SERIALS } from "../model/messages/authority.ts";
export { requestIdOf as letterIdOf } from "../model/messages/orders.ts";
export { sealedBox as letterBox } from "../model/sealed-box.ts";
export { sealPayload as sealParcel } from "../model/sealed-box.ts";
export { openPayload as openParcel } from "../model/sealed-box.ts";
export { PrivateFieldHost as Given } from "../model/memo.ts";
export { LEADER_HINT_BYTES_MAX as BEARINGS_BYTES_MAX, leaderHint as bearings } from "../model/messages/liveness.ts";
