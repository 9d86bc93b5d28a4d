/** Asks before stopping the program that serves this page. */
import { useState } from "preact/hooks";
import { call } from "./node.ts";
import { Dialog } from "./parts/dialog.tsx";
import { roundTexts } from "./texts/en/organizer/round.ts";
import { quitTexts } from "./texts/en/quit.ts";
import { useResource } from "./use-resource.ts";

function LastSageNote() {
  const words = roundTexts();
  const successors = useResource("successors", {}).value;
  if (successors?.isLastSage !== true || successors.registered === 0) return null;
  return (
    <p>
      {words.lastSage} {words.whileOff}
    </p>
  );
}

export function Quit({ isOrganizer, onClose }: { readonly isOrganizer: boolean; readonly onClose: () => void }) {
  const words = quitTexts();
  const [hasQuit, setQuit] = useState(false);
  const [fault, setFault] = useState<string | null>(null);
  const quit = async (): Promise<void> => {
    try {
      await call("quit", {});
      setQuit(true);
    } catch (error) {
      setFault(error instanceof Error ? error.message : String(error));
    }
  };
  return (
    <Dialog title={hasQuit ? words.stopped : words.title} onClose={onClose}>
      <p role="status">{hasQuit ? words.stoppedMore : words.warning}</p>
      {!hasQuit && isOrganizer && <LastSageNote />}
      {fault !== null && !hasQuit && <p class="message tone-bad">{fault}</p>}
      {!hasQuit && (
        <div class="dialog-actions">
          <button type="button" class="button" onClick={onClose}>
            {words.cancel}
          </button>
          <button type="button" class="button danger" onClick={() => void quit()}>
            {words.confirm}
          </button>
        </div>
      )}
    </Dialog>
  );
}
