/**
 * Takes an erased person's name out of comments. Those on marks are rewritten. Those on submissions are in the signed
 * log, like other answers, so the desk says which parts of them the organizer's machines leave out.
 */
import { hashOfText, type NodeId } from "../../../protocol/model/index.ts";
import { type QuestionView, questionsOf } from "../../../sessions/index.ts";
import type { ServiceNode } from "./node-info.ts";

type Range = [from: number, to: number];

const MASK = "[…]";
/** This many fit into one entry of the desk. In a text with more, the last range reaches to the last name. */
const RANGES_MAX = 200;
/** Scripts without capitals, such as Chinese, put no spaces around a name. */
const WORD_CHARACTER = String.raw`[\p{LC}\p{M}\p{N}]`;

export function hasComments(node: ServiceNode): boolean {
  return node.organizing.desk.section("comment").all().length > 0 || answersAt(node).length > 0;
}

/** `teams` are hers in this contest. A first name that she shares with someone here is masked only in texts to her. */
export async function maskName(node: ServiceNode, name: string, teams: readonly string[]): Promise<void> {
  const { desk, roster } = node.organizing;
  const others = (await roster.teams()).filter(({ id }) => !teams.includes(id));
  const shared = new Set(others.flatMap((team) => [team.name, ...partsOf(team.name)]));
  const rangesFor = (team: string, text: string): Range[] => {
    const isHers = (word: string): boolean => teams.includes(team) || !shared.has(word);
    // Letter case tells "Will" from "will", but a whole name of several words cannot be mistaken.
    const whole = isHers(name) && /\s/.test(name) ? rangesOf(name, text, "i") : [];
    return [...whole, ...[name, ...partsOf(name)].filter(isHers).flatMap((word) => rangesOf(word, text))];
  };

  const [comments, masks] = [desk.section("comment"), desk.section("mask")];
  const rewritten = comments.all().flatMap(([id, text]) => {
    const ranges = rangesFor(id.slice(0, id.indexOf("/")), text);
    return ranges.length === 0 ? [] : [comments.erasure(id, withMasks(text, joined(ranges)))];
  });
  const noted = answersAt(node).flatMap(({ team, text }) => {
    const [id, ranges] = [hashOfText(text), rangesFor(team, text)];
    return ranges.length === 0 ? [] : [masks.change(id, joined([...(masks.get(id) ?? []), ...ranges]))];
  });
  await desk.commit([...rewritten, ...noted]);
}

/** For a text of the log. */
export function masked({ organizing: { desk } }: ServiceNode, text: string): string {
  const masks = desk.section("mask");
  return masks.revision === 0 ? text : withMasks(text, masks.get(hashOfText(text)) ?? []);
}

export function withMaskedAnswers(node: ServiceNode, question: QuestionView): QuestionView {
  const answers = question.answers.map((answer) => ({ ...answer, text: answer.text && masked(node, answer.text) }));
  return { ...question, answers };
}

function answersAt({ state }: ServiceNode): readonly { readonly team: NodeId; readonly text: string }[] {
  return (state.live === null ? [] : questionsOf(state, state.live)).flatMap(({ asker, answers }) =>
    answers.flatMap(({ text }) => (text ? [{ team: asker, text }] : [])),
  );
}

/** Without initials, numbers and particles such as "de". */
function partsOf(name: string): readonly string[] {
  return name.split(/[\s,]+/).filter((part) => /^[\p{Lu}\p{Lo}].*[\p{L}\p{M}]$/u.test(part));
}

function rangesOf(word: string, text: string, flags = ""): Range[] {
  const spelling = word.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`).replaceAll(/\s+/g, String.raw`\s+`);
  const pattern = new RegExp(`(?<!${WORD_CHARACTER})${spelling}(?!${WORD_CHARACTER})`, `gu${flags}`);
  return Array.from(text.matchAll(pattern), ({ index, 0: found }) => [index, index + found.length]);
}

/** Sorted, and without overlaps. */
function joined(ranges: readonly Range[]): Range[] {
  const result: Range[] = [];
  for (const [from, to] of ranges.toSorted(([a], [b]) => a - b)) {
    const last = result.at(-1);
    if (last !== undefined && (from <= last[1] || result.length === RANGES_MAX)) last[1] = Math.max(last[1], to);
    else result.push([from, to]);
  }
  return result;
}

function withMasks(text: string, ranges: readonly Range[]): string {
  return ranges.reduceRight((rest, [from, to]) => rest.slice(0, from) + MASK + rest.slice(to), text);
}
