/**
 * The root of invariant 6: an honest node never signs two contradictory statements, even across crashes, so it cannot
 * be framed. It casts one vote per (scope, session, round), signs one block per (term, index), acknowledges nothing
 * below a promised term, and reports no log head below one that it acknowledged.
 *
 * `statements.ts` finds the statements, and `signed-record.ts` the contradictions. This file decides which are excused.
 */
import type { Ack, SignedMessage, Vote } from "../../protocol/model/index.ts";
import type { SageNotice } from "../../sage/index.ts";
import type { Notice } from "../../sessions/index.ts";
import { losesData } from "../faults/mishap.ts";
import type { Host } from "../world/host.ts";
import { type CheckerContext, type CheckerMaker, Violation } from "./checker.ts";
import { Pledges } from "./pledges.ts";
import { SignedRecord } from "./signed-record.ts";
import { type Statement, STATEMENT_KINDS, StatementReader } from "./statements.ts";

const NAME = "6-kept-promises";

/** Recognizes a sage that runs from an old copy of its data, with no one to tell it what it has signed since. */
class OldCopy {
  readonly #context: CheckerContext;
  /** The node that will get the mishap, if the network may also cut it off. */
  readonly #victim: number | "leader" | undefined;
  #startBeforeMishap: number | undefined;
  #hasStartedTwice = false;

  constructor(context: CheckerContext) {
    const { faults, mishap } = context.contest.scenario;
    this.#context = context;
    this.#victim = faults.length > 0 ? mishap?.victim : undefined;
  }

  /** Whether the node has lost data, and is the only sage or may be cut off from the others. */
  excusesLoss(node: number): boolean {
    const { contest, excuses } = this.#context;
    const { sages, mishap, faults } = contest.scenario;
    const isAlone = sages === 1 || (node < sages && faults.length > 0);
    return isAlone && losesData(mishap) && excuses("old-copy", contest.mishap.victim?.index === node);
  }

  /**
   * A cut-off sage that runs from a copy made before the start cannot know of that start. It signs a second member
   * list, under which terms and blocks are numbered afresh.
   */
  excusesSecondStart(node: number): boolean {
    return this.#context.excuses("old-copy", node === this.#victim && this.#hasStartedTwice);
  }

  noticed(node: number, notice: Notice | SageNotice): void {
    if (node !== this.#victim || notice.type !== "roster-signed") return;
    const isBeforeMishap = this.#context.contest.mishap.victim === undefined;
    if (isBeforeMishap) this.#startBeforeMishap = notice.startsAt;
    else this.#hasStartedTwice ||= this.#startBeforeMishap !== undefined && this.#startBeforeMishap !== notice.startsAt;
  }
}

interface Signer {
  readonly record: SignedRecord;
  /** A dishonest node's heads and acknowledgements may be seen in any order, so they are compared here instead. */
  readonly pledges: Pledges;
}

/**
 * An honest node's contradiction is a violation. A dishonest node's is only noted in `contradicted`, because it may
 * break what its voters rely on.
 */
class Promises {
  readonly #context: CheckerContext;
  readonly #oldCopy: OldCopy;
  readonly #signers = new Map<number, Signer>();

  constructor(context: CheckerContext, oldCopy: OldCopy) {
    this.#context = context;
    this.#oldCopy = oldCopy;
  }

  check(statements: readonly Statement[]): void {
    for (const statement of statements) {
      const { node } = statement;
      const { record } = this.#signer(node);
      switch (statement.type) {
        case "choice":
          this.#checkUnique(node, record.choose(statement.vote, statement.isAlone));
          break;
        case "block":
          this.#checkUnique(node, record.signBlock(statement.content, statement.encoded));
          break;
        case "head":
          this.#checkHead(node, statement.vote);
          break;
        case "ack":
          this.#checkAck(node, statement.position);
          break;
      }
    }
  }

  #signer(node: number): Signer {
    let known = this.#signers.get(node);
    if (known === undefined) {
      known = { record: new SignedRecord(node), pledges: new Pledges() };
      this.#signers.set(node, known);
    }
    return known;
  }

  #checkUnique(node: number, contradiction: string | undefined): void {
    const { contradicted, isHonest } = this.#context;
    if (contradiction === undefined || contradicted.has(node)) return;
    if (this.#oldCopy.excusesSecondStart(node)) return;
    if (isHonest(node)) throw new Violation(NAME, contradiction);
    contradicted.add(node);
  }

  #checkHead(node: number, vote: Vote): void {
    const { contest, contradicted, excuses, fork, isHonest } = this.#context;
    const { record, pledges } = this.#signer(node);
    if (!isHonest(node)) {
      if (pledges.seal(vote)) contradicted.add(node);
      return;
    }

    const contradiction = record.reportHead(vote);
    if (contradiction === undefined || contradicted.has(node)) return;
    // The vote itself says that its voter has given up a block.
    if (excuses("dropped-vote", vote.dropped === true)) return;
    // A sage must be able to vote after it has left a branch, and cannot be accused of it.
    const host = contest.world.hosts[node];
    const isSage = host !== undefined && contest.stateOf(host)?.joining.seats?.wasSage(host.id) === true;
    if (excuses("sage-forgets-branch", fork.hasRecovery && isSage)) return;
    throw new Violation(NAME, contradiction);
  }

  #checkAck(node: number, position: Pick<Ack, "term" | "index">): void {
    const { contradicted, isHonest } = this.#context;
    const { record, pledges } = this.#signer(node);
    if (!isHonest(node)) {
      if (pledges.acknowledge(position)) contradicted.add(node);
      return;
    }

    const contradiction = record.acknowledge(position);
    if (contradiction !== undefined) throw new Violation(NAME, contradiction);
  }
}

export const keptPromises: CheckerMaker = (context) => {
  const { contest, contradicted, isHonest } = context;
  const reader = new StatementReader(context);
  const oldCopy = new OldCopy(context);
  const promises = new Promises(context, oldCopy);

  const checkOwn = (host: Host, message: SignedMessage): void => {
    if (message.signer !== host.id) return;
    // Twins share an identity, so one's promise binds the other.
    promises.check(reader.inMessage(contest.nodeOf.get(host.id) ?? host.index, message));
  };

  return {
    name: NAME,
    survivesForks: true,
    kinds: STATEMENT_KINDS,
    noticed({ index }, notice) {
      if (oldCopy.excusesLoss(index)) contradicted.add(index);
      oldCopy.noticed(index, notice);
    },
    // A lie's consequences may appear before the lie is sent.
    stepped(host, _event, effects) {
      if (isHonest(host.index)) return;
      for (const effect of effects) {
        if (effect.type === "send" || effect.type === "publish") checkOwn(host, effect.message);
      }
    },
    // Checked when it is really sent, because a message that a crash discards before it is durable promises nothing.
    sent: checkOwn,
    committed({ block, message }) {
      promises.check(reader.inBlock(message.signer, block, message.body));
    },
  };
};
