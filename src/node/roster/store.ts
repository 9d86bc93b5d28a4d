/** The team records in the organizers' shared map. */
import type { NodeId } from "../../model/index.ts";
import type { LwwEntry, LwwMap } from "../desk/index.ts";
import type { TeamRecord } from "./records.ts";

const PREFIX = "team/";

export interface StoredTeam {
  /** Null if the team was removed, or replaced by a reset before the start. */
  readonly record: TeamRecord | null;
  /** Grows with every change, on all organizers' machines. */
  readonly revision: number;
}

export class TeamStore {
  readonly #desk: LwwMap;
  readonly #parsed = new WeakMap<LwwEntry, StoredTeam>();

  constructor(desk: LwwMap) {
    this.#desk = desk;
  }

  all(): ReadonlyMap<NodeId, StoredTeam> {
    const teams = new Map<NodeId, StoredTeam>();
    for (const entry of this.#desk.entries()) {
      if (!entry.key.startsWith(PREFIX)) continue;
      const team = this.#parsed.get(entry) ?? {
        record: JSON.parse(entry.value) as TeamRecord | null,
        revision: entry.at,
      };
      this.#parsed.set(entry, team);
      teams.set(entry.key.slice(PREFIX.length) as NodeId, team);
    }
    return teams;
  }

  hasDropped(id: NodeId): boolean {
    return this.#desk.get(PREFIX + id)?.value === "null";
  }

  records(): readonly TeamRecord[] {
    return [...this.all().values()].flatMap(({ record }) => record ?? []);
  }

  /** Records that are unchanged keep their revision. Returns whether anything changed. */
  async write(records: readonly TeamRecord[], removed: readonly NodeId[] = []): Promise<boolean> {
    const values = [
      ...removed.map((id) => [PREFIX + id, "null"] as const),
      ...records.map((record) => [PREFIX + record.id, JSON.stringify(record)] as const),
    ];
    const changed = new Map(values.filter(([key, value]) => this.#desk.get(key)?.value !== value));
    await this.#desk.writeAll(changed, "");
    return changed.size > 0;
  }
}
