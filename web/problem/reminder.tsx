/** Tells a contestant about work that is not submitted. */
import { endsSoon, unsubmittedProblems } from "../state/unsubmitted.ts";
import { workTexts } from "../texts/en/work.ts";

interface UnsubmittedProps {
  readonly class: string;
  readonly lead?: string | undefined;
  readonly onFollow?: () => void;
}

/** Renders nothing if everything is submitted. */
export function Unsubmitted({ class: kind, lead, onFollow }: UnsubmittedProps) {
  const open = unsubmittedProblems();
  if (open.length === 0) return null;
  return (
    <div class={`${kind} tone-slow unsubmitted`}>
      {lead !== undefined && <strong>{lead}</strong>} <span>{workTexts().unsubmitted}</span>{" "}
      {open.map(({ id, label, name }) => (
        <a key={id} href={`/problems/${encodeURIComponent(label)}`} onClick={onFollow}>
          {label}. {name}
        </a>
      ))}
    </div>
  );
}

export function Reminder() {
  return <Unsubmitted class="banner" lead={endsSoon.value ? workTexts().endsSoon : undefined} />;
}
