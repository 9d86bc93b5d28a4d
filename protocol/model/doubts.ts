/** The steps that no merge can undo, and the reasons not to take one yet (protocol.md §10, "The guard"). */
import { counted } from "./words.ts";
import { minuteText } from "./time.ts";
import type { NodeId } from "./ids.ts";

/** What each step puts at risk if this machine's log is incomplete. */
const LOSSES = {
  "final-tests": "If the contest was extended elsewhere, the final tests would end it early and could be revealed",
  unfreeze: "If the contest was extended elsewhere, teams that still compete would see the hidden results",
  finalize: "Submissions and commands that were accepted elsewhere would not count",
  "publish-keys": "Teams that still compete elsewhere would get the tests and everyone's programs",
} as const;

export type GuardedStep = keyof typeof LOSSES;

export function isGuarded(command: string): command is GuardedStep {
  return Object.hasOwn(LOSSES, command);
}

/** Why this machine's log may be incomplete. Replies list these reasons in their field `doubts`. */
export type ReasonToWait =
  /** Another organizer's machine has not answered, or has something that this machine's log lacks. */
  | { readonly type: "silent" | "ahead"; readonly node: NodeId; readonly name: string }
  /** A removed machine has not reported since, and neither has everyone who may have been in its room. */
  | { readonly type: "removed"; readonly node: NodeId; readonly name: string }
  /**
   * This machine or another took the contest over at that time, and no earlier one has confirmed this log. With
   * `isNewStandby`, there was no takeover: this machine became a standby then.
   */
  | { readonly type: "restored"; readonly at: number; readonly isNewStandby?: true }
  /** This machine or another continued from a copy, or after a loss, and the members have not confirmed its log. */
  | { readonly type: "copied"; readonly at: number }
  /** So many members of the council of that time are unheard that they may have continued on their own. */
  | { readonly type: "council"; readonly count: number; readonly at: number }
  | { readonly type: "members"; readonly reachable: number; readonly members: number }
  /** Commands of a removed machine wait for a decision. One of them may be an extension. */
  | { readonly type: "held"; readonly count: number }
  /** This machine is repairing a fork. */
  | { readonly type: "merging" };

/** What a person's confirmation covers. Figures may change, and a council is part of the members. */
export function reasonOf(doubt: ReasonToWait): string {
  if ("node" in doubt) return `${doubt.type}/${doubt.node}`;
  return doubt.type === "council" ? "members" : doubt.type;
}

/** A person's or a script's decision to take a step although the guard has doubts. */
export interface Overruling {
  readonly force?: boolean;
  /** Limits `force` to these reasons, which a person was shown. A script cannot be asked again, and leaves it out. */
  readonly despite?: readonly string[];
}

/** A person has said yes to these doubts. */
export function overruling(doubts: readonly ReasonToWait[]): Overruling {
  return doubts.length === 0 ? {} : { force: true, despite: doubts.map(reasonOf) };
}

export function areAccepted(doubts: readonly ReasonToWait[], despite: readonly string[] = []): boolean {
  return doubts.every((doubt) => despite.includes(reasonOf(doubt)));
}

export function doubtText(doubt: ReasonToWait): string {
  switch (doubt.type) {
    case "silent":
      return `the organizer's machine "${doubt.name}" does not answer`;
    case "ahead":
      return `the organizer's machine "${doubt.name}" has submissions or commands that have not arrived here yet`;
    case "removed":
      return `the removed machine "${doubt.name}" may have submissions or commands that have not arrived here`;
    case "restored":
      if (doubt.isNewStandby === true)
        return `this machine became a standby at ${minuteText(doubt.at)}, and no other machine has confirmed yet that its data is complete`;
      return `an organizer's machine took the contest over at ${minuteText(doubt.at)}, and this one may lack what other nodes or browsers have from before`;
    case "copied":
      return `an organizer's machine continued from copied or incomplete data at ${minuteText(doubt.at)}, and this one may lack what other nodes or browsers have from before`;
    case "council":
      return `${counted(doubt.count, "machine")} that kept the contest's log until ${minuteText(doubt.at)} cannot be reached, and may have accepted more submissions`;
    case "members":
      if (doubt.members === 1) return "this machine cannot reach the contest's only other machine";
      return `this machine can reach only ${doubt.reachable} of the contest's ${doubt.members} machines`;
    case "held":
      return `${counted(doubt.count, "command")} of a removed machine must be confirmed or discarded (dikast decide)`;
    case "merging":
      return "this machine is still merging the two parts of the contest after an outage";
  }
}

export function refusalText(step: GuardedStep, doubts: readonly ReasonToWait[]): string {
  const refusal = `${doubts.map(doubtText).join("; ")}. ${LOSSES[step]}, and that cannot be undone`;
  // The other reasons name what is missing. With browsers alone, these two never go away, so a person has to judge.
  if (!doubts.some(({ type }) => type === "restored" || type === "copied")) return refusal;
  const advice = `${refusal}. If the contest ran on after this machine's data was saved, first connect the other machines, and open the contest once in every browser that was used`;
  if (!doubts.some(({ type }) => type === "copied")) return advice;
  return `${advice}. If the data was only moved, run \`dikast repair --original\` on that machine`;
}
