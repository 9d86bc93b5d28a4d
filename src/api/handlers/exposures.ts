/** Tells the organizer what the bundles of a contest that an earlier release packed give away. */
import type { Hash, Manifest, ProblemEntry } from "../../../protocol/model/index.ts";
import { isSecretLevel, revisedKeyOf, statementKeyOf } from "../../../protocol/model/secrecy.ts";
import { unloggedRevisionsOf } from "../../../sessions/index.ts";
import { exposureOf } from "../../node/packing/index.ts";
import type { Exposure } from "../views/index.ts";
import type { ServiceNode } from "./node-info.ts";

type Inspection = ReturnType<typeof exposureOf>;

/** A bundle never changes, and inspecting an old one unpacks it. */
const inspected = new WeakMap<ServiceNode, Map<Hash, Inspection>>();

/** Empty once the contest is final. A replacement removes nothing, because members can still open the first bundle. */
export async function exposuresOf(node: ServiceNode): Promise<readonly Exposure[]> {
  const manifest = node.manifest();
  if (node.status().final || manifest === null || node.organized === undefined) return [];
  const found: Exposure[] = [];
  for (const entry of manifest.problems) {
    const exposures: Awaited<Inspection>[] = [];
    for (const [bundle, key] of sharedBundlesOf(node, manifest, entry))
      exposures.push(await inspect(node, manifest, bundle, key));
    const unused = [...new Set(exposures.flatMap((each) => each?.unused ?? []))];
    const unredacted = [...new Set(exposures.flatMap((each) => each?.unredacted ?? []))];
    if (unused.length + unredacted.length > 0)
      found.push({ problem: entry.id, label: entry.label, unused, unredacted });
  }
  return found;
}

/** The first bundle that every member opens and its replacements, each with its key. */
function sharedBundlesOf(
  { organized, state }: ServiceNode,
  manifest: Manifest,
  entry: ProblemEntry,
): Map<Hash, Uint8Array> {
  const root = organized?.problemKeys.find(({ problem }) => problem === entry.id)?.key;
  if (root === undefined || entry.sealedBundle === null) return new Map();
  const firstKey = statementKeyOf(root, entry);
  const bundles = new Map([[entry.sealedBundle, firstKey]]);
  const logged = state.live?.ledger.administration.revisions.get(entry.id) ?? [];
  for (const revision of [...logged, unloggedRevisionsOf(state).get(entry.id)]) {
    if (revision?.sealedBundle == null || revision.key === null) continue;
    const key = revisedKeyOf(manifest, revision.key, firstKey, revision.isEarly);
    if (key !== undefined) bundles.set(revision.sealedBundle, key);
  }
  return bundles;
}

async function inspect(node: ServiceNode, manifest: Manifest, bundle: Hash, key: Uint8Array): Inspection {
  const { files } = node.archived;
  // A standby may still be downloading it.
  if (!(await files.isComplete(bundle))) return undefined;
  const known = inspected.get(node) ?? new Map<Hash, Inspection>();
  const audience = isSecretLevel(manifest) ? "contestants" : "judges";
  const found = known.get(bundle) ?? exposureOf(() => files.chunks(bundle), key, audience);
  inspected.set(node, known.set(bundle, found));
  return await found.catch((error: unknown) => {
    known.delete(bundle);
    throw error;
  });
}
