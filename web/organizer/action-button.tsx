/** A button that does something to the contest: says that it is under way, and why it could not be done. */
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { toast } from "../parts/announce.tsx";
import { Dialog } from "../parts/dialog.tsx";
import { t } from "../texts/index.ts";

interface ActionButtonProps {
  readonly children: ComponentChildren;
  /** Beside `button`: `primary`, `compact`, `plain`. */
  readonly class?: string;
  readonly disabled?: boolean;
  /** What cannot be taken back asks once: what it does, in whole sentences. `yes` is the verb on the second button. */
  readonly confirm?: { readonly title: string; readonly text: ComponentChildren; readonly yes: string };
  /** What it throws is told. `kept` of `order()`: told, too. */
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
        // Not `disabled`: the keyboard would lose its place.
        aria-disabled={isBusy}
        aria-busy={isBusy}
        onClick={() => (confirm === undefined ? void give() : setOpen(true))}
      >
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
