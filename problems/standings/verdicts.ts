/** The abbreviations of other judges, as dikast's verdicts. */
import { type Verdict, VERDICTS } from "../../protocol/model/verdict.ts";
import { quoted } from "./contest.ts";

const SPELLINGS: Readonly<Record<Verdict, string>> = {
  AC: "AC OK FB APE",
  // RJ is a rejection whose reason is not published.
  WA: "WA RJ PE NO NOUT OFE IOF EO PT",
  TLE: "TLE TL WTL IL ILE IDLE",
  MLE: "MLE ML",
  OLE: "OLE OL",
  RE: "RE RT RTE SV IF",
  CE: "CE CTL",
  // These are still pending or frozen, or the judge failed. They are read as no verdict.
  JE: "? ?? FZ JE UKE FL CS SE",
};

const VERDICT_OF = new Map(
  VERDICTS.flatMap((verdict) => SPELLINGS[verdict].split(" ").map((word) => [word, verdict === "JE" ? null : verdict])),
);
/** A note names this many unknown words. */
const UNKNOWN_MAX = 5;

/** Remembers the words that it does not know, so that they can be reported. */
export class VerdictReader {
  readonly #unknown = new Set<string>();

  read(word: string | null | undefined): Verdict | null {
    if (word === null || word === undefined || word === "") return null;
    const verdict = knownVerdict(word);
    if (verdict === undefined && this.#unknown.size < UNKNOWN_MAX) this.#unknown.add(word);
    return verdict ?? null;
  }

  notes(): readonly string[] {
    const words = [...this.#unknown].map(quoted).join(", ");
    return words === "" ? [] : [`These verdicts are unknown, and count as missing: ${words}.`];
  }
}

/** Null if the word says that there is no verdict, and undefined if it is unknown. */
export function knownVerdict(word: string): Verdict | null | undefined {
  return VERDICT_OF.get(word.toUpperCase());
}
