/** `/season/practice`: the old and listed problems of the round's club. `/season/practice/ID` is one of them. */
import { useState } from "preact/hooks";
import { PRACTICE_LIST_ROWS } from "../../src/api/views/index.ts";
import { lazy, Placeholder } from "../parts/lazy.tsx";
import { usePolled } from "../parts/polled.ts";
import { Table } from "../parts/table.tsx";
import { route } from "../router.ts";
import { t } from "../texts/index.ts";
import { trainingTexts } from "../texts/en/training.ts";
import { useResource } from "../use-resource.ts";
import { Pager, SeenNote, StateBadge, useLatest } from "./practice-parts.tsx";

const POLL_MS = 15_000;
const Problem = lazy(async () => (await import("./practice-problem.tsx")).PracticeProblem);

export function PracticeView() {
  const [, , id] = route.value;
  return id === undefined ? <ProblemList /> : <Problem key={id} id={id} />;
}

function ProblemList() {
  const words = trainingTexts();
  const [query, setQuery] = useState({ search: "", isUnsolvedOnly: false, offset: 0 });
  const reply = useResource("practice-list", query);
  const list = useLatest(usePolled(reply, POLL_MS))?.list;
  if (list === undefined) return reply.fault === null ? <Placeholder /> : <p class="empty">{reply.fault}</p>;
  if (list === null) return <p class="empty">{words.unavailable}</p>;
  const columns = [t().problems.columns.problem, words.from, t().problems.columns.mine].map((label) => ({ label }));
  return (
    <div class="sheet practice">
      <div class="sheet-head">
        <h1>{words.title(list.club)}</h1>
        <label>
          <input
            type="checkbox"
            checked={query.isUnsolvedOnly}
            onChange={({ currentTarget }) => setQuery({ ...query, isUnsolvedOnly: currentTarget.checked, offset: 0 })}
          />{" "}
          {words.unsolvedOnly}
        </label>
        <input
          type="search"
          class="input compact"
          style={{ width: "14rem" }}
          maxLength={200}
          aria-label={words.search}
          placeholder={words.search}
          onInput={({ currentTarget }) => setQuery({ ...query, search: currentTarget.value, offset: 0 })}
        />
      </div>
      <SeenNote />
      {list.count === 0 ? (
        <p class="card empty">{words.none}</p>
      ) : (
        <div class="card">
          <Table caption={words.title(list.club)} columns={columns}>
            {list.problems.map(({ id, name, places, state }) => (
              <tr key={id}>
                <td>
                  <a href={`/season/practice/${id}`}>{name}</a>
                </td>
                <td class="muted">{places.join(", ")}</td>
                <td>{state !== null && <StateBadge state={state} />}</td>
              </tr>
            ))}
          </Table>
        </div>
      )}
      <Pager
        label={words.progress(list.solved, list.count)}
        offset={query.offset}
        size={PRACTICE_LIST_ROWS}
        count={list.count}
        onMove={(offset) => setQuery({ ...query, offset })}
      />
    </div>
  );
}
