/**
 * Digests all that the simulated nodes of one test file do and show. The simulator's own trace hash has only the order
 * of the steps, and must stay as it was released.
 */
import { inspect } from "node:util";
import { crc32 } from "node:zlib";
import type { Effect, SignedMessage, Validity } from "../../protocol/model/index.ts";
import { COVERED } from "../../protocol/model/messages/batch.ts";
import type { ParticipantState } from "../../sessions/index.ts";
import type { ContestMachine } from "../../sim/contest/nodes.ts";
import { fingerprint, TraceHash } from "../../sim/engine/trace.ts";
import type { Host } from "../../sim/world/host.ts";
import { World } from "../../sim/world/world.ts";
import { ledgerOf, viewsOf } from "./run-views.ts";

/** The last bits of a fraction may depend on the platform's mathematical library. */
const FRACTION_STEPS = 1024;
/** In a larger world, the final views are taken from this many nodes, evenly spread. */
const VIEWED_NODES_MAX = 4;
/** Views are also taken at the 1st, 4th, 16th, … notice of each type, so that rare situations are seen too. */
const NOTICE_SPACING = 4;

let current: RunDigest | undefined;

// Tests create their worlds in many ways, and every step of every world passes through this method.
// oxlint-disable-next-line typescript/unbound-method -- it is called with its world below
const { stepped } = World.prototype;
World.prototype.stepped = function (this: World, host, event, effects, validity): void {
  current?.addStep(this, host, effects, validity);
  stepped.call(this, host, event, effects, validity);
};

export function beginDigest(): RunDigest {
  current = new RunDigest();
  return current;
}

class RunDigest {
  readonly #hash = new TraceHash();
  readonly #textWords = new Map<string, number>();
  readonly #notices = new Map<string, { count: number; next: number }>();
  #world: World | undefined;
  #fault: string | undefined;

  addStep(world: World, host: Host, effects: readonly Effect[], validity: Validity | null): void {
    if (world !== this.#world) this.#switchTo(world);
    if (validity !== null) this.#hash.add(mix(this.#textWord(validity.outcome), this.#textWord(validity.code)));
    let isViewDue = false;
    for (const effect of effects) {
      this.#hash.add(this.#effectWord(effect));
      if (effect.type === "notify" && this.#countNotice(effect.notice.type)) isViewDue = true;
    }
    if (isViewDue) this.#addView(host, viewsOf);
  }

  /** `digest` is null if no world has run. `fault` describes the first error that a view threw. */
  end(): { readonly digest: string | null; readonly fault: string | undefined } {
    this.#switchTo(undefined);
    current = undefined;
    return { digest: this.#hash.length === 0 ? null : this.#hash.digest, fault: this.#fault };
  }

  /** Nothing announces the end of a world, so its final state is taken when the next one runs. */
  #switchTo(next: World | undefined): void {
    const world = this.#world;
    this.#world = next;
    if (world === undefined) return;
    this.#hash.add(this.#textWord(world.trace.digest));
    const running = world.hosts.filter(({ machine }) => machine !== undefined);
    const spacing = Math.ceil(running.length / VIEWED_NODES_MAX);
    for (const [index, host] of running.entries()) {
      if (index % spacing === 0) this.#addView(host, viewsOf);
      if (index === 0) this.#addView(host, ledgerOf);
    }
    this.#textWords.clear();
  }

  #countNotice(type: string): boolean {
    let seen = this.#notices.get(type);
    if (seen === undefined) this.#notices.set(type, (seen = { count: 0, next: 1 }));
    seen.count += 1;
    if (seen.count < seen.next) return false;
    seen.next *= NOTICE_SPACING;
    return true;
  }

  #addView({ machine }: Host, view: (state: ParticipantState) => unknown): void {
    const state = (machine as Partial<ContestMachine> | undefined)?.participant;
    if (state === undefined) return;
    try {
      this.#hash.add(this.#word(view(state), new Map()));
    } catch (error) {
      // The test that happens to be running did not ask for this view, and must not fail because of it.
      this.#fault ??= inspect(error);
    }
  }

  /** Nearly all effects are messages and timers, which have a short cut. */
  #effectWord(effect: Effect): number {
    if (effect.type === "send") return mix(this.#textWord(effect.to), messageWord(effect.message));
    if (effect.type === "publish") return messageWord(effect.message);
    if (effect.type === "set-timer") return mix(this.#textWord(effect.timer), numberWord(effect.at));
    return this.#word(effect, undefined);
  }

  /** Views and ledgers refer to one object from many places, also in circles. `known` has those that were visited. */
  #word(value: unknown, known: Map<object, number> | undefined): number {
    if (typeof value === "string") return this.#textWord(value);
    if (typeof value === "number") return numberWord(value);
    if (typeof value === "boolean" || typeof value === "bigint") return this.#textWord(String(value));
    if (typeof value !== "object" || value === null) return value === null ? 1 : 0;
    if (ArrayBuffer.isView(value)) return crc32(value as Uint8Array, 2) | 0;
    let word = known?.get(value);
    if (word !== undefined) return word;
    word = 3;
    known?.set(value, word);
    if (Symbol.iterator in value) {
      for (const item of value as Iterable<unknown>) word = mix(word, this.#word(item, known));
    } else {
      // A sum does not depend on the order of the fields.
      for (const name of Object.keys(value)) {
        const field = (value as Record<string, unknown>)[name];
        if (field !== undefined) word = (word + mix(this.#textWord(name), this.#word(field, known))) | 0;
      }
    }
    known?.set(value, word);
    return word;
  }

  #textWord(text: string): number {
    let word = this.#textWords.get(text);
    if (word === undefined) this.#textWords.set(text, (word = crc32(text, 4) | 0));
    return word;
  }
}

/** A signature depends on the whole message, and is much shorter. */
function messageWord({ body, signature }: SignedMessage): number {
  return signature === COVERED ? crc32(body) | 0 : fingerprint(signature);
}

function numberWord(value: number): number {
  if (!Number.isFinite(value)) return crc32(String(value)) | 0;
  const steps = Math.round(value * FRACTION_STEPS);
  return mix(steps | 0, Math.floor(steps / 2 ** 32) | 0);
}

function mix(first: number, second: number): number {
  const word = Math.imul(Math.imul(first ^ 0x9e3779b9, 0x85ebca6b) + second, 0xc2b2ae35);
  return word ^ (word >>> 15);
}
