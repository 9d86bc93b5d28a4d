/** A side-by-side diff of two sources. */
import { MergeView } from "@codemirror/merge";
import { EditorState, type Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import { logFailure } from "../../../system/errors/index.ts";
import type { Language } from "../../../protocol/model/language.ts";
import { codeLook } from "../../editor/code-editor.ts";
import { grammarOf } from "../../editor/languages.ts";

interface Compared {
  readonly left: string;
  readonly right: string;
  readonly language: Language | undefined;
}

/** Returns a function that destroys the view. */
export function compareCode(parent: HTMLElement, { left, right, language }: Compared): () => void {
  let view: MergeView | undefined;
  let isGone = false;
  const show = (grammar: Extension): void => {
    if (isGone) return;
    view?.destroy();
    const extensions = [codeLook, grammar, EditorState.readOnly.of(true), EditorView.editable.of(false)];
    view = new MergeView({
      parent,
      a: { doc: left, extensions },
      b: { doc: right, extensions },
      collapseUnchanged: { margin: 3, minSize: 6 },
    });
  };
  if (language === undefined) show([]);
  else
    void grammarOf(language).then(show, (error: unknown) => {
      logFailure("load syntax highlighting")(error);
      show([]);
    });
  return () => {
    isGone = true;
    view?.destroy();
  };
}
