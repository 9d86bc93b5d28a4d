/** The CodeMirror editor. This module is loaded on demand. */
import {
  autocompletion,
  closeBrackets,
  closeBracketsKeymap,
  completeAnyWord,
  completionKeymap,
} from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import {
  bracketMatching,
  foldGutter,
  foldKeymap,
  HighlightStyle,
  indentOnInput,
  syntaxHighlighting,
} from "@codemirror/language";
import { highlightSelectionMatches, searchKeymap } from "@codemirror/search";
import { Compartment, EditorState, type Extension, Prec } from "@codemirror/state";
import {
  crosshairCursor,
  drawSelection,
  EditorView,
  highlightActiveLine,
  highlightActiveLineGutter,
  keymap,
  lineNumbers,
  rectangularSelection,
} from "@codemirror/view";
import { tags } from "@lezer/highlight";
import type { Language } from "../../protocol/model/language.ts";
import { grammarOf, indentationOf } from "./languages.ts";
import { MarkFollower, markView } from "./mark-view.ts";
import type { Workbench } from "./workbench.ts";
import { strayView } from "./stray-view.ts";

export interface EditorOptions {
  readonly parent: HTMLElement;
  /** For screen readers, until a document is shown. */
  readonly label: string;
  /** The draft whose files it shows. It then marks their lines after a run. */
  readonly bench?: Workbench;
  readonly onType: (text: string) => void;
  readonly onRun: () => void;
  readonly onSubmit: () => void;
}

export interface OpenDocument {
  /** Each document has its own undo history and cursor. */
  readonly id: string;
  readonly text: string;
  readonly language: Language;
  /** For screen readers. */
  readonly label: string;
}

/** The security policy allows only style sheets that carry this response's nonce. */
const nonce = document.querySelector<HTMLElement>("script[nonce]")?.nonce ?? "";

const colours = HighlightStyle.define([
  { tag: [tags.keyword, tags.modifier, tags.operatorKeyword], color: "var(--code-keyword)" },
  { tag: [tags.string, tags.special(tags.string), tags.regexp, tags.character], color: "var(--code-string)" },
  { tag: [tags.number, tags.bool, tags.null, tags.atom], color: "var(--code-number)" },
  { tag: [tags.comment, tags.meta, tags.processingInstruction], color: "var(--code-comment)" },
  { tag: [tags.typeName, tags.className, tags.namespace, tags.standard(tags.typeName)], color: "var(--code-type)" },
  {
    tag: [
      tags.function(tags.variableName),
      tags.function(tags.propertyName),
      tags.function(tags.definition(tags.variableName)),
    ],
    color: "var(--code-function)",
  },
  { tag: tags.invalid, color: "var(--bad)" },
]);

const look = EditorView.theme({
  "&": {
    height: "100%",
    fontSize: "var(--code-size, 0.875rem)",
    backgroundColor: "var(--surface)",
    color: "var(--ink)",
  },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "1.55" },
  ".cm-content": { caretColor: "var(--accent)", padding: "0.5rem 0 40vh" },
  ".cm-cursor": { borderLeftColor: "var(--accent)", borderLeftWidth: "2px" },
  ".cm-gutters": { backgroundColor: "transparent", color: "var(--ink-faint)", border: "none" },
  ".cm-activeLine": { backgroundColor: "var(--code-line)" },
  ".cm-activeLineGutter": { backgroundColor: "transparent", color: "var(--ink)" },
  "&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground": {
    backgroundColor: "var(--code-selection)",
  },
  "&.cm-focused .cm-matchingBracket": { backgroundColor: "var(--code-selection)" },
  ".cm-selectionMatch": { backgroundColor: "var(--code-match)" },
  ".cm-panels": { backgroundColor: "var(--inset)", color: "var(--ink)", borderColor: "var(--line)" },
  ".cm-tooltip": {
    backgroundColor: "var(--surface)",
    border: "1px solid var(--line)",
    borderRadius: "var(--radius-small)",
  },
  ".cm-tooltip-autocomplete > ul > li[aria-selected]": { backgroundColor: "var(--accent-soft)", color: "var(--ink)" },
  ".cm-foldPlaceholder": { backgroundColor: "var(--inset)", borderColor: "var(--line)", color: "var(--ink-soft)" },
});

/** Extensions shared by the editor and the read-only viewers. */
export const codeLook: Extension = [
  nonce === "" ? [] : EditorView.cspNonce.of(nonce),
  look,
  syntaxHighlighting(colours),
  lineNumbers(),
  bracketMatching(),
  highlightSelectionMatches(),
  drawSelection(),
];

