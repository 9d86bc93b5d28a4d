/** The one list of everything that could still change a rank or a grade. No view has a list of its own. */
import { isEarlierProtocol } from "../../../../protocol/model/protocol-versions.ts";
import { reviewOf } from "../../../../sessions/index.ts";
import { type Choice, type OpenItem, type OpenKind, phraseText, UNFOLDED_ITEMS_MAX } from "../index.ts";
import {
  clockItems,
  decisionItems,
  lateFactItems,
  machineItems,
  markItems,
  splitItems,
  timeItems,
} from "./conflicts.ts";
import { editItems } from "./edits.ts";
import { type Item, idOf, needsLog, type Plan, publicIdOf } from "./item.ts";
import { judgingItems } from "./judging.ts";
import { mailItems } from "./mail.ts";
import { missingItems } from "./missing.ts";
import { withDelaysGivenBack, withOutagesJoined } from "./outages.ts";
import { previewOf } from "./preview.ts";
import { rerunItems } from "./reruns.ts";
import { solutionItems } from "./solutions.ts";
import { unconfirmedItems } from "./unconfirmed.ts";
import { blocksFinalizing, suggestionFor } from "./blocking.ts";
import { withheldItems } from "./withheld.ts";
import { workItems } from "./work.ts";
import { absenceItems } from "./absences.ts";
import { backupItems } from "./backups.ts";
import type { Situation, Snapshot } from "./situation.ts";

/** Each preview ranks everyone again. A list goes through no more submissions and teams than this for all of them. */
const PREVIEW_WORK_MAX = 20_000;
/** The page folds away all but the first items of each kind, so the others get a smaller share of that work. */
const FOLDED_WORK_MAX = 2_000;

/** In the order in which they are best answered. Before the start, only the problems and the clock are in doubt. */
export function itemsIn(situation: Snapshot | Situation): readonly Item[] {
  if (!("ledger" in situation))
    return [
      ...solutionItems(situation),
      ...clockItems(situation),
      ...editItems(situation),
      ...mailItems(situation),
      ...backupItems(situation),
    ];
  const review = reviewOf(situation.state);
  const items = [
    ...solutionItems(situation),
    ...clockItems(situation),
    ...machineItems(situation, review),
    ...decisionItems(situation, review),
    ...editItems(situation),
    ...missingItems(situation),
    ...splitItems(situation),
    ...timeItems(situation, review),
    ...workItems(situation),
    ...absenceItems(situation),
    ...markItems(situation),
    ...judgingItems(situation),
    ...withheldItems(situation),
    ...unconfirmedItems(situation),
    ...rerunItems(situation),
    ...lateFactItems(situation, review),
    ...mailItems(situation),
    ...backupItems(situation),
  ];
  return withDelaysGivenBack(
    situation,
    items.filter((item) => !situation.lookup.isClosed(idOf(item))),
  );
}

/** The list as a person answers it. */
export function decisionsIn(situation: Snapshot | Situation): readonly Item[] {
  return "ledger" in situation ? withOutagesJoined(situation, itemsIn(situation)) : itemsIn(situation);
}

export interface ListOptions {
  readonly previews?: boolean | undefined;
  readonly phrases?: boolean | undefined;
  /** One item stands for all that an outage has caused. */
  readonly joinsOutages?: boolean | undefined;
  /** Adds what changes no result: undelivered mail, failed backups, and details that were edited on two machines. */
  readonly mail?: boolean | undefined;
}

export function openItemsOf(situation: Snapshot | Situation, options: ListOptions): readonly OpenItem[] {
  const { previews, phrases, joinsOutages = false } = options;
  const hasStarted = "ledger" in situation;
  const size = hasStarted ? situation.ledger.submissions.size + situation.ledger.standings.teams.size : 0;
  // Such a contest can never be opened, so only the answers that need no log are offered.
  const isEarlier = hasStarted && situation.isReadOnly && isEarlierProtocol(situation.ledger.basis.manifest);
  const isOffered = (plan: Plan): boolean => !(isEarlier && needsLog(plan));
  let work = 0;
  const choiceOf = ({ steps, label, text, input }: Plan, workMax: number): Choice => {
    const choice = {
      label: phraseText(label),
      text: phraseText(text),
      ...(input && { needs: input.type }),
      ...(phrases && { phrases: { label, text } }),
    };
    const preview = previews && hasStarted && work + size <= workMax ? previewOf(situation, steps) : undefined;
    if (preview === undefined) return choice;
    work += size;
    return { ...choice, preview };
  };
  const counts = new Map<OpenKind, number>();
  const workFor = ({ kind }: Item): number => {
    const position = counts.get(kind) ?? 0;
    counts.set(kind, position + 1);
    return position < UNFOLDED_ITEMS_MAX ? PREVIEW_WORK_MAX : FOLDED_WORK_MAX;
  };
  const viewOf = (item: Item, workMax: number): OpenItem => {
    const {
      subject: _subject,
      during: _during,
      isHarmless: _isHarmless,
      suggested: _suggested,
      parts,
      planFor,
      ...rest
    } = item;
    const { text, advice, accept, decline, teams = [], isWaiting = false, ...shown } = rest;
    const answers = {
      ...(accept && isOffered(accept) && { accept: choiceOf(accept, workMax) }),
      ...(decline && isOffered(decline) && { decline: choiceOf(decline, workMax) }),
    };
    const suggested = suggestionFor(item);
    return {
      id: publicIdOf(situation, item),
      ...shown,
      text: phraseText(text),
      ...(advice && { advice: phraseText(advice) }),
      ...(phrases && { phrases: { text, ...(advice && { advice }) } }),
      teams,
      ...(planFor && { separable: teams.map((id) => ({ id, name: situation.lookup.teamName(id) })) }),
      isWaiting,
      ...(blocksFinalizing(item) && { blocksFinalizing: true }),
      ...(suggested !== undefined && suggested in answers && { suggested }),
      ...answers,
      ...(parts && { parts: parts.map((part) => viewOf(part, 0)) }),
    };
  };
  return (joinsOutages ? decisionsIn(situation) : itemsIn(situation)).map((item) => viewOf(item, workFor(item)));
}
