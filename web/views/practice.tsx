/** `/practice` is the start page of an archived contest, and `/practice/PROBLEM[/SOLUTION]` shows its solutions. */
import { Solutions } from "../practice/solutions.tsx";
import { practice } from "../practice/state.ts";
import { practiceTexts } from "../texts/en/practice.ts";
import { VirtualParticipation } from "../practice/virtual.tsx";
import { ProblemList } from "../problem/list.tsx";
import { route } from "../router.ts";
import { siteKind } from "../site/addresses.ts";
import { siteParts } from "../site/parts.ts";
import { isArchived, problems } from "../state/contest.ts";

export function PracticeView() {
  const [, problem, solution] = route.value;
  if (problem !== undefined) {
    return (
      <div class="sheet practice">
        <Solutions key={problem} problem={problem} chosen={solution} />
      </div>
    );
  }
  // A live contest lists its solutions beside the problems.
  if (!import.meta.site && !isArchived.value) return <ProblemList />;
  return (
    <div class="sheet practice">
      <h1>{practiceTexts().title}</h1>
      {import.meta.site ? <siteParts.Intro /> : <p class="muted">{practiceTexts().intro}</p>}
      {!(import.meta.site && siteKind() === "problems") && <VirtualParticipation />}
      {practice.value?.testsReleased === true && <Upsolving />}
      {import.meta.site && <siteParts.Cards />}
    </div>
  );
}

function Upsolving() {
  return (
    <section class="card padded practice-card">
      <h2>{practiceTexts().upsolve}</h2>
      <p>{practiceTexts().upsolveMore}</p>
      <ul class="practice-problems">
        {problems.value?.map(({ id, label, name }) => (
          <li key={id}>
            <strong>
              {label}. {name}
            </strong>
            <a class="button compact" href={`/problems/${encodeURIComponent(label)}`}>
              {practiceTexts().solve}
            </a>
            <a class="button compact" href={`/practice/${encodeURIComponent(label)}`}>
              {practiceTexts().solutions}
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}
