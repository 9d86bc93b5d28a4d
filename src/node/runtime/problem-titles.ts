/** Which of the problems' titles this node can read, and who may be told. The manifest has them only encrypted. */
import { mayNameProblems, openTitles, type TitleKeys, withTitles } from "../../../protocol/model/hidden-titles.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import { isClosed, seenBy } from "../../../sessions/index.ts";
import type { ProblemLibrary } from "./problem-library.ts";

/** By label. */
type Titles = ReadonlyMap<string, string>;

interface TitleSources {
  readonly library: ProblemLibrary;
  readonly machine: NodeMachine;
  readonly rootKeys?: () => readonly { readonly problem: string; readonly key: Uint8Array }[] | undefined;
}

const NONE: Titles = new Map();

export class ProblemTitles {
  readonly #sources: TitleSources;
  /** A crowd is sent the same event, which need be searched only once. */
  readonly #withoutProblems = new WeakSet<object>();
  readonly #told = new Map<string, string>();
  readonly #opened = new Map<string, string>();

  constructor(sources: TitleSources) {
    this.#sources = sources;
  }

  /** The titles that differ from the manifest's. Before the start there are none. */
  forContestants(): Titles {
    const { live, now } = this.#sources.machine.participant;
    const hasStarted = live !== null && now >= live.basis.startsAt;
    // A node gets the statements' keys no earlier than it may read the statements.
    const hasKeys = this.#entries().some(({ id }) => this.#sources.library.hasKey(id));
    return hasStarted || hasKeys ? this.#known() : NONE;
  }

  /** An organizer knows the titles before the start. A teacher's screen may be on the wall, so an exam's must wait. */
  forOwner(): Titles {
    return this.#sources.machine.manifest()?.registration.exam === true ? this.forContestants() : this.#known();
  }

  /** Puts the titles that `guest`, or else this node's owner, may know into plain data. */
  fillIn<T>(value: T, guest?: NodeId): T {
    if (typeof value !== "object" || value === null || this.#withoutProblems.has(value)) return value;
    // Few events and replies name a problem, and collecting the titles costs more than looking.
    if (!mayNameProblems(value)) {
      if (guest !== undefined) this.#withoutProblems.add(value);
      return value;
    }
    return withTitles(value, guest === undefined ? this.forOwner() : this.#forGuest(guest), this.#entries());
  }

  /** With individual windows, a node that has signed in as a team may get no keys. The team's host tells it then. */
  learn(problems: readonly { readonly label: string; readonly name: string }[]): void {
    for (const { label, name, sealedTitle } of this.#entries()) {
      const title = problems.find((each) => each.label === label)?.name;
      if (sealedTitle !== undefined && title !== undefined && title !== name) this.#told.set(label, title);
    }
  }

  /** With individual windows, each guest has a start of its own. */
  #forGuest(guest: NodeId): Titles {
    const { machine } = this.#sources;
    const isWaiting = machine.manifest()?.windowMs !== undefined && isClosed(seenBy(machine.participant, guest));
    return isWaiting ? NONE : this.forContestants();
  }

  #known(): Titles {
    const { library, rootKeys } = this.#sources;
    const keys: TitleKeys = {
      statementKey: (id) => library.keyOf(id),
      rootKey: (id) => rootKeys?.()?.find(({ problem }) => problem === id)?.key,
    };
    const sealed = this.#entries().filter(({ label, sealedTitle }) => sealedTitle && !this.#opened.has(label));
    for (const [label, title] of openTitles(sealed, keys)) this.#opened.set(label, title);
    const titles = new Map([...this.#told, ...this.#opened]);
    for (const { id, label } of this.#entries()) {
      const title = library.newTitleOf(id);
      if (title !== undefined) titles.set(label, title);
    }
    return titles;
  }

  #entries() {
    return this.#sources.machine.manifest()?.problems ?? [];
  }
}
