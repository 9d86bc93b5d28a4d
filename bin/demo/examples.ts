/** Chooses among the jury's solutions: a few for `--once`, and one at a time for the live demo. */
import type { Language } from "../../protocol/model/index.ts";
import type { Attempt } from "./campaign.ts";

/** Quick solutions of the demo contest. They need no compiler, whose first start takes longer than all of them. */
const SHORT_STORY: readonly string[] = [
  "A accepted/pairing.py",
  "A accepted/tally.js",
  "A compile_error/unclosed.js",
  "A wrong_answer/plurality.py",
  "C accepted/run.py",
  "C run_time_error/past-the-end.py",
  "C wrong_answer/deeper-than.py",
  "D accepted/complex.py",
  "D accepted/hypot.js",
  "D wrong_answer/open-end.py",
  "E output_limit_exceeded/stuck.py",
];
/** In the order of how soon they are ready on a machine without caches. */
const QUICK_LANGUAGES: readonly Language[] = ["python3", "javascript", "typescript", "c"];

export function shortStory(attempts: readonly Attempt[]): readonly Attempt[] {
  return attempts.filter(({ label, path }) => SHORT_STORY.includes(`${label} ${path}`));
}

function gets({ expectation }: Attempt, ...verdicts: readonly string[]): boolean {
  return expectation.verdicts.every((verdict) => verdicts.includes(verdict));
}

export class Examples {
  /** The one language of all examples. Undefined if the contest has no solutions. */
  readonly language: Language | undefined;
  readonly #right: readonly Attempt[];
  readonly #wrong: readonly Attempt[];
  /** Each entry is a participant's name and a problem. */
  readonly #solved = new Set<string>();

  constructor(attempts: readonly Attempt[]) {
    const languages = attempts.map(({ language }) => language);
    this.language = QUICK_LANGUAGES.find((each) => languages.includes(each)) ?? languages[0];
    const usable = attempts.filter(({ language }) => language === this.language);
    this.#right = usable.filter((attempt) => gets(attempt, "AC"));
    // Those that run into a limit would keep the shared sandbox busy for seconds.
    this.#wrong = usable.filter((attempt) => gets(attempt, "WA", "RE"));
  }

  /** Prefers quick solutions to problems that the participant has not solved, so that the scoreboard moves. */
  next(participant: string, kind: "right" | "wrong"): Attempt | undefined {
    const all = kind === "wrong" && this.#wrong.length > 0 ? this.#wrong : this.#right;
    const open = all.filter(({ problem }) => !this.#solved.has(`${participant}/${problem}`));
    const quick = shortStory(open);
    const attempt = randomOf([quick, open, all].find((each) => each.length > 0) ?? []);
    if (attempt !== undefined && gets(attempt, "AC")) this.#solved.add(`${participant}/${attempt.problem}`);
    return attempt;
  }

  /** One that liars can accept. */
  wrong(): Attempt | undefined {
    return this.#wrong.find((attempt) => gets(attempt, "WA")) ?? this.#wrong[0];
  }
}

export function randomOf<T>(items: readonly T[]): T | undefined {
  return items[Math.floor(Math.random() * items.length)];
}
