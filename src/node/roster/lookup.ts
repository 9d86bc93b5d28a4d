/** Finds teams by something that several of them may share, such as a username. */
import type { NodeId } from "../../../protocol/model/index.ts";

export class Lookup<Id extends string = NodeId> {
  /** The teams that have each key. */
  readonly #teams = new Map<string, readonly Id[]>();
  /** The keys of each team. */
  readonly #keys = new Map<Id, readonly string[]>();

  /** Undefined takes the team out. */
  set(team: Id, key: string | undefined): void {
    this.setAll(team, key === undefined ? [] : [key]);
  }

  /** Replaces the team's keys. */
  setAll(team: Id, keys: readonly string[]): void {
    const before = this.keysOf(team);
    for (const key of before.filter((old) => !keys.includes(old))) {
      const others = this.get(key).filter((id) => id !== team);
      if (others.length === 0) this.#teams.delete(key);
      else this.#teams.set(key, others);
    }
    for (const key of new Set(keys)) if (!before.includes(key)) this.#teams.set(key, [...this.get(key), team]);

    if (keys.length === 0) this.#keys.delete(team);
    else this.#keys.set(team, keys);
  }

  keysOf(team: Id): readonly string[] {
    return this.#keys.get(team) ?? [];
  }

  get(key: string): readonly Id[] {
    return this.#teams.get(key) ?? [];
  }
}
