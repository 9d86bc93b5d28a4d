/**
 * A contest publishes its keys at the end, and a pack can be hosted many times. So each contest encrypts the pack's
 * problems again, under root keys of its own, and the pack's keys never leave the organizer's key file.
 */
import { packBundle, planOpenBundle, readOpenPart } from "../../../problems/packages/bundle/index.ts";
import { type Hash, hashOf, type ProblemEntry } from "../../../protocol/model/index.ts";
import { openTitle, sealTitle } from "../../../protocol/model/hidden-titles.ts";
import type { LockedBundle } from "../../../protocol/model/messages/manifest.ts";
import { namedSourceKeys, statementKeyOf, testsKeyOf } from "../../../protocol/model/secrecy.ts";
import { type BundleSink, type SealedBundle, sealStream } from "./packing.ts";
import { opening } from "./sealed-stream.ts";

export interface Resealing {
  readonly read: (bundle: Hash) => AsyncIterable<Uint8Array>;
  readonly oldKey: Uint8Array;
  readonly key: Uint8Array;
  readonly sink: BundleSink;
}

/** The same problem under the root key `key`. @throws BundleError if `oldKey` does not open it */
export async function resealProblem(
  entry: ProblemEntry,
  { read, oldKey, key, sink }: Resealing,
): Promise<ProblemEntry> {
  const reseal = async (bundle: Hash, keyOf: (root: Uint8Array) => Uint8Array): Promise<SealedBundle> =>
    await sealStream(opening(keyOf(oldKey))(read(bundle)), keyOf(key), sink, { name: entry.name });
  const relock = async ({ bundle, content }: LockedBundle): Promise<LockedBundle> => ({
    bundle: (await reseal(bundle, (root) => testsKeyOf(root, content))).sealedBundle,
    content,
    keyHash: hashOf(testsKeyOf(key, content)),
  });

  const { openBundle, sealedBundle, secretTests, finalTests } = entry;
  const shared = sealedBundle === null ? undefined : await reseal(sealedBundle, (root) => statementKeyOf(root, entry));
  const openPart = openBundle === null ? undefined : { ...(await readOpenPart(read(openBundle))), ...shared };
  const title = openTitle(entry, statementKeyOf(oldKey, entry));
  return {
    ...entry,
    ...(shared && { sealedBundle: shared.sealedBundle }),
    ...(openPart && { openBundle: await sink.add(packBundle(await planOpenBundle(openPart))) }),
    ...(title !== undefined && { sealedTitle: sealTitle(title, statementKeyOf(key, entry)) }),
    ...(entry.rootKeyHash !== undefined && { rootKeyHash: hashOf(key) }),
    ...(entry.sourceKey !== undefined && namedSourceKeys(key)),
    ...(secretTests && { secretTests: await relock(secretTests) }),
    ...(finalTests && { finalTests: await relock(finalTests) }),
  };
}
