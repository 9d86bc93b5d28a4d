/** Tells the organizer what the bundles of a contest that an earlier release packed give away. */
import { isSecretLevel, statementKeyOf } from "../../../protocol/model/secrecy.ts";
import { exposureOf } from "../../node/packing/index.ts";
import type { Exposure } from "../views/index.ts";
import type { ServiceNode } from "./node-info.ts";

/** The manifest's bundles never change, and inspecting an old one unpacks it. */
const inspected = new WeakMap<ServiceNode, Promise<readonly Exposure[]>>();

/** Empty once the contest is final. A replacement changes nothing, because members can still open the first bundle. */
export async function exposuresOf(node: ServiceNode): Promise<readonly Exposure[]> {
  if (node.status().final || node.manifest() === null || node.organized === undefined) return [];
  const found = inspected.get(node) ?? inspect(node);
  inspected.set(node, found);
  return await found.catch((error: unknown) => {
    inspected.delete(node);
    throw error;
  });
}

async function inspect(node: ServiceNode): Promise<readonly Exposure[]> {
  const [manifest, files] = [node.manifest(), node.archived.files];
  if (manifest === null || files === undefined) return [];
  const audience = isSecretLevel(manifest) ? "contestants" : "judges";
  const found: Exposure[] = [];
  for (const entry of manifest.problems) {
    const { id, label, sealedBundle } = entry;
    const root = node.organized?.problemKeys.find(({ problem }) => problem === id)?.key;
    // A standby may still be downloading it.
    if (root === undefined || sealedBundle === null || !(await files.isComplete(sealedBundle))) continue;
    const exposure = await exposureOf(() => files.chunks(sealedBundle), statementKeyOf(root, entry), audience);
    if (exposure !== undefined) found.push({ problem: id, label, ...exposure });
  }
  return found;
}