function command(run: () => void): () => boolean {
  return () => {
    run();
    return true;
  };
}

export class CodeEditor {
  readonly #options: EditorOptions;
  readonly #view: EditorView;
  readonly #grammar = new Compartment();
  readonly #bindings = new Compartment();
  #keys: Extension = [];
  #wantsVim = false;
  /** States of the files that are not open. */
  readonly #states = new Map<string, EditorState>();
  #open: OpenDocument | undefined;
  #isTaking = false;
  readonly #marks: MarkFollower | undefined;

  constructor(options: EditorOptions) {
    this.#options = options;
    // The first state already adds a style sheet, so it needs the nonce.
    const label = EditorView.contentAttributes.of({ "aria-label": options.label, tabindex: "0" });
    this.#view = new EditorView({ parent: options.parent, extensions: [codeLook, label] });
    this.#marks = options.bench && new MarkFollower(this.#view, options.bench);
  }

  /** Opens a document, or applies a change that was made outside the editor. */
  show(document: OpenDocument): void {
    const before = this.#open;
    if (before !== undefined && before.id !== document.id) this.#states.set(before.id, this.#view.state);
    this.#open = document;
    if (before?.id !== document.id) {
      this.#view.setState(this.#states.get(document.id) ?? this.#stateOf(document));
      this.#view.dispatch({ effects: this.#bindings.reconfigure(this.#keys) });
      void this.#highlight(document);
    }
    this.#take(document.text);
    this.#marks?.opened(document.id);
  }

  /** Vim's key bindings are large, so they are loaded only for those who choose them. */
  async useVim(isOn: boolean): Promise<void> {
    this.#wantsVim = isOn;
    const keys = isOn ? (await import("@replit/codemirror-vim")).vim({ status: true }) : [];
    if (this.#wantsVim !== isOn) return;
    this.#keys = keys;
    this.#view.dispatch({ effects: this.#bindings.reconfigure(keys) });
  }

  focus(): void {
    this.#view.focus();
  }

  close(): void {
    this.#marks?.close();
    this.#view.destroy();
  }

  /** Replaces only the changed range, so that the cursor stays and one undo reverts it. */
  #take(text: string): void {
    const old = this.#view.state.doc.toString();
    if (old === text) return;
    let from = 0;
    while (from < old.length && from < text.length && old[from] === text[from]) from += 1;
    let end = 0;
    const endMax = Math.min(old.length, text.length) - from;
    while (end < endMax && old[old.length - 1 - end] === text[text.length - 1 - end]) end += 1;
    this.#isTaking = true;
    this.#view.dispatch({ changes: { from, to: old.length - end, insert: text.slice(from, text.length - end) } });
    this.#isTaking = false;
  }

  async #highlight({ id, language }: OpenDocument): Promise<void> {
    const grammar = await grammarOf(language);
    if (this.#open?.id === id) this.#view.dispatch({ effects: this.#grammar.reconfigure(grammar) });
  }

  #stateOf({ text, label, language }: OpenDocument): EditorState {
    const { onRun, onSubmit, onType } = this.#options;
    return EditorState.create({
      doc: text,
      extensions: [
        Prec.highest(
          keymap.of([
            { key: "Mod-Enter", run: command(onRun), shift: command(onSubmit) },
            { key: "Mod-s", run: () => true },
          ]),
        ),
        this.#bindings.of([]),
        codeLook,
        markView,
        strayView(language),
        foldGutter(),
        highlightActiveLineGutter(),
        highlightActiveLine(),
        history(),
        indentOnInput(),
        closeBrackets(),
        // Enter inserts a new line unless a completion was selected with the arrow keys.
        autocompletion({ activateOnTypingDelay: 150, selectOnOpen: false }),
        EditorState.languageData.of(() => [{ autocomplete: completeAnyWord }]),
        rectangularSelection(),
        crosshairCursor(),
        EditorState.allowMultipleSelections.of(true),
        EditorState.tabSize.of(4),
        indentationOf(text),
        EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
        keymap.of([
          ...closeBracketsKeymap,
          ...defaultKeymap,
          ...searchKeymap,
          ...historyKeymap,
          ...foldKeymap,
          ...completionKeymap,
          indentWithTab,
        ]),
        this.#grammar.of([]),
        EditorView.updateListener.of((update) => {
          if (update.docChanged && !this.#isTaking) onType(update.state.doc.toString());
        }),
      ],
    });
  }
}

// A guest's page loads the grammars in the lobby.
export { grammarOf };
