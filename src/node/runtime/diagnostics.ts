/** Collects the checks that say whether a running node can take part. */
import type { ParticipantState } from "../../../sessions/index.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import { LANGUAGES } from "../../../protocol/model/index.ts";
import { isSecretLevel } from "../../../protocol/model/secrecy.ts";
import type { Settings } from "../config/index.ts";
import type { Connectivity, Libp2pNetwork } from "../network/index.ts";
import { BUNDLE_CHUNK_BYTES } from "../network/limits.ts";
import {
  bundlesCheck,
  type Check,
  clockCheck,
  diskCheck,
  isolationCheck,
  pathsCheck,
  type Readiness,
  readinessOf,
  registrationCheck,
  runtimeCheck,
  sandboxCheck,
} from "../readiness/index.ts";
import type { ContestPacks } from "./contest-packs.ts";
import type { NodeOptions } from "./options.ts";
import type { ProblemView } from "./problem-text.ts";

interface CheckedNode {
  readonly settings: Settings;
  readonly state: ParticipantState;
  problems(): readonly ProblemView[];
  sages(): NodeOptions["sages"];
  connectivity(): Connectivity;
  reachability(): Check;
}

interface NodeParts {
  readonly machine: NodeMachine;
  readonly network: Libp2pNetwork;
  readonly packs: ContestPacks;
  /** Why the organizer refused the registration, or null. */
  readonly rejection: string | null;
}

export async function checkReadiness(node: CheckedNode, parts: NodeParts): Promise<Readiness> {
  const { machine, network, packs: contestPacks, rejection } = parts;
  const { settings } = node;
  const manifest = machine.manifest();
  const { role, phase } = machine.status();
  const problems = node.problems();
  const packs = contestPacks.progress();
  const toFetch = [...problems, ...packs].reduce(
    (sum, { chunksDone, chunksTotal }) => sum + chunksTotal - chunksDone,
    0,
  );
  const connected = network.peers().filter((peer) => peer.connected);
  const sages = new Set(node.sages().map(({ id }) => id));
  const expectation = {
    profile: node.state.live?.ledger.administration.upgrades.at(-1)?.judgeProfile ?? manifest?.judgeProfile ?? null,
    languages: manifest?.languages ?? LANGUAGES,
    slots: role === "sage" && !isSecretLevel(manifest ?? {}) ? 0 : node.state.config.capabilities.slots,
  };
  // A sage needs no self-test to be ready, but it judges when too few others are left, and it has the organizer's key.
  const isReserveJudge = role === "sage" && expectation.slots === 0 && settings.sandbox === "wasm";
  return readinessOf([
    runtimeCheck(expectation.slots),
    await diskCheck(settings.dataDirectory, toFetch * BUNDLE_CHUNK_BYTES),
    pathsCheck(node.connectivity(), connected.filter(({ id }) => sages.has(id)).length),
    clockCheck(await network.clocks()),
    node.reachability(),
    registrationCheck(role, phase, { ...machine.registration(), rejection }),
    bundlesCheck(problems, packs),
    isReserveJudge ? await isolationCheck() : await sandboxCheck(contestPacks.sandbox, expectation),
  ]);
}
