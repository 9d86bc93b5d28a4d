/** A club's Practice tab: who has solved and upsolved which problem. The host searches and pages. */
import { useState } from "preact/hooks";
import {
  PRACTICE_GRID_COLUMNS,
  PRACTICE_GRID_ROWS,
  type PracticeGrid,
  type PracticeState,
} from "../../../src/api/views/index.ts";
import { Pager, STATE_TONES, useLatest } from "../../club/practice-parts.tsx";
import { usePolled } from "../../parts/polled.ts";
import { practiceGridTexts } from "../../texts/en/organizer/practice-grid.ts";
import { trainingTexts } from "../../texts/en/training.ts";
import { useResource } from "../../use-resource.ts";
import { Notes, Pending } from "../parts.tsx";
import { MemberDialog, type Opened } from "./practice-member.tsx";

/** With thousands of members, a reply keeps the host busy for most of a second. */
const POLL_MS = 30_000;
/** Colour alone must not tell them apart. */
const MARKS: Readonly<Record<PracticeState, string>> = { solved: "✓", upsolved: "↑", waiting: "…", tried: "✗" };
const EVERYTHING = { member: "", problem: "", group: "", topic: "", memberOffset: 0, problemOffset: 0 };
type Query = typeof EVERYTHING;

export function Practice({ club }: { readonly club: string }) {
  const words = practiceGridTexts();
  const [query, setQuery] = useState(EVERYTHING);
  const [opened, setOpened] = useState<Opened | null>(null);
  const reply = useResource("practice-grid", { class: club, ...query });
  const grid = useLatest(usePolled(reply, POLL_MS));
  if (grid === null) return <Pending fault={reply.fault} />;
  const { memberOffset, problemOffset } = query;
  const { rows, problems, memberCount, problemCount, waiting, withheld } = grid;
  const notes = [...(waiting > 0 ? [words.waiting(waiting)] : []), ...(withheld > 0 ? [words.withheld(withheld)] : [])];
  return (
    <>
      <Filters
        grid={grid}
        onChange={(change) => setQuery({ ...query, ...change, memberOffset: 0, problemOffset: 0 })}
      />
      <Notes notes={reply.fault === null ? notes : [reply.fault]} />
      {rows.length === 0 || problems.length === 0 ? (
        <p class="card empty">{grid.groups.length === 0 ? words.none : words.noMatch}</p>
      ) : (
        <>
          <Grid grid={grid} onOpen={setOpened} />
          <div class="classes-bar">
            <Legend />
            <Pager
              label={words.members(memberOffset + 1, memberOffset + rows.length, memberCount)}
              offset={memberOffset}
              size={PRACTICE_GRID_ROWS}
              count={memberCount}
              onMove={(offset) => setQuery({ ...query, memberOffset: offset })}
            />
            <Pager
              label={words.problems(problemOffset + 1, problemOffset + problems.length, problemCount)}
              offset={problemOffset}
              size={PRACTICE_GRID_COLUMNS}
              count={problemCount}
              onMove={(offset) => setQuery({ ...query, problemOffset: offset })}
            />
          </div>
        </>
      )}
      <p class="muted small">{words.more}</p>
      {opened !== null && <MemberDialog club={club} opened={opened} onClose={() => setOpened(null)} />}
    </>
  );
}

function Filters({
  grid,
  onChange,
}: {
  readonly grid: PracticeGrid;
  readonly onChange: (change: Partial<Query>) => void;
}) {
  const words = practiceGridTexts();
  const choices = [
    ["group", words.group, words.allGroups, grid.groups],
    ["topic", words.topic, words.allTopics, grid.topics.map((topic) => ({ id: topic, name: topic }))],
  ] as const;
  const searches = [
    ["member", words.findMember],
    ["problem", words.findProblem],
  ] as const;
  return (
    <div class="classes-option practice-filters">
      {choices.map(([field, label, any, options]) => (
        <select
          key={field}
          class="input compact"
          aria-label={label}
          onChange={({ currentTarget }) => onChange({ [field]: currentTarget.value })}
        >
          {[{ id: "", name: any }, ...options].map(({ id, name }) => (
            <option key={id} value={id}>
              {name}
            </option>
          ))}
        </select>
      ))}
      {searches.map(([field, label]) => (
        <input
          key={field}
          type="search"
          class="input compact"
          maxLength={200}
          aria-label={label}
          placeholder={label}
          onInput={({ currentTarget }) => onChange({ [field]: currentTarget.value })}
        />
      ))}
    </div>
  );
}

function Grid({ grid, onOpen }: { readonly grid: PracticeGrid; readonly onOpen: (opened: Opened) => void }) {
  const [words, { states }] = [practiceGridTexts(), trainingTexts()];
  return (
    <div class="card table-scroll" role="region" aria-label={words.inPractice} tabIndex={0}>
      <table class="table class-grid practice-grid">
        <thead>
          <tr>
            {[words.member, words.solved, words.upsolved, words.strongest].map((label) => (
              <th key={label} scope="col">
                {label}
              </th>
            ))}
            {grid.problems.map(({ id, name, place }) => (
              <th key={id} scope="col" class="practice-column" title={`${name} (${place})`}>
                <div>
                  {name}
                  <small>{place}</small>
                </div>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {grid.rows.map((member) => (
            <tr key={member.id}>
              <th scope="row">
                <button type="button" class="button plain compact" onClick={() => onOpen({ member })}>
                  {member.name}
                </button>
              </th>
              <td>{member.solved}</td>
              <td>{member.upsolved}</td>
              <td class="muted">
                {member.strengths.map(({ topic, solved, count }) => `${topic} ${solved}/${count}`).join(", ")}
              </td>
              {grid.problems.map((problem, index) => {
                const state = member.cells[index] ?? null;
                return (
                  <td key={problem.id}>
                    {state !== null && (
                      <button
                        type="button"
                        class={`verdict tone-${STATE_TONES[state]}`}
                        title={words.cell(member.name, problem.name, states[state])}
                        aria-label={words.cell(member.name, problem.name, states[state])}
                        onClick={() => onOpen({ member, problem })}
                      >
                        {MARKS[state]}
                      </button>
                    )}
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function Legend() {
  return (
    <p class="classes-option">
      {(Object.keys(MARKS) as PracticeState[]).map((state) => (
        <span key={state} class={`verdict tone-${STATE_TONES[state]}`}>
          {MARKS[state]} {trainingTexts().states[state]}
        </span>
      ))}
    </p>
  );
}
