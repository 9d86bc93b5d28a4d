/** A club's Problems tab: searches the library, and makes rounds and practice lists of it. */
import { useState } from "preact/hooks";
import type { ClassView } from "../../../src/api/operations/index.ts";
import { DIFFICULTIES, type Difficulty, LIBRARY_PAGE_ROWS, type LibraryRow } from "../../../src/api/views/index.ts";
import type { ReplyOf } from "../../node.ts";
import { bankTexts } from "../../texts/en/organizer/bank.ts";
import { libraryTexts } from "../../texts/en/organizer/library.ts";
import { useResource } from "../../use-resource.ts";
import { ErrorMessage, Pending } from "../parts.tsx";
import { useLatest, usesText } from "../setup/library-rows.ts";
import { Preview } from "../setup/problem-dialogs.tsx";
import { EditButton, ListButtons, TickedActions } from "./actions.tsx";
import { BankDrop } from "./drop.tsx";

interface Filters {
  readonly search: string;
  readonly topic: string;
  readonly difficulty: Difficulty | null;
  readonly isUnseen: boolean;
  readonly list: string;
  readonly order: "name" | "difficulty";
  readonly offset: number;
  readonly isRefining: boolean;
}

const NO_FILTERS = { search: "", topic: "", difficulty: null, isUnseen: false, list: "", offset: 0 } as const;

export function BankView({ of }: { readonly of: ClassView }) {
  const text = bankTexts();
  const [filters, setFilters] = useState<Filters>({ ...NO_FILTERS, order: "name", isRefining: false });
  // Ticks stay while the filters change, and their order is the round's.
  const [ticked, setTicked] = useState<readonly LibraryRow[]>([]);
  const [isAdding, setAdding] = useState(false);
  const reply = useResource("bank", { class: of.id, ...filters });
  const page = useLatest(reply.value);
  if (page === null) return <Pending fault={reply.fault} />;

  const change = (changes: Partial<Filters>): void =>
    setFilters((before) => ({ ...before, offset: 0, isRefining: true, ...changes }));
  const reload = async (): Promise<void> => await reply.reload();
  const list = page.lists.find(({ id }) => id === filters.list);
  const showList = (id: string): void => change({ ...NO_FILTERS, list: id });
  return (
    <>
      <div class="classes-bar" hidden={page.total === 0}>
        <nav class="setup-buttons" aria-label={text.lists}>
          {[{ id: "", name: text.all, count: page.total }, ...page.lists].map(({ id, name, count }) => (
            <button
              key={id}
              type="button"
              class={id === filters.list ? "button" : "button plain"}
              style={{ whiteSpace: "normal" }}
              aria-pressed={id === filters.list}
              onClick={() => showList(id)}
            >
              {name} <span class="muted">{count}</span>
            </button>
          ))}
        </nav>
        {list !== undefined && <ListButtons of={of} list={list} onRenamed={reload} onDeleted={() => showList("")} />}
        {list === undefined && (
          <button type="button" class="button" aria-expanded={isAdding} onClick={() => setAdding(!isAdding)}>
            {text.addProblems}
          </button>
        )}
      </div>
      {(page.total === 0 || (isAdding && list === undefined)) && (
        <BankDrop onBegin={() => setAdding(true)} onAdded={reload} />
      )}
      <ErrorMessage text={reply.fault} />
      {page.total === 0 ? (
        <p class="muted">{text.empty}</p>
      ) : (
        <>
          <FilterBar filters={filters} page={page} onChange={change} />
          {page.rows.length === 0 ? (
            <p class="card empty">{list?.count === 0 ? text.emptyList : libraryTexts().nothingFound}</p>
          ) : (
            <Rows page={page} ticked={ticked} onTicked={setTicked} reload={reload} />
          )}
          <Pages page={page} offset={filters.offset} onOffset={(offset) => change({ offset })} />
          <TickedActions {...{ of, list, ticked, reload }} lists={page.lists} untick={() => setTicked([])} />
        </>
      )}
    </>
  );
}

interface FilterProps {
  readonly filters: Filters;
  readonly page: ReplyOf<"bank">;
  readonly onChange: (changes: Partial<Filters>) => void;
}

