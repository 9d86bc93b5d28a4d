/** Takes back the last import or merge, whichever class it was in. */
import { useEffect } from "preact/hooks";
import { call } from "../../node.ts";
import { listTexts } from "../../texts/en/organizer/lists.ts";
import { ActionButton } from "../action-button.tsx";
import type { ClassProps } from "./person-dialogs.tsx";
import { classesReply } from "./state.ts";

export function UndoButton({ people, reload }: ClassProps) {
  const words = listTexts();
  useEffect(() => void classesReply.reload(), [people]);
  const last = classesReply.value?.lastChange;
  if (last == null || last.type === "deletion") return null;
  const label = last.type === "import" ? words.undoImport(last.name) : words.undoMerge(last.name);
  const undo = async (): Promise<void> => {
    const effects = Object.entries(last.effects ?? {})
      .filter(([, names]) => names.length > 0)
      .map(([effect, names]) => `${words.undoEffects[effect as keyof typeof words.undoEffects]} ${names.join(", ")}`);
    const question = words.undoQuestion(new Date(last.at).toLocaleString(document.documentElement.lang));
    if (!confirm([question, ...effects].join("\n\n"))) return;
    await call("undo-class-change", { at: last.at });
    await Promise.all([reload(), classesReply.reload()]);
  };
  return (
    <ActionButton class="plain" onAction={undo}>
      {label}
    </ActionButton>
  );
}
