/** The editor's section of the settings dialog. */
import { useState } from "preact/hooks";
import { LANGUAGES, type Language } from "../../protocol/model/language.ts";
import { Choices } from "../parts/choices.tsx";
import { FONT_SIZES, fontSize, keyBindings, personalTemplates } from "../state/editor-settings.ts";
import { t } from "../texts/index.ts";
import { lastLanguage } from "./drafts.ts";
import { TEMPLATES } from "./templates.ts";
import { status } from "../state/contest.ts";

const TEMPLATE_CHARACTERS_MAX = 64 * 1024;

export function EditorSettings() {
  const words = t().editor;
  return (
    <>
      <Choices
        label={words.fontSize}
        options={Object.fromEntries(FONT_SIZES.map((size) => [size, String(size)]))}
        current={String(fontSize.value)}
        onChoose={(size) => (fontSize.value = Number(size))}
      />
      <Choices
        label={words.keyBindings}
        options={words.bindings}
        current={keyBindings.value}
        onChoose={(value) => (keyBindings.value = value)}
      />
      {status.value?.isExam !== true && <Template />}
    </>
  );
}

function Template() {
  const words = t().editor;
  const [language, setLanguage] = useState<Language>(lastLanguage() ?? "cpp");
  const { [language]: personal, ...others } = personalTemplates.value;
  return (
    <details class="setting template">
      <summary>{words.templates}</summary>
      <p class="muted small">{words.templatesMore}</p>
      <div class="guest-buttons">
        <select
          class="input compact"
          aria-label={words.templateLanguage}
          value={language}
          onChange={(event) => setLanguage(event.currentTarget.value as Language)}
        >
          {LANGUAGES.map((each) => (
            <option key={each} value={each}>
              {words.languages[each]}
            </option>
          ))}
        </select>
        <button
          type="button"
          class="button compact"
          disabled={personal === undefined}
          onClick={() => (personalTemplates.value = others)}
        >
          {words.restoreTemplate}
        </button>
      </div>
      <textarea
        class="input own-input"
        rows={10}
        wrap="off"
        spellcheck={false}
        autocapitalize="off"
        maxLength={TEMPLATE_CHARACTERS_MAX}
        aria-label={words.templateFor(words.languages[language])}
        value={personal ?? TEMPLATES[language].text}
        onInput={(event) => (personalTemplates.value = { ...others, [language]: event.currentTarget.value })}
      />
    </details>
  );
}
