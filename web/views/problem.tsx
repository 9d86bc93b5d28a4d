/** `/problems` lists the problems, and `/problems/A` shows one next to the editor. */
import { ProblemList } from "../problem/list.tsx";
import { Workspace } from "../problem/workspace.tsx";
import { pageOf } from "../state/pages.ts";
import { route } from "../router.ts";
import { problems } from "../state/contest.ts";
import { clock } from "../state/time.ts";
import { t } from "../texts/index.ts";

export function ProblemView() {
  const wanted = route.value[1];
  const all = problems.value;
  if (wanted === undefined) return <ProblemList />;
  if (all === null) return <div class="empty" aria-busy="true" />;
  const problem = all.find(({ id, label }) => id === wanted || label.toLowerCase() === wanted.toLowerCase());
  // A restarted node unlocks its problems again. A loaded statement stays visible meanwhile.
  if (problem !== undefined && (problem.state === "open" || pageOf(problem.id).isKnown))
    return <Workspace key={problem.id} problem={problem} />;
  // Before the start the list shows the countdown, and the problem as soon as it is open.
  if (problem !== undefined || clock.value.type === "before") return <ProblemList />;
  return (
    <div class="empty">
      <strong>{t().problems.unknown(wanted)}</strong>
      <a class="button" href="/problems">
        {t().frame.toProblems}
      </a>
    </div>
  );
}
