/** Tells a contestant about work that is not submitted. */
import { isUnsubmitted } from "../editor/unsubmitted.ts";
import { route } from "../router.ts";
import { hello, problems, status } from "../state/contest.ts";
import { read } from "../state/settings.ts";
import { clock } from "../state/time.ts";
import { workTexts } from "../texts/en/work.ts";

/** Enough to submit and to correct a small mistake. */
const REMINDER_MS = 5 * 60_000;

interface UnsubmittedProps {
  readonly class: string;
  readonly lead?: string | undefined;
  readonly onFollow?: () => void;
}

/** Renders nothing if everything is submitted. */
export function Unsubmitted({ class: kind, lead, onFollow }: UnsubmittedProps) {
  // Drafts are not signals, so they are read again at each tick of the clock.
  if (clock.value.type === "before" || hello.value?.organizes === true) return null;
  const contest = status.value?.contest ?? "";
  const open =
    problems.value?.filter(
      ({ id, state }) => state === "open" && !status.value?.withdrawn?.includes(id) && isUnsubmitted(read, contest, id),
    ) ?? [];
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

/** Few pupils see the last minutes of their homework, so the list of problems has the reminder all the time. */
export function Reminder() {
  const state = clock.value;
  if (state.type !== "running") return null;
  const endsSoon = state.leftMs <= REMINDER_MS;
  const [view = "problems", problem] = route.value;
  const isList = view === "problems" && problem === undefined;
  if (!endsSoon && !isList) return null;
  return <Unsubmitted class="banner" lead={endsSoon ? workTexts().endsSoon : undefined} />;
}
