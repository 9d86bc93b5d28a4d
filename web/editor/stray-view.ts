/** Highlights stray characters in the editor, and offers to replace them. */
import { type Extension, StateField } from "@codemirror/state";
import { Decoration, EditorView, type Panel, showPanel } from "@codemirror/view";
import type { Language } from "../../protocol/model/language.ts";
import { workTexts } from "../texts/en/work.ts";
import { type StrayCharacter, strayCharacters } from "./stray-characters.ts";

type Field = StateField<readonly StrayCharacter[]>;

const highlight = Decoration.mark({ class: "cm-stray" });

const look = EditorView.theme({
  // The padding makes a character without width visible.
  ".cm-stray": { padding: "0 2px", outline: "1px solid var(--bad)", borderRadius: "2px" },
  ".cm-panel.message": { borderRadius: "0" },
});

export function strayView(language: Language): Extension {
  const field: Field = StateField.define({
    create: ({ doc }) => strayCharacters(doc.toString(), language),
    update: (found, change) => (change.docChanged ? strayCharacters(change.newDoc.toString(), language) : found),
  });
  const panel = (view: EditorView): Panel => panelOf(view, field);
  return [
    field,
    look,
    EditorView.decorations.from(field, (found) => Decoration.set(found.map(({ at }) => highlight.range(at, at + 1)))),
    showPanel.from(field, (found) => (found.length > 0 ? panel : null)),
  ];
}

function panelOf(view: EditorView, field: Field): Panel {
  const dom = Object.assign(document.createElement("p"), { className: "message tone-slow" });
  const sentence = document.createElement("span");
  sentence.setAttribute("role", "status");
  const button = Object.assign(document.createElement("button"), { type: "button", className: "button compact" });
  button.addEventListener("click", () => {
    const changes = view.state
      .field(field)
      .map(({ at, replacement }) => ({ from: at, to: at + 1, insert: replacement }));
    view.dispatch({ changes, userEvent: "input.replace" });
    view.focus();
  });
  dom.append(sentence, button);
  const update = (): void => {
    const found = view.state.field(field);
    const [first] = found;
    if (first === undefined) return;
    const text = workTexts()[first.kind](view.state.doc.lineAt(first.at).number);
    // A screen reader would repeat the sentence at every keystroke.
    if (sentence.textContent !== text) sentence.textContent = text;
    button.textContent = workTexts().fixAll(found.length);
  };
  return { dom, mount: update, update };
}
