/** One member's practice: her strengths by topic, or her programs for one problem. */
import { useState } from "preact/hooks";
import type { PracticeAttempt, Strength } from "../../../src/api/views/index.ts";
import { AttemptBadge } from "../../club/practice-parts.tsx";
import { Dialog } from "../../parts/dialog.tsx";
import { Table } from "../../parts/table.tsx";
import { calendarTime } from "../../parts/time.tsx";
import { FileView } from "../../submissions/source.tsx";
import { practiceGridTexts } from "../../texts/en/organizer/practice-grid.ts";
import { t } from "../../texts/index.ts";
import { useResource } from "../../use-resource.ts";
import { Pending } from "../parts.tsx";

interface Named {
  readonly id: string;
  readonly name: string;
}

export interface Opened {
  readonly member: Named;
  readonly problem?: Named;
}

interface Whose {
  readonly class: string;
  readonly person: string;
}

interface DialogProps {
  readonly club: string;
  readonly opened: Opened;
  readonly onClose: () => void;
}

export function MemberDialog({ club, opened: { member, problem }, onClose }: DialogProps) {
  const whose = { class: club, person: member.id };
  const { value, fault } = useResource("practice-member", { ...whose, problem: problem?.id ?? "" });
  return (
    <Dialog
      title={problem ? `${member.name}: ${problem.name}` : member.name}
      isWide={problem !== undefined}
      onClose={onClose}
    >
      {value === null && <Pending fault={fault} />}
      {value !== null && (problem ? <Attempts whose={whose} attempts={value.attempts} /> : <Strengths {...value} />)}
    </Dialog>
  );
}

function Strengths({ strengths }: { readonly strengths: readonly Strength[] }) {
  const words = practiceGridTexts();
  if (strengths.length === 0) return <p class="muted">{words.noTopics}</p>;
  const columns = [
    { label: words.topic },
    { label: words.solved, isNumber: true },
    { label: words.strengths, isQuiet: true },
  ];
  return (
    <Table caption={words.strengths} columns={columns}>
      {strengths.map(({ topic, solved, count }) => (
        <tr key={topic}>
          <td>{topic}</td>
          <td class="number">
            {solved}/{count}
          </td>
          <td>
            <progress class="progress" value={solved} max={count} aria-label={topic} />
          </td>
        </tr>
      ))}
    </Table>
  );
}

/** The program that solved the problem is shown first, or else the newest. */
function Attempts({ whose, attempts }: { readonly whose: Whose; readonly attempts: readonly PracticeAttempt[] }) {
  const { columns, title } = t().submissions;
  const [shown, setShown] = useState(attempts.find(({ isSolved }) => isSolved) ?? attempts[0]);
  const labels = [columns.time, practiceGridTexts().group, columns.language, columns.verdict];
  return (
    <>
      <Table caption={title} columns={labels.map((label) => ({ label }))}>
        {attempts.map((attempt) => (
          <tr key={attempt.id}>
            <td>
              <button
                type="button"
                class={`button compact ${attempt.id === shown?.id ? "" : "plain"}`}
                aria-pressed={attempt.id === shown?.id}
                onClick={() => setShown(attempt)}
              >
                {calendarTime(attempt.at)}
              </button>
            </td>
            <td>{[attempt.round ?? practiceGridTexts().inPractice, attempt.team].filter(Boolean).join(" · ")}</td>
            <td>{t().editor.languages[attempt.language]}</td>
            <td>
              <AttemptBadge attempt={attempt} />
            </td>
          </tr>
        ))}
      </Table>
      {shown !== undefined && <Program whose={whose} attempt={shown} />}
    </>
  );
}

function Program({ whose, attempt }: { readonly whose: Whose; readonly attempt: PracticeAttempt }) {
  const { value, fault } = useResource("practice-source", { ...whose, submission: attempt.id });
  if (value === null) return <Pending fault={fault} />;
  return (
    <>
      {value.files.map((file) => (
        <FileView key={file.filename} file={file} language={attempt.language} before={undefined} />
      ))}
    </>
  );
}
