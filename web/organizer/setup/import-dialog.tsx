/** Shows what an import found, before anything is saved. */
import { Fragment } from "preact";
import type { ImportPreview } from "../../../src/api/operations/index.ts";
import { type ImportSummary, summaryRows } from "../../../protocol/model/problem-summary.ts";
import { Dialog } from "../../parts/dialog.tsx";
import { importTexts } from "../../texts/en/organizer/importing.ts";
import { setupTexts } from "../../texts/en/organizer/setup.ts";
import { setup } from "./state.ts";
import { t } from "../../texts/index.ts";

const UNUSED_SHOWN_MAX = 20;

interface Props {
  readonly preview: ImportPreview;
  /** The problems that the contest has already. */
  readonly replaced: readonly string[];
  readonly onAdd: () => void;
  readonly onClose: () => void;
}

export function ImportDialog({ preview: { problems, leftOut, unused }, replaced, onAdd, onClose }: Props) {
  const text = importTexts();
  const unusedNames = unused.slice(0, UNUSED_SHOWN_MAX).join(", ") + (unused.length > UNUSED_SHOWN_MAX ? ", …" : "");
  return (
    <Dialog title={text.title} onClose={onClose} isWide>
      <div class="import-summary">
        <p class="muted">{text.more}</p>
        {leftOut.length > 0 && (
          <div class="message tone-bad">
            <span>{text.leftOut}</span>
            <Sentences items={leftOut} />
          </div>
        )}
      </div>
      {problems.map((problem) => (
        <Problem key={problem.id} problem={problem} />
      ))}
      <div class="import-summary">
        {unused.length > 0 && <p class="muted">{text.unused(unusedNames)}</p>}
        {replaced.length > 0 && <p>{setupTexts().problems.presentMore(replaced.join(", "))}</p>}
      </div>
      <div class="dialog-actions">
        <button type="button" class="button" onClick={onClose}>
          {t().common.cancel}
        </button>
        <button type="button" class="button primary" onClick={onAdd}>
          {text.add(problems.length)}
        </button>
      </div>
    </Dialog>
  );
}

function Problem({ problem }: { readonly problem: ImportSummary }) {
  const isPerTest = problem.summary?.isScored === false && setup.value?.settings["points_per_test"] === "true";
  return (
    <section class="import-summary" aria-label={problem.id} lang="en">
      <h3>{problem.id}</h3>
      <dl>
        {summaryRows(problem).map(([label, value]) => (
          <Fragment key={label + value}>
            {label !== "" && <dt>{label}</dt>}
            <dd>{isPerTest && label === "points" ? "an equal share for each hidden test" : value}</dd>
          </Fragment>
        ))}
      </dl>
      {problem.warnings.length > 0 && (
        <div class="message tone-slow">
          <Sentences items={problem.warnings} />
        </div>
      )}
    </section>
  );
}

function Sentences({ items }: { readonly items: readonly string[] }) {
  return (
    <ul class="setup-remarks">
      {items.map((item) => (
        <li key={item}>{item}</li>
      ))}
    </ul>
  );
}
