/** Collects the checks that say whether a running node can take part. */
import { delay } from "../../../system/clock/index.ts";
import { FILE_ERRORS, logRoutine } from "../../../system/errors/index.ts";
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
import type { LanguageLoader } from "./language-loader.ts";
import type { NodeOptions } from "./options.ts";
import type { ProblemView } from "./problem-text.ts";

/** A machine that needs longer to load its languages is reported as not ready yet. */
const LOADING_MS_MAX = 45_000;
const STILL_LOADING: Check = {
  id: "sandbox",
  state: "wait",
  text: "the contest's languages are still loading",
  fix: "wait a minute; your node takes part meanwhile",
};

interface CheckedNode {
  readonly languages: Pick<LanguageLoader, "load" | "unloadUnlessExpected">;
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
  const { role } = machine.status();
  const expectation = {
    profile: node.state.live?.ledger.administration.upgrades.at(-1)?.judgeProfile ?? manifest?.judgeProfile ?? null,
    languages: manifest?.languages ?? LANGUAGES,
    slots: role === "sage" && !isSecretLevel(manifest ?? {}) ? 0 : node.state.config.capabilities.slots,
  };
  // A sage needs no self-test to be ready, but it judges when too few others are left, and it has the organizer's key.
  const isReserveJudge = role === "sage" && expectation.slots === 0 && settings.sandbox === "wasm";
  const judgeCheck = async (): Promise<Check> => {
    const timeout = delay(LOADING_MS_MAX, false, { ref: false });
    const isLoaded = await Promise.race([node.languages.load().then(() => true), timeout]);
    const check = isLoaded ? await sandboxCheck(contestPacks.sandbox, expectation) : STILL_LOADING;
    // A sandbox that cannot be opened has just failed the check.
    const unloading = node.languages.unloadUnlessExpected().catch(logRoutine(FILE_ERRORS, "unload the compilers"));
    if (isLoaded) await unloading;
    return check;
  };
  // This can take most of a minute, during which the contest may start, so the other checks come after it.
  const judging = isReserveJudge ? await isolationCheck() : await judgeCheck();
  const { phase } = machine.status();
  const problems = node.problems();
  const packs = contestPacks.progress();
  const toFetch = [...problems, ...packs].reduce(
    (sum, { chunksDone, chunksTotal }) => sum + chunksTotal - chunksDone,
    0,
  );
  const connected = network.peers().filter((peer) => peer.connected);
  const sages = new Set(node.sages().map(({ id }) => id));
  return readinessOf([
    runtimeCheck(expectation.slots),
    await diskCheck(settings.dataDirectory, toFetch * BUNDLE_CHUNK_BYTES),
    pathsCheck(node.connectivity(), connected.filter(({ id }) => sages.has(id)).length),
    clockCheck(await network.clocks()),
    node.reachability(),
    registrationCheck(role, phase, { ...machine.registration(), rejection }),
    bundlesCheck(problems, packs),
    judging,
  ]);
}
