/**
 * Carries out what the organizer decided before the start, on another machine or in a contest that this one has
 * replaced. A ban or an answer is signed by one machine for one contest, so the desk has a note from which any of her
 * machines can sign it again.
 */
import { compareText } from "../../../protocol/contest/index.ts";
import { hashOfText, type NodeId } from "../../../protocol/model/index.ts";
import { orderOf } from "../../../protocol/model/order-request.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import { clarificationLedger, type ParticipantState, questionsOf } from "../../../sessions/index.ts";
import type { Change, LwwMap } from "../desk/index.ts";
import type { RosterNode } from "../roster/index.ts";

const UNANSWERED = "The problems were changed before this was answered. If it still matters, please ask again.";
/** A piece fits into an entry of the desk even if JSON doubles its length. It ends with a word if it can. */
const PIECE = /.{1,1400}(?=\s|$)|.{1,1400}/gsu;

interface Options extends Pick<RosterNode, "command"> {
  readonly machine: NodeMachine;
  readonly desk: LwwMap;
  readonly isOrganizer: () => boolean;
}

/** The questions of a contest that is being replaced, with their private answers, for its successor's desk. */
export function privateClarificationsOf(old: ParticipantState, desk: LwwMap): readonly Change[] {
  const ledger = clarificationLedger(old);
  return (ledger === undefined ? [] : questionsOf(old, { ledger })).flatMap(({ id, asker: team, text, answers }) => {
    const replies = answers.flatMap((answer) => (answer.toAll ? [] : (answer.text ?? [])));
    // An answer to everyone becomes an announcement.
    if (answers.length > 0 && replies.length === 0) return [];
    const parts = [text ?? "", ...(replies.length > 0 ? replies : [UNANSWERED])].filter((part) => part !== "");
    return (
      parts
        .join("\n\n")
        .replace(/[^\P{Cc}\n\t]/gu, "")
        .match(PIECE) ?? []
    ).map((piece, index) =>
      desk.section("private-clarification").change(`${id}/${String(index).padStart(3, "0")}`, { team, text: piece }),
    );
  });
}

export class CarriedOver {
  readonly #options: Options;
  /** The desk's revision up to which the bans have been applied. */
  #bansRevision = 0;
  #hasSentClarifications = false;

  constructor(options: Options) {
    this.#options = options;
  }

  get hasNotes(): boolean {
    const { desk } = this.#options;
    return desk.section("ban").revision + desk.section("private-clarification").revision > 0;
  }

  /** Call this when the desk or the contest has changed, or with someone who has just been admitted. */
  async update(admitted?: NodeId): Promise<void> {
    const { machine, isOrganizer } = this.#options;
    if (!isOrganizer() || machine.sage() === null) return;
    await (machine.participant.live === null ? this.#ban(admitted) : this.#sendClarifications());
  }

  /** A machine that has taken over learns of a banned person only when she shows her admission again. */
  async #ban(admitted: NodeId | undefined): Promise<void> {
    const { machine, desk, command } = this.#options;
    const bans = desk.section("ban");
    const nodes = [...(bans.changedSince(this.#bansRevision) as readonly NodeId[]), ...(admitted ? [admitted] : [])];
    this.#bansRevision = desk.revision;
    for (const node of nodes) {
      const reason = bans.get(node)?.reason;
      if (reason !== undefined && !machine.hasBanned(node)) await command({ type: "ban", node, reason });
    }
  }

  /** A message to one team needs the log. Its id makes it appear once, even if two machines send it. */
  async #sendClarifications(): Promise<void> {
    const { machine, desk, command } = this.#options;
    const { live, now } = machine.participant;
    const clarifications = desk.section("private-clarification");
    if (this.#hasSentClarifications || clarifications.revision === 0 || now < (live?.basis.startsAt ?? now)) return;
    this.#hasSentClarifications = true;
    for (const [id, { team, text }] of clarifications.all().toSorted(([a], [b]) => compareText(a, b))) {
      const audience = live?.ledger.standings.teams.get(team)?.displayName ?? "";
      const message = { type: "message", message: hashOfText(id), to: [team], audience, problem: null, text } as const;
      const reply = await command(orderOf(message));
      if (reply.type !== "failed") await clarifications.set(id, undefined);
    }
  }
}
