/**
 * Builds a simulated contest's manifest from the scenario, and the member list if that gives one.
 *
 * Nodes are numbered: first the sages, then the participants, then the jurors. Each sage has a secret from which it
 * makes a hash chain. It reveals one link per session, as randomness for the beacon that draws the clusters.
 */
import { tipOf } from "../../sage/index.ts";
import {
  type Capabilities,
  hashOf,
  type NodeId,
  encodeMemberList,
  PROTOCOL,
  type MemberListCertificate,
  SIGNATURE_BYTES,
  type SignedMessage,
  type Signer,
  signManifest,
} from "../../protocol/model/index.ts";
import { Randomness } from "../engine/random.ts";
import { EPOCH_MS } from "../world/clock.ts";
import { plainManifest, plainProblem } from "./plain-manifest.ts";
import { GUEST_KEYS_FROM, nodeCount, nodesFrom, regionOf, type Scenario } from "./scenario.ts";
import { problemId, secretsOfProblem } from "./secrets.ts";
import { recoveryKeyOf } from "./standbys.ts";
import { entryOfKind, kindOf } from "./kinds.ts";

export const JUDGE_PROFILE = hashOf(new TextEncoder().encode("simulated judge"));
export const CAPABILITIES: Capabilities = { languages: ["cpp"], judgeProfile: JUDGE_PROFILE, slots: 1 };

/**
 * What a node registers. Its slots are how many submissions it judges at once, and its profile identifies its sandbox.
 */
export function capabilitiesOf({ machines, judgeProfile }: Scenario, node: number): Capabilities {
  const slots = machines?.[node]?.slots;
  const defaults =
    judgeProfile === undefined
      ? CAPABILITIES
      : { ...CAPABILITIES, judgeProfile: judgeProfile as Capabilities["judgeProfile"] };
  if (slots === undefined) return defaults;
  // A real node without slots registers no languages either.
  return { ...defaults, slots, languages: slots === 0 ? [] : defaults.languages };
}

/** The length of a sage's hash chain, which needs one link for each session. */
export function beaconLinks(scenario: Scenario): number {
  return Math.min(10_000, Math.ceil(scenario.durationMs / scenario.sessionMs) + 1);
}

export function beaconSecret(scenario: Scenario, sage: number): Uint8Array {
  return new Randomness(scenario.seed).stream(sage, "beacon-secret").bytes(32);
}

export { problemId };

export function drawManifest(scenario: Scenario, signerOf: (node: number) => Signer): SignedMessage {
  // Standbys and successors are appointed later, so the manifest does not name them.
  const sages = nodesFrom(0, scenario.sages).filter((node) => scenario.appointed?.[node] === undefined);
  const recoveryKey = recoveryKeyOf(scenario, signerOf)?.id;
  const idOf = (node: number): NodeId => signerOf(node).id;
  // A bundle is a problem's encrypted package. It is needed if nodes wait in a lobby for the keys, or if a machine is
  // removed: should that one have replaced the tests, the first bundle comes back.
  const hasBundles = scenario.lobby !== undefined || scenario.removal !== undefined;

  const manifest = plainManifest(idOf(0), {
    name: `simulated ${scenario.seed}`,
    ...(scenario.fallback === false ? { fallback: false } : {}),
    ...(recoveryKey === undefined ? {} : { recoveryKey }),
    ...(scenario.lobby && { startsAt: EPOCH_MS + scenario.lobby.startMs }),
    durationMs: scenario.durationMs,
    sessionMs: scenario.sessionMs,
    problems: nodesFrom(0, scenario.problems).map((index) =>
      plainProblem(problemId(index), {
        ...secretsOfProblem(scenario, index),
        ...(scenario.sourceBytesMax !== undefined && { sourceBytesMax: scenario.sourceBytesMax }),
        ...entryOfKind(kindOf(scenario, problemId(index))),
        sealedBundle: hasBundles ? hashOf(Uint8Array.of(index)) : null,
        submissionsMax: scenario.limits?.submissionsMax ?? null,
        label: String.fromCharCode(65 + (index % 26)) + (index < 26 ? "" : `${Math.floor(index / 26)}`),
      }),
    ),
    judgeProfile: capabilitiesOf(scenario, 0).judgeProfile,
    clusterSize: scenario.clusterSize,
    redundancy: scenario.redundancy,
    checksPercent: scenario.checksPercent,
    councilSize: scenario.councilSize,
    keepRegions: scenario.keepRegions ?? false,
    evaluators: scenario.evaluators,
    attemptsMax: scenario.attemptsMax,
    sages: sages.map((node) => ({ id: idOf(node), addresses: [] })),
    registration: {
      opensAt: null,
      closesAt: null,
      policy: "open",
      tokenHash: null,
      allowed: [],
      late: true,
      ...(scenario.fillsClusters ? { fillsClusters: true } : {}),
    },
    beacon: sages
      .map((node) => ({ sage: idOf(node), tip: tipOf(beaconSecret(scenario, node), beaconLinks(scenario)) }))
      .sort((a, b) => (a.sage < b.sage ? -1 : 1)),
    nonce: new Randomness(scenario.seed).stream(-1, "manifest").bytes(32),
    ...scenario.manifest,
  });

  // The scenario's scoring rules override the defaults.
  const { freezeMs = manifest.rules.freezeMs, feedback, limits } = scenario;
  return signManifest(signerOf(0), {
    ...manifest,
    rules: {
      ...manifest.rules,
      freezeMs,
      ...(feedback && { feedback }),
      ...(limits && { submissionIntervalMs: limits.intervalMs }),
      ...scenario.scoring?.rules,
    },
  });
}

/** The start of a contest with a given member list, in virtual time. */
const GIVEN_START_MS = 1500;

/** A member list of all nodes. It has no signatures, because nodes trust a member list that they are given. */
export function givenMemberList(scenario: Scenario, signerOf: (node: number) => Signer): MemberListCertificate {
  const members = nodesFrom(scenario.sages, nodeCount(scenario) - scenario.sages).map((node) => ({
    id: signerOf(node).id,
    displayName: `node ${node}`,
    role: node < scenario.sages + scenario.participants ? ("participant" as const) : ("juror" as const),
    capabilities: capabilitiesOf(scenario, node),
    region: regionOf(scenario, node),
  }));
  const guests = (scenario.guests ?? []).map((_, guest) => ({
    id: signerOf(GUEST_KEYS_FROM + guest).id,
    displayName: `guest ${guest}`,
  }));
  return {
    roster: encodeMemberList(
      {
        epoch: 0,
        startsAt: EPOCH_MS + GIVEN_START_MS,
        members: members.sort((a, b) => (a.id < b.id ? -1 : 1)),
        ...(guests.length === 0 ? {} : { guests: guests.sort((a, b) => (a.id < b.id ? -1 : 1)) }),
        absent: [],
        reveals: [],
      },
      PROTOCOL,
    ),
    ballot: 0,
    votes: [{ sage: signerOf(0).id, signature: new Uint8Array(SIGNATURE_BYTES) }],
  };
}
