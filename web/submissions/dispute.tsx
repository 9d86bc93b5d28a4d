/** Disputes a verdict, so that a panel of other machines judges the submission again. */
import { useEffect, useState } from "preact/hooks";
import { logFailure } from "../../system/errors/index.ts";
import type { SubmissionView } from "../../sessions/index.ts";
import { call } from "../node.ts";
import { toast } from "../parts/announce.tsx";
import { Dialog } from "../parts/dialog.tsx";
import { resource } from "../resource.ts";
import { disputeTexts } from "../texts/en/disputes.ts";

const REASON_CHARACTERS_MAX = 500;

const disputes = resource("disputes", {});

export function Dispute({ submission }: { readonly submission: SubmissionView }) {
  const words = disputeTexts();
  const [isOpen, setOpen] = useState(false);
  const [isPossible, setPossible] = useState<boolean | null>(null);
  useEffect(() => {
    call("disputable", { submission: submission.submission }).then(
      (reply) => setPossible(reply.isPossible),
      // The node explains a refusal when the dispute is sent.
      (error: unknown) => {
        logFailure("ask whether a verdict can be disputed")(error);
        setPossible(true);
      },
    );
  }, [submission.submission, submission.verdict]);
  const known = disputes.value;
  const dispute = known?.disputes.findLast((each) => each.submission === submission.submission);
  // No one disputed it, and the note about the confirmation says what happened.
  if (dispute?.confirmedBy !== undefined && dispute.by === null) return null;
  if (dispute !== undefined) return <span class="verdict tone-pending">{words.states[dispute.state]}</span>;
  if (known === null || isPossible === null) return null;
  if (!isPossible) return submission.verdict === "AC" ? null : <small class="muted">{words.notAllowed}</small>;
  return (
    <>
      <button type="button" class="button" disabled={known.left === 0} onClick={() => setOpen(true)}>
        {words.open}
      </button>
      {isOpen && <Form submission={submission} left={known.left} onClose={() => setOpen(false)} />}
    </>
  );
}

interface FormProps {
  readonly submission: SubmissionView;
  readonly left: number;
  readonly onClose: () => void;
}

function Form({ submission, left, onClose }: FormProps) {
  const words = disputeTexts();
  const [reason, setReason] = useState("");
  const [isSending, setSending] = useState(false);
  const [fault, setError] = useState<string | null>(null);
  const send = async (): Promise<void> => {
    setSending(true);
    try {
      await call("dispute", { submission: submission.submission, reason: reason.trim() });
      await disputes.reload();
      toast(words.sent);
      onClose();
    } catch (error) {
      setError(error instanceof Error ? error.message : String(error));
      setSending(false);
    }
  };
  return (
    <Dialog title={words.title} onClose={onClose}>
      <form
        class="dialog-form"
        onSubmit={(event) => {
          event.preventDefault();
          void send();
        }}
      >
        <p>{words.more}</p>
        <label class="field">
          {words.reason}
          <textarea
            class="input"
            required
            maxLength={REASON_CHARACTERS_MAX}
            value={reason}
            onInput={(event) => setReason(event.currentTarget.value)}
          />
        </label>
        {fault !== null && (
          <p class="message tone-bad" role="alert">
            {fault}
          </p>
        )}
        <div class="dialog-actions">
          <span class="muted small">{words.left(left)}</span>
          <button type="submit" class="button primary" disabled={isSending || reason.trim() === ""}>
            {words.send}
          </button>
        </div>
      </form>
    </Dialog>
  );
}
