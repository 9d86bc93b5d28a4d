/** Finds teams by something that several of them may share, such as a username. */
import type { NodeId } from "../../../protocol/model/index.ts";

export class Lookup {
  readonly #teams = new Map<string, readonly NodeId[]>();
  readonly #keys = new Map<NodeId, string>();

  /** Undefined takes the team out. */
  set(team: NodeId, key: string | undefined): void {
    const before = this.#keys.get(team);
    if (before === key) return;

    if (before !== undefined) {
      const others = this.get(before).filter((id) => id !== team);
      if (others.length === 0) this.#teams.delete(before);
      else this.#teams.set(before, others);
      this.#keys.delete(team);
    }
    if (key !== undefined) {
      this.#teams.set(key, [...this.get(key), team]);
      this.#keys.set(team, key);
    }
  }

  get(key: string): readonly NodeId[] {
    return this.#teams.get(key) ?? [];
  }
}
