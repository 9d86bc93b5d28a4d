/** `join --name` again before the start: real participants' machines and a real sage's in the simulator's world. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { SageReply } from "../../../sage/index.ts";
import type { Notice, ParticipantConfig, ParticipantState } from "../../../sessions/index.ts";
import type { Signer } from "../../../protocol/model/index.ts";
import { verifier } from "../../support/signers.ts";
import { contestOf, PROFILE, signerOf, STARTS_AT } from "../support/contest.ts";
import { TestWorld } from "../support/world.ts";

const SAGE = signerOf(1000);
const [ada, bea] = [signerOf(50), signerOf(51)];
const NODES = [SAGE, ada, bea];

class Registration {
  readonly notices: Notice[] = [];
  readonly #names = new Map<Signer, string | null>();
  readonly #world: TestWorld;

  constructor() {
    const { contest, message: manifest } = contestOf(3);
    const configOf = (signer: Signer): ParticipantConfig => {
      const name = this.#names.get(signer) ?? null;
      return {
        contest,
        signer,
        verifier,
        seed: 5n,
        secretBytes: (length) => new Uint8Array(length),
        role: signer === SAGE ? "sage" : "participant",
        displayName: name ?? `node ${signer.id.slice(-6)}`,
        isNameChosen: name !== null,
        token: null,
        region: "",
        addresses: [],
        capabilities: { languages: ["cpp"], judgeProfile: PROFILE, slots: 1 },
        sages: [SAGE.id],
        ...(signer === SAGE ? { manifest } : {}),
      };
    };
    const sage = {
      signer: SAGE,
      verifier,
      seed: 7n,
      manifest,
      addresses: [],
      chain: [],
      openAtRegistered: null,
      leadMs: 5000,
      problemKeys: [],
    };
    this.#world = new TestWorld(
      NODES.map((signer) => ({ config: () => configOf(signer), ...(signer === SAGE ? { sage } : {}) })),
      { beginsAt: STARTS_AT - 3_600_000 },
    );
    this.#world.onNotice((node, notice) => void (node > 0 && this.notices.push(notice)));
    this.#world.world.start(0);
  }

  /** Restarts a node from its store. `name` is null if its owner gives none. */
  start(signer: Signer, name: string | null): ParticipantState {
    const node = NODES.indexOf(signer);
    this.#names.set(signer, name);
    this.#world.world.crash(node);
    this.#world.world.start(node);
    this.#world.wait(15_000);
    return this.#world.state(node);
  }

  names(): readonly string[] {
    const [reply] = this.#world.command(0, { type: "registrations" }) as readonly unknown[] as readonly SageReply[];
    assert.ok(reply?.type === "registrations");
    return reply.registrations.map(({ displayName }) => displayName).sort();
  }
}

test("renaming: another name at a later start is registered; without one the registered name stays", () => {
  const registration = new Registration();
  assert.equal(registration.start(ada, "Ada").admission?.displayName, "Ada");
  assert.equal(registration.start(ada, "Ada L.").admission?.displayName, "Ada L.");
  assert.deepEqual(registration.names(), ["Ada L."]);
  assert.equal(registration.start(ada, null).admission?.displayName, "Ada L.");
  // The old name is free again.
  registration.start(bea, "Ada");
  assert.deepEqual(registration.names(), ["Ada", "Ada L."]);
});

test("renaming: to a name that is taken: the node stays registered as it was, and its owner is told once", () => {
  const registration = new Registration();
  registration.start(ada, "Ada");
  registration.start(bea, "Bea");
  registration.notices.length = 0;
  assert.equal(registration.start(bea, "ada").admission?.displayName, "Bea");
  assert.deepEqual(registration.names(), ["Ada", "Bea"]);
  const told = registration.notices.filter(({ type }) => type !== "contest-known");
  assert.deepEqual(told, [
    {
      type: "name-refused",
      name: "ada",
      stays: "Bea",
      reason: "the name ada is taken; choose another one with --name",
    },
  ]);
});