function FilterBar({ filters, page, onChange }: FilterProps) {
  const [text, { search, difficulties }] = [bankTexts(), libraryTexts()];
  const isListed = filters.topic === "" || page.topics.some(({ topic }) => topic === filters.topic);
  const topics = isListed ? page.topics : [{ topic: filters.topic, count: page.matching }, ...page.topics];
  return (
    <div class="classes-bar" role="search">
      <input
        class="input"
        style={{ flexBasis: "14rem" }}
        type="search"
        maxLength={200}
        aria-label={search}
        placeholder={search}
        value={filters.search}
        onInput={(event) => onChange({ search: event.currentTarget.value })}
      />
      <span class="classes-option">
        <select
          class="input"
          aria-label={text.topic}
          value={filters.topic}
          onChange={(event) => onChange({ topic: event.currentTarget.value })}
        >
          <option value="">{text.anyTopic}</option>
          {topics.map(({ topic, count }) => (
            <option key={topic} value={topic}>
              {topic} ({count})
            </option>
          ))}
        </select>
        <select
          class="input"
          aria-label={text.difficulty}
          value={filters.difficulty ?? ""}
          onChange={(event) => onChange({ difficulty: (event.currentTarget.value as Difficulty | "") || null })}
        >
          <option value="">{text.anyDifficulty}</option>
          {DIFFICULTIES.map((difficulty) => (
            <option key={difficulty} value={difficulty}>
              {difficulties[difficulty]}
            </option>
          ))}
        </select>
        <select
          class="input"
          aria-label={text.order}
          value={filters.order}
          onChange={(event) => onChange({ order: event.currentTarget.value as Filters["order"] })}
        >
          {Object.entries(text.orders).map(([order, label]) => (
            <option key={order} value={order}>
              {order === "name" && filters.list !== "" ? text.listOrder : label}
            </option>
          ))}
        </select>
      </span>
      <label class="classes-option">
        <input
          type="checkbox"
          checked={filters.isUnseen}
          onChange={(event) => onChange({ isUnseen: event.currentTarget.checked })}
        />
        {text.unseen}
      </label>
    </div>
  );
}

interface RowsProps {
  readonly page: ReplyOf<"bank">;
  readonly ticked: readonly LibraryRow[];
  readonly onTicked: (rows: readonly LibraryRow[]) => void;
  readonly reload: () => Promise<void>;
}

function Rows({ page: { rows, matching }, ticked, onTicked, reload }: RowsProps) {
  const [text, library] = [bankTexts(), libraryTexts()];
  const [previewed, setPreviewed] = useState<string | null>(null);
  const isTicked = ({ id }: LibraryRow): boolean => ticked.some((row) => row.id === id);
  const tick = (changed: readonly LibraryRow[], isOn: boolean): void =>
    onTicked(
      isOn
        ? [...ticked, ...changed.filter((row) => !isTicked(row))]
        : ticked.filter(({ id }) => !changed.some((row) => row.id === id)),
    );
  return (
    <>
      <ul class="card classes-people">
        <li>
          <input
            type="checkbox"
            aria-label={text.tickAll}
            title={text.tickAll}
            checked={rows.every(isTicked)}
            onChange={(event) => tick(rows, event.currentTarget.checked)}
          />
          <small class="muted" role="status">
            {text.matching(matching)}
          </small>
        </li>
        {rows.map((row) => (
          <li key={row.id}>
            <input
              id={`tick-${row.id}`}
              type="checkbox"
              checked={isTicked(row)}
              onChange={(event) => tick([row], event.currentTarget.checked)}
            />
            <span>
              <label for={`tick-${row.id}`}>
                <strong>{row.name}</strong>
              </label>
              <small class="muted">
                {[row.difficulty && library.difficulties[row.difficulty], row.topics.join(", ")]
                  .filter(Boolean)
                  .join(" · ")}
              </small>
            </span>
            <span>
              <small>
                {[row.isSeen ? text.seen : text.notSeen, ...(row.hasKnownTests ? [library.knownTests] : [])].join(
                  " · ",
                )}
              </small>
              <small class="muted">{usesText(row)}</small>
            </span>
            <div>
              <button
                type="button"
                class="button plain compact"
                aria-label={`${library.read}: ${row.name}`}
                onClick={() => setPreviewed(row.directory)}
              >
                {library.read}
              </button>
              <EditButton rows={[row]} class="plain compact" reload={reload} />
            </div>
          </li>
        ))}
      </ul>
      {previewed !== null && <Preview problem={previewed} isInLibrary onClose={() => setPreviewed(null)} />}
    </>
  );
}

interface PagesProps {
  readonly page: ReplyOf<"bank">;
  readonly offset: number;
  readonly onOffset: (offset: number) => void;
}

function Pages({ page: { matching }, offset, onOffset }: PagesProps) {
  const text = bankTexts();
  if (matching <= LIBRARY_PAGE_ROWS && offset === 0) return null;
  const last = Math.min(matching, offset + LIBRARY_PAGE_ROWS);
  const turn = (pages: number): void => {
    onOffset(offset + pages * LIBRARY_PAGE_ROWS);
    scrollTo(0, 0);
  };
  return (
    <div class="setup-buttons">
      <button type="button" class="button" disabled={offset === 0} onClick={() => turn(-1)}>
        {text.previous}
      </button>
      <button type="button" class="button" disabled={last >= matching} onClick={() => turn(1)}>
        {text.next}
      </button>
      {offset < last && <span class="muted">{text.range(offset + 1, last, matching)}</span>}
    </div>
  );
}
