/** A read-only source viewer. With `old`, it shows a diff. */
import { unifiedMergeView } from "@codemirror/merge";
import { EditorState } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import type { Language } from "../../protocol/model/language.ts";
import { codeLook } from "./code-editor.ts";
import { grammarOf } from "./languages.ts";

interface Shown {
  readonly text: string;
  readonly old: string | null;
  readonly language: Language;
  readonly label: string;
}

/** Returns a function that destroys the viewer. */
export function showCode(parent: HTMLElement, { text, old, language, label }: Shown): () => void {
  const view = new EditorView({ parent, extensions: codeLook });
  const show = (grammar: Awaited<ReturnType<typeof grammarOf>>): void =>
    view.setState(
      EditorState.create({
        doc: text,
        extensions: [
          codeLook,
          grammar,
          EditorState.readOnly.of(true),
          EditorView.contentAttributes.of({ "aria-label": label, "aria-readonly": "true", tabindex: "0" }),
          old === null
            ? []
            : unifiedMergeView({ original: old, mergeControls: false, collapseUnchanged: { margin: 3, minSize: 6 } }),
        ],
      }),
    );
  show([]);
  void grammarOf(language).then(show);
  return () => view.destroy();
}
