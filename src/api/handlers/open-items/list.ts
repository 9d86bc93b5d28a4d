/** The one list of everything that could still change a rank or a grade. No view has a list of its own. */
import { logOf, reviewOf } from "../../../../sessions/index.ts";
import { type Choice, type OpenItem, type OpenKind, phraseText, UNFOLDED_ITEMS_MAX } from "../../views/index.ts";
import { classroomOf } from "../classroom.ts";
import { marksAt } from "../marks.ts";
import type { ServiceNode } from "../node-info.ts";
import { outdatedResults } from "../result-check.ts";
import { isClosed } from "./closed.ts";
import {
  clockItems,
  decisionItems,
  lateFactItems,
  machineItems,
  markItems,
  splitItems,
  timeItems,
} from "./conflicts.ts";
import { type Item, idOf, type Plan, publicIdOf, type Situation } from "./item.ts";
import { judgingItems } from "./judging.ts";
import { missingItems } from "./missing.ts";
import { previewOf } from "./preview.ts";
import { workItems } from "./work.ts";
import { nameOf } from "../jury.ts";
import { absenceItems } from "./absences.ts";

/** Each preview ranks everyone again. A list goes through no more submissions and teams than this for all of them. */
const PREVIEW_WORK_MAX = 20_000;
/** The page folds away all but the first items of each kind, so the others get a smaller share of that work. */
const FOLDED_WORK_MAX = 2_000;

/** Null before the start. */
export async function situationAt(node: ServiceNode): Promise<Situation | null> {
  if (node.state.live === null) return null;
  const { isClass } = await classroomOf({ node, dataDirectory: node.settings.dataDirectory });
  const outdated = await outdatedResults(node.state.live.ledger);
  const state = node.stateNow();
  const [{ live }, log] = [state, logOf(state)];
  return live && log && { node, state, live, ledger: log.ledger, marks: marksAt(node), outdated, isClass };
}

/** In the order in which they are best answered. Before the start, only the clock can be in doubt. */
export function itemsIn(node: ServiceNode, situation: Situation | null): readonly Item[] {
  if (situation === null) return clockItems(node);
  const review = reviewOf(situation.state);
  const items = [
    ...clockItems(node),
    ...machineItems(situation, review),
    ...decisionItems(situation, review),
    ...missingItems(node),
    ...splitItems(situation),
    ...timeItems(situation, review),
    ...workItems(situation),
    ...absenceItems(situation),
    ...markItems(situation),
    ...judgingItems(situation),
    ...lateFactItems(situation, review),
  ];
  return items.filter((item) => !isClosed(node, idOf(item)));
}

export async function openItemsAt(
  node: ServiceNode,
  { previews = false, phrases = false } = {},
): Promise<readonly OpenItem[]> {
  const situation = await situationAt(node);
  const size = situation === null ? 0 : situation.ledger.submissions.size + situation.ledger.standings.teams.size;
  let work = 0;
  const choiceOf = ({ steps, label, text, input }: Plan, workMax: number): Choice => {
    const choice = {
      label: phraseText(label),
      text: phraseText(text),
      ...(input && { needs: input.type }),
      ...(phrases && { phrases: { label, text } }),
    };
    const preview = previews && situation !== null && work + size <= workMax ? previewOf(situation, steps) : undefined;
    if (preview === undefined) return choice;
    work += size;
    return { ...choice, preview };
  };
  const counts = new Map<OpenKind, number>();
  return itemsIn(node, situation).map((item) => {
    const { subject: _subject, text, advice, planFor, accept, decline, teams = [], isWaiting = false, ...shown } = item;
    const position = counts.get(item.kind) ?? 0;
    counts.set(item.kind, position + 1);
    const workMax = position < UNFOLDED_ITEMS_MAX ? PREVIEW_WORK_MAX : FOLDED_WORK_MAX;
    const answers = {
      ...(accept && { accept: choiceOf(accept, workMax) }),
      ...(decline && { decline: choiceOf(decline, workMax) }),
    };
    return {
      id: publicIdOf(node, item),
      ...shown,
      text: phraseText(text),
      ...(advice && { advice: phraseText(advice) }),
      ...(phrases && { phrases: { text, ...(advice && { advice }) } }),
      teams,
      ...(planFor && { separable: teams.map((id) => ({ id, name: nameOf(node, id) })) }),
      isWaiting,
      ...answers,
    };
  });
}
