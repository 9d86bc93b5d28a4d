/** A small machine to test the world with: counts what it hears, stores before it answers, echoes, ticks. */
import {
  type Effect,
  type Event,
  type NodeId,
  type SignedMessage,
  type Signer,
  signMessage,
  type StepResult,
  type Validity,
} from "../../../protocol/model/index.ts";
import type { Blueprint, Boot, Machine } from "../../../sim/index.ts";

export interface Heard {
  readonly at: number;
  readonly type: string;
  readonly from?: NodeId;
  readonly text?: string;
}

export function message(signer: Signer, text: string): SignedMessage {
  return signMessage(signer, undefined, "toy", new TextEncoder().encode(text));
}

export function textOf(from: SignedMessage): string {
  return new TextDecoder().decode(from.body);
}

/** Effects alone: every message is accepted. */
export type Reaction = readonly Effect[] | StepResult;

const ACCEPTED: Validity = { outcome: "accept", code: "ok" };

/**
 * Reacts to each event with the given function, and records it in `heard`, which the test owns and so survives crashes.
 */
export function toy(
  signer: Signer,
  heard: Heard[],
  react: (event: Event, boot: Boot) => Reaction = () => [],
): Blueprint {
  return {
    id: signer.id,
    boot(boot): Machine {
      return {
        step(event) {
          heard.push({
            at: event.at,
            type: event.type,
            ...(event.type === "message-received" ? { from: event.from, text: textOf(event.message) } : {}),
            ...(event.type === "timer-fired" ? { text: event.timer } : {}),
          });
          const reaction = react(event, boot);
          if ("effects" in reaction) return reaction;
          return { effects: reaction, validity: event.type === "message-received" ? ACCEPTED : null };
        },
        checkInvariants() {},
      };
    },
  };
}
