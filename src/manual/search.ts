/**
 * Full-text search, ranked with BM25. It scores passages (a paragraph, a list item or a table's row), because one row
 * of a long table is often the whole answer. A section appears once, with its best passage.
 */
import { type Page, plainText, type Section } from "./page.ts";
import { type Meaning, meaningOf, termsOf } from "./terms.ts";

export interface Match {
  readonly page: Page;
  readonly section: Section;
  readonly excerpt: string;
}

interface Passage {
  readonly text: string;
  readonly terms: readonly string[];
}

interface Entry {
  readonly page: Page;
  readonly section: Section;
  readonly passages: readonly Passage[];
  /** How much each term of the section counts in all of its passages. */
  readonly context: ReadonlyMap<string, number>;
}

/** A word of the question. */
interface Word {
  readonly meaning: Meaning;
  readonly rarity: number;
}

/** Anyone may search the guests' address, so a query's cost is bounded. */
const QUERY_LENGTH_MAX = 300;
const TERMS_MAX = 16;
const MATCHES_MAX = 10;
const EXCERPT_LENGTH_MAX = 260;

/** What a term is worth outside the passage, where one occurrence is worth 1. */
const WEIGHTS = { heading: 3, title: 0.7, section: 0.3 } as const;
/** What two words add if they stand together in the passage as in the question, as a share of the commoner one. */
const PHRASE_BONUS = 0.5;
/** BM25's k1: the lower it is, the less a repeated term adds. */
const SATURATION = 1.2;
/** In a passage with more terms than this, each counts for less. */
const USUAL_PASSAGE_TERMS = 20;

export class SearchIndex {
  readonly #entries: Entry[] = [];

  add(page: Page): void {
    for (const section of page.sections) {
      const passages = passagesOf(section.body).map((text) => ({ text, terms: termsOf(text) }));
      const context = new Map<string, number>();
      for (const term of passages.flatMap(({ terms }) => terms)) context.set(term, WEIGHTS.section);
      for (const term of termsOf(page.title)) context.set(term, WEIGHTS.title);
      for (const term of termsOf(section.heading)) context.set(term, WEIGHTS.heading);
      this.#entries.push({ page, section, passages, context });
    }
  }

  search(query: string): readonly Match[] {
    const terms = [...new Set(termsOf(query.slice(0, QUERY_LENGTH_MAX)))].slice(0, TERMS_MAX);
    const words = terms.map(meaningOf).map((meaning) => ({ meaning, rarity: this.#rarityOf(meaning) }));

    const scored = this.#entries
      .filter((entry) => words.some(({ meaning }) => mentions(entry, meaning)))
      .map((entry) => {
        const scores = entry.passages.map((passage) => scoreOf(passage, entry, words));
        const best = Math.max(0, ...scores);
        return { entry, text: entry.passages[scores.indexOf(best)]?.text ?? "", score: best * weightOf(entry.page) };
      });

    return scored
      .filter(({ score }) => score > 0)
      .sort((a, b) => b.score - a.score)
      .slice(0, MATCHES_MAX)
      .map(({ entry: { page, section }, text }) => ({ page, section, excerpt: shortened(text) }));
  }

  /** BM25's inverse document frequency, with sections as the documents. */
  #rarityOf(meaning: Meaning): number {
    const count = this.#entries.filter((entry) => mentions(entry, meaning)).length;
    return Math.log(1 + (this.#entries.length - count + 0.5) / (count + 0.5));
  }
}

function mentions({ context }: Entry, meaning: Meaning): boolean {
  return [...meaning.keys()].some((term) => context.has(term));
}

function scoreOf({ terms }: Passage, { context }: Entry, words: readonly Word[]): number {
  // A passage of three words is no better an answer than one of twenty.
  const dilution = 0.5 + 0.5 * Math.max(1, terms.length / USUAL_PASSAGE_TERMS);
  const scoreOfTerm = (term: string): number => {
    if (!context.has(term)) return 0;
    const frequency = terms.filter((other) => other === term).length / dilution + (context.get(term) ?? 0);
    return frequency / (frequency + SATURATION);
  };

  let score = 0;
  for (const { meaning, rarity } of words)
    score += rarity * Math.max(...Array.from(meaning, ([term, weight]) => weight * scoreOfTerm(term)));

  for (const [index, second] of words.entries()) {
    const first = words[index - 1];
    if (first !== undefined && hasPhrase(terms, first, second))
      score += PHRASE_BONUS * Math.min(first.rarity, second.rarity);
  }
  return score;
}

function hasPhrase(terms: readonly string[], first: Word, second: Word): boolean {
  return terms.some((term, index) => first.meaning.has(term) && second.meaning.has(terms[index + 1] ?? ""));
}

/** Most readers want the guide, although the internals and the history repeat a term more often. */
function weightOf({ file }: Page): number {
  if (/\/(?:guides|tutorials)\//.test(file)) return 1.15;
  return /\/internals\/|\/releases|\/performance|ARCHITECTURE|CHANGELOG|CONTRIBUTING/.test(file) ? 0.6 : 1;
}

/** Drops the tables' headers, and splits at blank lines, table rows and list items. */
function passagesOf(markdown: string): readonly string[] {
  return markdown
    .replaceAll(/^\|.*\n\|[-|: ]+\|$/gm, "")
    .split(/\n\n|\n(?=\| |- |\d+\. )/)
    .map((block) => plainText(block.trim().replaceAll(/^[|-] | \|$/g, "")).replaceAll(" | ", " — "))
    .filter((text) => text !== "");
}

function shortened(text: string): string {
  return text.length <= EXCERPT_LENGTH_MAX ? text : `${text.slice(0, EXCERPT_LENGTH_MAX).replace(/ \S*$/, "")} …`;
}
