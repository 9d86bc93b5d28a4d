/** Finds teams by something that several of them may share, such as a username. */
import type { NodeId } from "../../../protocol/model/index.ts";

export class Lookup {
  /** The teams that have each key. */
  readonly #teams = new Map<string, readonly NodeId[]>();
  /** The keys of each team. */
  readonly #keys = new Map<NodeId, readonly string[]>();

  /** Undefined takes the team out. */
  set(team: NodeId, key: string | undefined): void {
    this.setAll(team, key === undefined ? [] : [key]);
  }

  /** Replaces the team's keys. */
  setAll(team: NodeId, keys: readonly string[]): void {
    const before = this.#keys.get(team) ?? [];
    for (const key of before.filter((old) => !keys.includes(old))) {
      const others = this.get(key).filter((id) => id !== team);
      if (others.length === 0) this.#teams.delete(key);
      else this.#teams.set(key, others);
    }
    for (const key of new Set(keys)) if (!before.includes(key)) this.#teams.set(key, [...this.get(key), team]);

    if (keys.length === 0) this.#keys.delete(team);
    else this.#keys.set(team, keys);
  }

  get(key: string): readonly NodeId[] {
    return this.#teams.get(key) ?? [];
  }
}
