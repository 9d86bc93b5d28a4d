/** Takes registrations over: into a contest that replaces theirs before the start, or from sages that are lost. */
import {
  ADMISSION_KIND,
  type ContestId,
  decodeBody,
  decodeMessage,
  encodeBody,
  encodeMessage,
  type NodeId,
  REGISTER_BYTES_MAX,
  type Signer,
  signMessage,
  type StoredRecord,
} from "../protocol/model/index.ts";
import { ADMISSION_KEY_PREFIX, ENROLLED, NO_CAPABILITIES, REMOVAL_KEY_PREFIX } from "./registration.ts";

/**
 * Signs a sage's stored admissions and bans again for `contest`. A withdrawal bears the node's own signature, so that
 * node is left out altogether, like those in `dropped`.
 */
export function inheritedRegistrations(
  records: readonly StoredRecord[],
  signer: Signer,
  contest: ContestId,
  dropped: ReadonlySet<NodeId>,
): readonly StoredRecord[] {
  const stored = records.flatMap(({ key, value }) => {
    const prefix = [ADMISSION_KEY_PREFIX, REMOVAL_KEY_PREFIX].find((each) => key.startsWith(each));
    const message = prefix === undefined ? undefined : decodeMessage(value, REGISTER_BYTES_MAX);
    return message === undefined ? [] : [{ key, message, node: key.slice(prefix?.length) as NodeId }];
  });
  const gone = new Set(dropped);
  for (const { message, node } of stored) if (message.signer === node) gone.add(node);
  return stored.flatMap(({ key, message: { kind, body }, node }) => {
    const team = kind === ADMISSION_KIND ? decodeBody(ADMISSION_KIND, body)?.team : undefined;
    if (gone.has(node) || (team !== undefined && gone.has(team))) return [];
    return [{ key, value: encodeMessage(signMessage(signer, contest, kind, body)) }];
  });
}

interface LostGuest {
  readonly node: NodeId;
  readonly displayName: string;
  /** Whether the organizers have given her that name, so that her browser cannot change it. */
  readonly isRenamed: boolean;
  readonly unofficial?: true;
  readonly division?: string;
}

/** It has the earliest date, so that the lost admission wins if another sage still has it. */
export function restoredAdmission(guest: LostGuest, signer: Signer, contest: ContestId): StoredRecord {
  const { node, displayName, isRenamed, unofficial, division = "" } = guest;
  const body = encodeBody(ADMISSION_KIND, {
    node,
    at: 0,
    displayName,
    role: "guest",
    capabilities: NO_CAPABILITIES,
    region: isRenamed ? ENROLLED : division,
    ...(unofficial && { unofficial }),
  });
  return { key: ADMISSION_KEY_PREFIX + node, value: encodeMessage(signMessage(signer, contest, ADMISSION_KIND, body)) };
}
