/** Parts that the jury's pages share. */
import type { ComponentChildren } from "preact";
import { Icon } from "../../parts/icon.tsx";
import { t } from "../../texts/index.ts";
import { juryPath } from "./paths.ts";
import { ErrorMessage } from "../parts.tsx";

export function JuryPage({ fault, children }: { readonly fault: string | null; readonly children: ComponentChildren }) {
  return (
    <div class="sheet jury">
      <a class="button plain compact back" href={juryPath()}>
        <Icon name="back" />
        {t().submissions.all}
      </a>
      <ErrorMessage text={fault} />
      {children}
    </div>
  );
}

/** Facts without a value are left out. */
export function Facts({ facts }: { readonly facts: readonly (readonly [term: string, value: ComponentChildren])[] }) {
  return (
    <dl class="card padded jury-facts">
      {facts.map(
        ([term, value]) =>
          value != null && (
            <div key={term}>
              <dt>{term}</dt>
              <dd>{value}</dd>
            </div>
          ),
      )}
    </dl>
  );
}
