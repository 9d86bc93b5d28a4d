/** Replaces the contestants' names and keys, and finds their names in sources and announcements. */
import { createHash } from "node:crypto";
import type { ArchivedContest, ContestRecord } from "../api/archive/index.ts";
import { visibleTo } from "../../protocol/contest/index.ts";
import type { NodeId } from "../../protocol/model/index.ts";
import { isPseudonym } from "../classroom/store/index.ts";
import { fastSigner } from "../node/identity/index.ts";

/** Shorter parts of a name, such as Max, are common in programs. They count only where they are capitalized. */
const DISTINCT_LENGTH = 4;
const ENDING_LENGTH_MAX = 3;
/** `AdaLovelace` and `ada_lovelace` have two words each. */
const WORD = /\p{Lu}[\p{Ll}\p{M}]+|\p{Lu}[\p{Lu}\p{M}]*(?!\p{Ll})|[\p{Ll}\p{Lo}\p{Lm}\p{M}]+/gu;
/** These scripts have no spaces between words. */
const UNSPACED = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]/u;
/** Names such as "Team 7" share these with everyone. */
const GENERIC: ReadonlySet<string> = new Set(["team", "the", "group", "contestant"]);
/** How people write these letters on a keyboard that lacks them. */
const SPELLED_OUT: Readonly<Record<string, string>> = { ä: "ae", ö: "oe", ü: "ue", å: "aa", ø: "oe" };
/** Unicode does not decompose these. */
const PLAIN: Readonly<Record<string, string>> = { ß: "ss", æ: "ae", œ: "oe", ø: "o", ł: "l", đ: "d", ı: "i" };

function folded(text: string): string {
  return respelled(text.normalize("NFKD").replaceAll(/\p{M}/gu, ""), PLAIN);
}

function respelled(text: string, letters: Readonly<Record<string, string>>): string {
  return text.toLowerCase().replaceAll(/[^a-z]/g, (letter) => letters[letter] ?? letter);
}

const isCapitalized = (word: string): boolean => !/^\p{Ll}/u.test(word);

export class NameFinder {
  readonly #words = new Set<string>();
  readonly #unspaced = new Set<string>();

  constructor(names: Iterable<string>) {
    for (const name of [...names].filter((each) => !isPseudonym(each)))
      for (const [word] of name.normalize("NFC").matchAll(WORD)) {
        if (word.length < 2 || GENERIC.has(folded(word))) continue;
        if (UNSPACED.test(word)) this.#unspaced.add(word);
        else this.#words.add(folded(word)).add(folded(respelled(word, SPELLED_OUT)));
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
    return rest.replaceAll(WORD, (word) => (this.#isName(word) ? "…" : word));
  }

  /** The names in a text, and the words that could be one with another ending, such as Adas, Kowalskiego or Ивану. */
  suspectsIn(text: string): readonly string[] {
    const composed = text.normalize("NFC");
    const words = [...new Set(composed.match(WORD))].filter((word) => this.#isName(word) || this.#isInflected(word));
    return [...words, ...[...this.#unspaced].filter((name) => composed.includes(name))];
  }

  #isName(word: string): boolean {
    const spellings = [folded(word), folded(respelled(word, SPELLED_OUT))];
    const owners = word.length > DISTINCT_LENGTH ? spellings.map((each) => each.replace(/s$/, "")) : [];
    const isDistinct = word.length >= DISTINCT_LENGTH || isCapitalized(word);
    return isDistinct && [...spellings, ...owners].some((each) => this.#words.has(each));
  }

  #isInflected(word: string): boolean {
    if (word.length < DISTINCT_LENGTH || !isCapitalized(word)) return false;
    const plain = folded(word);
    return [...this.#words].some((name) => {
      if (name.length < DISTINCT_LENGTH) return plain === `${name}s`;
      const stem = name.length > DISTINCT_LENGTH ? name.slice(0, -1) : name;
      return plain.startsWith(stem) && plain.length <= name.length + ENDING_LENGTH_MAX;
    });
  }
}

export class Pseudonyms {
  readonly finder: NameFinder;
  readonly #others = new Map<string, { readonly id: NodeId; readonly name: string }>();

  /** `names` are those that the log does not have. */
  constructor({ contest, log, ledger }: ArchivedContest, names: readonly string[] = []) {
    const { teams } = ledger.standings;
    const everyone = new Set([...teams.keys(), ...ledger.administration.disqualified.keys()]);
    const members = [...teams.values()].flatMap((team) => [team.displayName, ...(team.members ?? [])]);
    this.finder = new NameFinder([...names, ...members, ...[...everyone].flatMap((id) => log.names.get(id) ?? [])]);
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
    const teams = record.teams.map((team) => ({
      ...visibleTo("anonymized", "team", team),
      id: team.id,
      displayName: this.#others.get(team.id)?.name ?? "",
    }));
    const { check } = record;
    const differences = (check?.differences ?? []).map(({ team, displayName: _name, reason, ...rest }) => {
      const other = team && this.#others.get(team);
      return { ...rest, ...(other && { team, displayName: other.name }), ...(reason && { reason: without(reason) }) };
    });
    const renamed: ContestRecord = {
      ...record,
      ...(check && { check: { ...check, differences } }),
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
