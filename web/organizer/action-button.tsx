/** A button for an organizer's action. It shows a busy state and reports errors. */
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { toast } from "../parts/announce.tsx";
import { Dialog } from "../parts/dialog.tsx";
import { t } from "../texts/index.ts";

interface ActionButtonProps {
  readonly children: ComponentChildren;
  /** Extra classes: `primary`, `compact` or `plain`. */
  readonly class?: string;
  readonly disabled?: boolean;
  /** A confirmation dialog for an irreversible action. `yes` is the label of its button. */
  readonly confirm?: { readonly title: string; readonly text: ComponentChildren; readonly yes: string };
  /** Errors, and the result `kept` of `order()`, are shown as toasts. */
  readonly onAction: () => Promise<unknown>;
}

export function ActionButton({ children, class: kind = "", disabled = false, confirm, onAction }: ActionButtonProps) {
  const [isOpen, setOpen] = useState(false);
  const [isBusy, setBusy] = useState(false);
  const give = async (): Promise<void> => {
    if (isBusy) return;
    setBusy(true);
    try {
      if ((await onAction()) === "kept") toast(t().orders.kept, { tone: "slow" });
      setOpen(false);
    } catch (error) {
      toast(error instanceof Error ? error.message : String(error), { tone: "bad" });
    } finally {
      setBusy(false);
    }
  };
  return (
    <>
      <button
        type="button"
        class={`button ${kind}`}
        disabled={disabled}
        // A `disabled` button would lose the keyboard focus.
        aria-disabled={isBusy}
        aria-busy={isBusy}
        onClick={() => (confirm === undefined ? void give() : setOpen(true))}
      >
        {isBusy && confirm === undefined && <span class="spinner" />}
        {children}
      </button>
      {isOpen && confirm !== undefined && (
        <Dialog title={confirm.title} onClose={() => setOpen(false)}>
          <div>{confirm.text}</div>
          <div class="dialog-actions">
            <button type="button" class="button" onClick={() => setOpen(false)}>
              {t().common.cancel}
            </button>
            <button type="button" class="button primary" aria-disabled={isBusy} onClick={() => void give()}>
              {confirm.yes}
            </button>
          </div>
        </Dialog>
      )}
    </>
  );
}
