/** A small contest for tests: fixed keys, a signed manifest, an agreed member list. */
import {
  codec,
  contestIdOf,
  hashOf,
  type Instant,
  type Manifest,
  type MemberList,
  type MemberListCertificate,
  memberList,
  type Signer,
  signManifest,
} from "../../../protocol/model/index.ts";
import { plainManifest, plainProblem } from "../../../sim/contest/plain-manifest.ts";
import { fastSigner } from "../../../src/node/identity/fast-crypto.ts";

export const STARTS_AT = 1_800_000_000_000 as Instant;
export const PROFILE = hashOf(new TextEncoder().encode("profile"));

/** The n-th test key; always the same. */
export function signerOf(number: number): Signer {
  const secret = new Uint8Array(32);
  new DataView(secret.buffer).setUint32(28, number + 1);
  return fastSigner(secret);
}

export function manifestOf(overrides: Partial<Manifest> = {}): Manifest {
  return plainManifest(signerOf(1000).id, {
    name: "test contest",
    problems: [plainProblem("hello", { name: "Hello", expectedCostMs: 1000 })],
    judgeProfile: PROFILE,
    ...overrides,
  });
}

/** `evaluating`: so many of them; the others only take part. */
export function memberListOf(members: readonly Signer[], evaluating = members.length): MemberList {
  return {
    epoch: 0,
    startsAt: STARTS_AT,
    members: members
      .map(({ id }, index) => ({
        id,
        displayName: `team ${index}`,
        role: "participant" as const,
        capabilities: { languages: index < evaluating ? ["cpp" as const] : [], judgeProfile: PROFILE, slots: 1 },
        region: "",
      }))
      .sort((a, b) => (a.id < b.id ? -1 : 1)),
    absent: [],
    reveals: [],
  };
}

export function contestOf(size: number, overrides: Partial<Manifest> = {}, evaluating = size) {
  const signers = Array.from({ length: size }, (_, index) => signerOf(index));
  const manifest = manifestOf(overrides);
  const message = signManifest(signerOf(1000), manifest);
  const contest = contestIdOf(message);
  const agreed = memberListOf(signers, evaluating);
  const encoded = codec.encode(memberList, agreed);
  const certificate: MemberListCertificate = {
    roster: encoded,
    ballot: 0,
    votes: [{ sage: signerOf(1000).id, signature: new Uint8Array(64) }],
  };
  return { signers, manifest, message, contest, roster: agreed, rosterHash: hashOf(encoded), certificate };
}
