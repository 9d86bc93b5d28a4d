/** Gives each line of a program's sources an account in the meter's profile. */
import type { SourceLine } from "../../../protocol/model/explanation.ts";
import type { LineCost } from "../../engine.ts";

export class LineAccounts {
  /** The line of account `i + 1`. */
  readonly lines: SourceLine[] = [];
  readonly #accounts = new Map<string, number>();

  /** With account 0, which has no line. */
  get count(): number {
    return this.lines.length + 1;
  }

  accountOf({ file, line }: SourceLine): number {
    const key = `${line} ${file}`;
    const account = this.#accounts.get(key) ?? this.lines.push({ file, line });
    this.#accounts.set(key, account);
    return account;
  }
}

/** @param costs by account. */
export function lineCosts(lines: readonly SourceLine[], costs: readonly number[]): LineCost[] {
  return lines.map((line, i) => ({ ...line, cost: costs[i + 1] ?? 0 })).filter(({ cost }) => cost > 0);
}
