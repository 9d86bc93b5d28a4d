/** What the owner of a node can learn from everything that it stored or received, using every key that it holds. */
import { createReadStream } from "node:fs";
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import path from "node:path";
import { parseBlocks } from "../../../../protocol/ledger/linked-block.ts";
import {
  codec,
  committed,
  decodeBody,
  decodeMessage,
  isMessageKind,
  MESSAGE_BYTES_MAX,
  type NodeId,
  type SignedMessage,
  STORED,
  type Statement,
  toHex,
} from "../../../../protocol/model/index.ts";
import { keyFromShares } from "../../../../protocol/model/key-shares.ts";
import { grants, keyShares } from "../../../../protocol/model/messages/secrecy.ts";
import { openFinding, resultKeyOf } from "../../../../protocol/model/sealed-verdict.ts";
import * as secrecy from "../../../../protocol/model/secrecy.ts";
import { fastSharedPoint } from "../../../../src/node/identity/index.ts";
import { openSealed } from "../../../../src/node/packing/index.ts";
import { secretKeyFor } from "../../../support/keys.ts";
import type { LiveNetwork } from "../../../support/live-network.ts";

export interface Loot {
  /** All bytes, with whatever could be decrypted, as Latin-1. */
  readonly text: string;
  /** The verdicts that it can read, by submission. */
  readonly verdicts: ReadonlyMap<string, string>;
}

/** Walks a decoded value, descends into nested messages, and collects every object. */
function objectsIn(value: unknown, found: Record<string, unknown>[]): void {
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return;
  const { kind, body } = value as Partial<SignedMessage>;
  if (kind !== undefined && body instanceof Uint8Array && isMessageKind(kind)) objectsIn(decodeBody(kind, body), found);
  found.push(value as Record<string, unknown>);
  for (const each of Object.values(value)) objectsIn(each, found);
}

function isKey(key: unknown): key is Uint8Array {
  return key instanceof Uint8Array && key.length === 32;
}

export async function filesBelow(directory: string): Promise<Buffer[]> {
  const entries = await readdir(directory, { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile()).map((entry) => path.join(entry.parentPath, entry.name));
  // The database replaces its files while the node runs.
  return await Promise.all(files.map(async (file) => await readFile(file).catch(() => Buffer.alloc(0))));
}

export async function snoop(
  network: LiveNetwork,
  root: string,
  name: string,
  received: readonly SignedMessage[],
): Promise<Loot> {
  const node = network.node(name);
  const { contest, state } = node;
  const identity = secretKeyFor(`live ${name}`);
  const records = await network.records(name);
  const bytes: Uint8Array[] = [...received.map(({ body }) => body), ...records.map(({ value }) => value)];
  bytes.push(...(await filesBelow(path.join(root, name))));
  const objects: Record<string, unknown>[] = [];
  objectsIn(received, objects);
  for (const { key, value } of records) {
    objectsIn(decodeMessage(value), objects);
    const blocks = key.includes(STORED.log) ? codec.decode(committed, value, MESSAGE_BYTES_MAX)?.blocks : undefined;
    objectsIn(
      parseBlocks(blocks ?? [])?.map(({ block }) => block),
      objects,
    );
  }
  const messages = objects.filter((each) => "signer" in each) as unknown as SignedMessage[];

  // Anything of a key's length is tried as every kind of key, including a root key.
  const held = [...records.map(({ value }) => value), ...objects.map(({ key }) => key), identity];
  const shares = new Map();
  for (const { kind, signer, body } of messages) {
    const sent = ["keys", "shares", "grants"].includes(kind) ? decodeBody(kind, body) : undefined;
    if (sent === undefined) continue;
    const shared = secrecy.sharedSecret(identity, signer, fastSharedPoint);
    const plain = secrecy.decryptOnce(secrecy.deriveKey(shared, "keys", `${contest}/${toHex(sent.nonce)}`), sent.box);
    if (kind === "keys") for (let from = 0; from < plain.length; from += 32) held.push(plain.slice(from, from + 32));
    if (kind === "grants") held.push(...codec.decode(grants, plain, plain.length).map(({ secret }) => secret));
    for (const { keyHash, holder, value } of kind === "shares" ? codec.decode(keyShares, plain, plain.length) : [])
      shares.set(keyHash, new Map(shares.get(keyHash)).set(holder, value));
  }
  held.push(...[...shares.values()].map((ofKey) => keyFromShares([...ofKey])));
  const keys = [...new Map(held.filter(isKey).map((key) => [toHex(key), key])).values()];

  const problems = state.manifest?.problems ?? [];
  const work = await mkdtemp(path.join(root, "snoop-"));
  for (const { sealedBundle, secretTests, finalTests } of problems) {
    for (const { bundle, content } of [
      { bundle: sealedBundle, content: null },
      secretTests ?? [],
      finalTests ?? [],
    ].flat()) {
      const file = path.join(work, "bundle");
      if (bundle === null) continue;
      await writeFile(file, node.archived.files.chunks(bundle));
      for (const key of keys.flatMap((each) =>
        content === null ? [each] : [each, secrecy.testsKeyOf(each, content)],
      )) {
        const target = path.join(work, "opened");
        const isOpen = await openSealed(createReadStream(file), key, target).then(Boolean, () => false);
        if (isOpen) bytes.push(...(await filesBelow(target)));
        await rm(target, { recursive: true, force: true });
      }
    }
  }

  const known = new Map<string, Uint8Array[]>();
  const channelsOf = (problem: string, submitter: NodeId, sealer = submitter): Uint8Array[] => {
    const reader = problems.find(({ id }) => id === problem)?.sourceKey?.id;
    if (reader === undefined) return [];
    const channels =
      known.get(problem + sealer) ??
      [
        ...keys.map((key) => secrecy.sharedSecret(key, reader, fastSharedPoint)),
        ...keys
          .flatMap((key) => [key, secrecy.sourceKeyOf(key)])
          .map((key) => secrecy.sharedSecret(key, sealer, fastSharedPoint)),
      ].map((shared) => secrecy.channelKeyOf(shared, contest, problem, submitter));
    known.set(problem + sealer, channels);
    return channels;
  };
  const logged = state.live?.ledger.submissions;
  for (const { kind, signer, body } of messages) {
    const submission = kind === "submission" ? decodeBody(kind, body) : undefined;
    for (const channel of submission === undefined ? [] : channelsOf(submission.problem, signer, submission.oneTimeKey))
      bytes.push(secrecy.openProgram(channel, submission as never, Infinity)?.source ?? new Uint8Array());
    const detail = kind === "detail" ? decodeBody(kind, body) : undefined;
    const of = detail && logged?.get(detail.submission);
    for (const channel of of === undefined || detail?.sealed === undefined ? [] : channelsOf(of.problem, of.submitter))
      bytes.push(Buffer.from(secrecy.openDetail(channel, of?.id as never, detail?.sealed as never)?.compileLog ?? ""));
  }
  const verdicts = new Map<string, string>();
  for (const { submission, verdict, sealed } of objects.filter(
    (each) => "testsDone" in each,
  ) as unknown as Statement[]) {
    const of = logged?.get(submission);
    if (sealed === undefined) verdicts.set(submission, verdict);
    if (sealed === undefined || of === undefined) continue;
    const resultKeys = channelsOf(of.problem, of.submitter).map((channel) => resultKeyOf(channel, submission));
    for (const key of [...keys, ...resultKeys]) {
      const opened = openFinding(sealed, key);
      if (opened !== undefined) verdicts.set(submission, opened.verdict);
    }
  }
  return { text: Buffer.concat(bytes).toString("latin1"), verdicts };
}
