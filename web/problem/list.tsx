/** The problem list. Before the start it shows the countdown and the download progress. */
import { isHiddenFreeze } from "../../src/model/hidden-scoreboard.ts";
import { boardOf } from "../../src/contest/index.ts";
import type { ProblemView } from "../../src/api/operations/index.ts";
import { computed } from "@preact/signals";
import { bytes, milliseconds, points } from "../parts/quantity.ts";
import { Table } from "../parts/table.tsx";
import { duration } from "../parts/time.tsx";
import { resultOf, hello, isArchived, problems, status } from "../state/contest.ts";
import { guest } from "../state/guest.ts";
import { rules } from "../state/rules.ts";
import { standings } from "../state/standings.ts";
import { clock } from "../state/time.ts";
import { t } from "../texts/index.ts";
import { Letter } from "./letter.tsx";

const board = computed(() => {
  const known = standings.value;
  return known === null ? null : boardOf(known.fold, known.hiddenFrom);
});

/** For each problem, the number of teams that solved it and the user's own cell. */
const results = computed(() => {
  const own = hello.value?.node;
  const rows = board.value?.rows ?? [];
  const mine = rows.find(({ team }) => team === own);
  return new Map(
    board.value?.problems.map(({ id }, index) => [
      id,
      { solvedBy: rows.filter(({ cells }) => cells[index]?.solved).length, mine: mine?.cells[index] },
    ]),
  );
});

export function ProblemList() {
  const words = t().problems;
  const all = problems.value ?? [];
  // The problems may load before the clock. A countdown that then vanished would move the list under the pointer.
  const isBefore =
    clock.value.type === "before" || (clock.value.type === "unknown" && all.every(({ state }) => state !== "open"));
  return (
    <div class="sheet">
      {isBefore && <Countdown all={all} />}
      {!isBefore && (
        <div class="sheet-head">
          <h1>{words.title}</h1>
          <RulesLink />
        </div>
      )}
      {all.length > 0 && (
        <div class="card problem-list">
          <Table
            caption={words.title}
            columns={[
              { label: words.columns.problem },
              ...(isBefore ? [] : [{ label: words.columns.solvedBy, isNumber: true }]),
              { label: isBefore ? "" : words.columns.mine },
            ]}
          >
            {all.map((problem) => (
              <Row key={problem.id} problem={problem} isBefore={isBefore} />
            ))}
          </Table>
        </div>
      )}
    </div>
  );
}

function RulesLink() {
  if (isArchived.value) return null;
  return (
    <a class="button" href="/rules">
      {t().frame.rules}
    </a>
  );
}

function Countdown({ all }: { readonly all: readonly ProblemView[] }) {
  const words = t();
  const state = clock.value;
  const here = all.filter(({ state: each }) => each === "sealed" || each === "open").length;
  return (
    <div class="countdown">
      <h1>{status.value?.name ?? words.clock.unknown}</h1>
      {state.type === "before" && (
        <p>
          <span class="muted">{words.clock.startsIn}</span>
          <strong>{duration(state.leftMs)}</strong>
        </p>
      )}
      <p class="muted">
        {all.length > 0 && guest.value === null && `${words.problems.here(here, all.length)}. `}
        {words.problems.opensAtStart}
      </p>
      <RulesLink />
    </div>
  );
}

function Row({ problem, isBefore }: { readonly problem: ProblemView; readonly isBefore: boolean }) {
  const words = t().problems;
  const { id, label, name, state, balloon } = problem;
  const fate = resultOf(id);
  const result = results.value.get(id);
  const limits = isBefore || isArchived.value ? null : rules.value?.problems.find((each) => each.id === id)?.limits;
  const isHidden = status.value?.frozen === true && isHiddenFreeze(rules.value?.rules.freezeMs ?? null);
  const isScored = board.value?.rules === "ioi";
  return (
    <tr>
      <td>
        <span class="problem-name">
          <Letter label={label} fate={fate} />
          {balloon !== undefined && (
            <span class="problem-balloon" title={words.balloon} style={{ backgroundColor: balloon }} />
          )}
          <span class="problem-title">
            {state === "open" ? (
              <a class="row-link" href={`/problems/${encodeURIComponent(label)}`}>
                {name}
              </a>
            ) : (
              <span>{name}</span>
            )}
            {limits != null && (
              <small class="muted">
                {milliseconds(limits.timeMs)}, {bytes(limits.memoryMiB * 2 ** 20)}
              </small>
            )}
          </span>
        </span>
      </td>
      {!isBefore && <td class="number">{result === undefined || isHidden ? "" : words.solvedBy(result.solvedBy)}</td>}
      <td>
        {state !== "open" ? (
          <span class="muted small">{stateOf(problem)}</span>
        ) : isScored && result?.mine !== undefined && result.mine.attempts > 0 ? (
          words.points(points(result.mine.pointsMicros))
        ) : (
          <span class={`fate ${fate}`}>{words.results[fate]}</span>
        )}
      </td>
    </tr>
  );
}

function stateOf({ state, chunksDone, chunksTotal, fault }: ProblemView): string {
  const words = t().problems;
  if (state === "sealed") return words.sealed;
  if (state === "fetching") return words.fetching(Math.floor((100 * chunksDone) / Math.max(1, chunksTotal)));
  if (state === "failed") return `${words.failed}${fault === null ? "" : ` (${fault})`}`;
  return state === "open" ? "" : words.wanted;
}
