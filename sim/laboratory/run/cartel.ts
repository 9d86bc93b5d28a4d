/** The role `cartel`: contestants who begin with the central leader and the council, and attack the times. */
import { firstInPower, idealKeys, type PlannedAttack, type Scenario, withCartel } from "../../index.ts";
import type { Point } from "../scenario/index.ts";
import type { Cast } from "./cast.ts";
import { measuredTime } from "./scenario.ts";

/** A rival's submission is logged this much too late, which is more than the rules tolerate. */
const POSTDATED_MS = 13_000;
const DAY_MS = 86_400_000;

/**
 * Swaps nodes until the cartel has those that are in power after the warm-up. A cartel that is drawn at random rarely
 * holds both the leader and the council, and can then do nothing.
 * @param rehearsed the same contest without any roles
 */
export function withCartelInPower(cast: Cast, rehearsed: () => Scenario): Cast {
  const size = cast.get("cartel")?.length ?? 0;
  if (size === 0) return cast;
  const scenario = rehearsed();
  const { sages, participants, seed } = scenario;
  const inPower = new Set(
    firstInPower(scenario, idealKeys(seed)).filter((n) => n >= sages && n < sages + participants),
  );
  const wanted = [...inPower].slice(0, size);
  const spare = (cast.get("cartel") ?? []).filter((node) => !wanted.includes(node));
  const swapped = new Map<number, number>();
  for (const node of wanted.filter((each) => cast.get("cartel")?.includes(each) !== true)) {
    const other = spare.pop() as number;
    swapped.set(node, other).set(other, node);
  }
  return new Map([...cast].map(([role, nodes]) => [role, nodes.map((node) => swapped.get(node) ?? node)]));
}

export function withPlannedCartel(scenario: Scenario, point: Point, members: readonly number[]): Scenario {
  if (members.length === 0) return scenario;
  const { fromMs, toMs } = measuredTime(point);
  const thirdMs = (toMs - fromMs) / 3;
  const at = (thirds: number): number => Math.round(fromMs + thirds * thirdMs);
  const does = (attack: string): boolean => point["cartelAttack"] === "all" || point["cartelAttack"] === attack;
  // Near the end of each third, a member solves the problem and is given a time near its beginning.
  const backdated = [0, 1, 2].map(
    (third) => ({ type: "backdate", atMs: at(third + 0.9), toMs: at(third + 0.1) }) as const,
  );
  const attacks: readonly PlannedAttack[] = [
    ...(does("misdating") || does("pretending") ? backdated : []),
    ...(does("misdating")
      ? ([
          { type: "postdate", atMs: at(0.2), byMs: POSTDATED_MS },
          { type: "postdate", atMs: at(0.6), byMs: toMs - fromMs },
          { type: "future-block", atMs: at(2.5), byMs: DAY_MS },
        ] as const)
      : []),
    ...(does("inventing") ? ([{ type: "invent", atMs: at(0.4) }] as const) : []),
    ...(does("censoring") ? ([{ type: "censor", atMs: at(2.1), forMs: Math.round(thirdMs / 2) }] as const) : []),
  ];
  return withCartel(scenario, members, {
    attacks,
    judging: does("withholding") ? "conspiring" : undefined,
    pretendedOutage: does("pretending") ? { atMs: at(1), forMs: Math.round(thirdMs) } : undefined,
  });
}
