/** A pupil's last draft in the marking dialog, with the points that it would get. */
import { MICROS } from "../../../src/classroom/rules/grades/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { ReplyOf } from "../../node.ts";
import { points } from "../../parts/quantity.ts";
import { wallTime } from "../../parts/time.tsx";
import { FileView } from "../../submissions/source.tsx";
import { rescueTexts } from "../../texts/en/organizer/rescue.ts";
import { t } from "../../texts/index.ts";
import { useResource } from "../../use-resource.ts";
import { ActionButton } from "../action-button.tsx";

interface DraftProps {
  readonly team: NodeId;
  readonly problem: string;
  /** Gives these points as the mark. */
  readonly onCount: (points: number) => Promise<void>;
}

/** Renders nothing if no draft was collected. */
export function CollectedDraft(props: DraftProps) {
  const { team, problem } = props;
  const draft = useResource("collected-draft", { team, problem }).value?.draft;
  return draft == null ? null : <Draft {...props} draft={draft} />;
}

function Draft({
  team,
  problem,
  onCount,
  draft,
}: DraftProps & { readonly draft: NonNullable<ReplyOf<"collected-draft">["draft"]> }) {
  const words = rescueTexts();
  const { value: result, fault } = useResource("judge-draft", { team, problem });
  const micros = result?.micros ?? null;
  return (
    <section class="collected-draft">
      <h3>{words.draftTitle(wallTime(draft.at))}</h3>
      {draft.lateAt !== undefined && <p class="message tone-slow">{words.lateDraft(wallTime(draft.lateAt))}</p>}
      <p class={`message tone-${fault === null ? "pending" : "bad"}`}>
        {micros === null ? (
          (fault ?? (result === null ? words.judgingDraft : t().verdicts[result.verdict]))
        ) : (
          <>
            <span>{words.draftPoints(points(micros))}</span>
            <ActionButton class="compact" onAction={async () => await onCount(micros / MICROS)}>
              {words.countDraft}
            </ActionButton>
          </>
        )}
      </p>
      {draft.files.map(({ name, text }) => (
        <FileView
          key={name}
          file={{ filename: name, text, bytes: text.length }}
          language={draft.language}
          before={undefined}
        />
      ))}
    </section>
  );
}
