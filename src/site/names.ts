/** Replaces the contestants' names and keys, and finds their names in sources and announcements. */
import { createHash } from "node:crypto";
import type { ArchivedContest, ContestRecord } from "../api/archive/index.ts";
import type { NodeId } from "../model/index.ts";
import { fastSigner } from "../node/identity/index.ts";

/** Shorter parts of a name, such as Max, are common in programs. They count only where they are capitalized. */
const DISTINCT_LENGTH = 4;
/** `AdaLovelace` and `ada_lovelace` have two words each. */
const WORD = /\p{Lu}[\p{Ll}\p{M}]+|\p{Lu}[\p{Lu}\p{M}]*(?!\p{Ll})|[\p{Ll}\p{Lo}\p{Lm}\p{M}]+/gu;
/** These scripts have no spaces between words. */
const UNSPACED = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]/u;
/** Names such as "Team 7" share these with everyone. */
const GENERIC: ReadonlySet<string> = new Set(["team", "the", "group", "contestant"]);

function folded(text: string): string {
  return text.normalize("NFKD").replaceAll(/\p{M}/gu, "").toLowerCase();
}

export class NameFinder {
  readonly #words = new Set<string>();
  readonly #unspaced = new Set<string>();

  constructor(names: Iterable<string>) {
    for (const name of names)
      for (const [word] of name.normalize("NFC").matchAll(WORD)) {
        if (word.length < 2 || GENERIC.has(folded(word))) continue;
        if (UNSPACED.test(word)) this.#unspaced.add(word);
        else this.#words.add(folded(word));
      }
  }

  isIn(text: string): boolean {
    return this.without(text) !== text.normalize("NFC");
  }

  /** A file's name has no keywords, so even a short name counts in any case. */
  isInFileName(name: string): boolean {
    return this.isIn(name) || this.isIn(name.replace(/\.[^.]*$/, "").toUpperCase());
  }

  without(text: string): string {
    let rest = text.normalize("NFC");
    for (const name of this.#unspaced) rest = rest.replaceAll(name, "…");
    return rest.replaceAll(WORD, (word) =>
      this.#words.has(folded(word)) && (word.length >= DISTINCT_LENGTH || !/^\p{Ll}/u.test(word)) ? "…" : word,
    );
  }
}

export class Pseudonyms {
  readonly finder: NameFinder;
  readonly #others = new Map<string, { readonly id: NodeId; readonly name: string }>();

  constructor({ contest, log, ledger }: ArchivedContest) {
    const { teams } = ledger.standings;
    const everyone = new Set([...teams.keys(), ...ledger.administration.disqualified.keys()]);
    const members = [...teams.values()].flatMap((team) => [team.displayName, ...(team.members ?? [])]);
    this.finder = new NameFinder([...members, ...[...everyone].flatMap((id) => log.names.get(id) ?? [])]);
    // The order of the keys says nothing about the alphabet or the class list. Numbers on the scoreboard have no gaps.
    const order = (id: NodeId): string => `${teams.has(id) ? 0 : 1}${sha256(contest + id).toString("hex")}`;
    const sorted = [...everyone].map((id) => [order(id), id] as const).toSorted(([a], [b]) => (a < b ? -1 : 1));
    for (const [index, [, id]] of sorted.entries())
      this.#others.set(id, { id: fastSigner(sha256(`contestant ${index}`)).id, name: `Contestant ${index + 1}` });
  }

  idOf(id: NodeId): NodeId {
    return this.#others.get(id)?.id ?? id;
  }

  /** A key identifies a person in every contest, so keys are replaced too. */
  apply(record: ContestRecord): ContestRecord {
    const without = (text: string): string => this.finder.without(text);
    const teams = record.teams.map(({ id, unofficial }) => ({
      id,
      displayName: this.#others.get(id)?.name ?? "",
      ...(unofficial && { unofficial }),
    }));
    const renamed: ContestRecord = {
      ...record,
      teams: teams.toSorted((a, b) => a.displayName.localeCompare(b.displayName, "en", { numeric: true })),
      notices: record.notices.map((notice) => ({ ...notice, text: without(notice.text) })),
      questions: record.questions.map((question) => ({
        ...question,
        answers: question.answers.map((answer) => ({
          ...answer,
          asked: answer.asked && without(answer.asked),
          text: answer.text && without(answer.text),
        })),
      })),
    };
    // Keys also appear as the names of fields, for example in the individual start times.
    const text = JSON.stringify(renamed).replaceAll(/\w{40,}/g, (word) => this.idOf(word as NodeId));
    return JSON.parse(text) as ContestRecord;
  }
}

function sha256(text: string): Buffer {
  return createHash("sha256").update(text).digest();
}
