/** Shows who will get each file of the draft's problems. */
import { useEffect, useState } from "preact/hooks";
import type { Setup } from "../../../src/api/operations/index.ts";
import { secrecyTexts } from "../../texts/en/organizer/secrecy.ts";
import { useResource } from "../../use-resource.ts";
import { KnownTests, knownProblemsOf } from "../known-tests.tsx";
import { Pending } from "../parts.tsx";

export function DraftDistribution({ setup }: { readonly setup: Setup }) {
  const [isOpen, setOpen] = useState(false);
  if (setup.problems.length === 0) return null;
  return (
    <details class="setup-distribution" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{secrecyTexts().distribution.title}</summary>
      {isOpen && <Lists setup={setup} />}
    </details>
  );
}

function Lists({ setup }: { readonly setup: Setup }) {
  const text = secrecyTexts().distribution;
  const reply = useResource("draft-distribution", {});
  useEffect(() => void (reply.isKnown && reply.reload()), [setup]);
  if (reply.value === null || reply.fault !== null) return <Pending fault={reply.fault} />;
  return (
    <>
      {reply.value.problems.map(({ problem, label, groups, redacted }) => (
        <section key={problem}>
          <h3>
            {label} {problem}
          </h3>
          <KnownTests problems={knownProblemsOf(setup).filter((known) => known.label === label)} />
          <dl>
            {groups.map(({ to, paths }) => (
              <Files key={to} heading={text.destinations[to]} paths={paths} />
            ))}
            {redacted.length > 0 && <Files heading={text.redacted} paths={redacted} />}
          </dl>
        </section>
      ))}
    </>
  );
}

function Files({ heading, paths }: { readonly heading: string; readonly paths: readonly string[] }) {
  return (
    <>
      <dt class="muted small">{heading}</dt>
      <dd>{paths.join(", ")}</dd>
    </>
  );
}
