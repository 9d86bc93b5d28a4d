/** The part of a node's status that is about secrecy. */
import type { Manifest } from "../../protocol/model/index.ts";

export interface SecrecyStatus {
  readonly level: Manifest["evaluators"];
  /**
   * Whether this machine is a trusted judge. `requested`: it has the judges' invite, and the log does not name it yet.
   */
  readonly judge: "trusted" | "requested" | "no";
  /** Ids of the problems whose verdicts are based on pretests so far. */
  readonly pretests: readonly string[];
  /** Present if the pretests are just the samples. */
  readonly samplesOnly?: true;
  /** The index of the key that a guest's browser must encrypt for, by problem. Absent while all use their first. */
  readonly sourceKeys?: Readonly<Record<string, number>>;
  /** `withheld`: the contest is final, and the organizer keeps the keys. */
  readonly keys: "secret" | "withheld" | "published";
}
