/** Says which problems' tests are not secret, whatever the level of secrecy promises. */
import type { KnownProblem } from "../../src/api/views/index.ts";
import { printable } from "./output.ts";

export function knownTestsLine({ label, count, total, how, where }: KnownProblem): string {
  const which = count === total ? "The hidden tests" : `${count} of the ${total} hidden tests`;
  const reasons = {
    public: `they were public in "${where}"`,
    published: `they were published after "${where}"`,
    solvers: `solvers' machines received them in "${where}"`,
    practice: where === "" ? "members have received them for practice" : `they are on the practice list "${where}"`,
  };
  return printable(`${which} of ${label} ${count === 1 && total > 1 ? "is" : "are"} not secret: ${reasons[how]}.`);
}
