/** A network of participants that remembers who sent what. */
import type { ParticipantConfig, ParticipantState } from "../../../sessions/index.ts";
import { type Effect, hashOf, type JudgeResult } from "../../../protocol/model/index.ts";
import { fastVerifier } from "../../../src/node/identity/fast-crypto.ts";
import { contestOf, PROFILE } from "./contest.ts";
import { TestWorld } from "./world.ts";

type Contest = ReturnType<typeof contestOf>;

/** What the node of `contest.signers[index]` is given. */
export function configOf(contest: Contest, index: number): ParticipantConfig {
  const signer = contest.signers[index];
  if (signer === undefined) throw new RangeError(`there is no node ${index}`);
  return {
    contest: contest.contest,
    signer,
    verifier: fastVerifier,
    seed: BigInt(index + 7),
    secretBytes: (length) => new Uint8Array(length).fill(index),
    role: "participant",
    displayName: `team ${index}`,
    token: null,
    region: "",
    addresses: [],
    capabilities: { languages: ["cpp"], judgeProfile: PROFILE, slots: 1 },
    sages: contest.manifest.sages.map((sage) => sage.id),
    manifest: contest.message,
    roster: contest.certificate,
  };
}

interface Line {
  readonly at: number;
  readonly node: number;
  readonly effects: readonly Effect[];
}

export class TestNetwork extends TestWorld {
  readonly contest: Contest;
  readonly #lines: Line[] = [];

  constructor(size: number, evaluating = size) {
    const contest = contestOf(size, {}, evaluating);
    super(
      contest.signers.map((_, index) => ({ config: () => configOf(contest, index) })),
      { judge: () => ({ type: "judged", result: ACCEPTED }) },
    );
    this.contest = contest;
    this.observe({
      stepped: ({ index }, _event, effects) => void this.#lines.push({ at: this.now, node: index, effects }),
    });
    this.startAll();
  }

  get nodes(): readonly ParticipantState[] {
    return this.contest.signers.map((_, index) => this.state(index));
  }

  /** Who was sent a message of this kind by a node, as often as it was. */
  receivers(kind: string, node: number, from: number): readonly string[] {
    return this.#lines
      .filter((line) => line.node === node && line.at >= from)
      .flatMap(({ effects }) =>
        effects.flatMap((each) => (each.type === "send" && each.message.kind === kind ? [this.#name(each.to)] : [])),
      );
  }

  #name(id: string): string {
    const index = this.contest.signers.findIndex((signer) => signer.id === id);
    return index < 0 ? "sage" : `n${index}`;
  }
}

const ACCEPTED: JudgeResult = {
  verdict: "AC",
  scoreMicros: 1_000_000,
  tests: [{ id: "secret/1", verdict: "AC", cost: 5, memoryBytes: 1000 }],
  compileLog: "",
  digest: hashOf(new TextEncoder().encode("accepted")),
};
