/** Appearance, language, editor and notifications. */
import type { ComponentChildren } from "preact";
import { EditorSettings } from "./editor/settings.tsx";
import { manualPath } from "./manual-path.ts";
import { Choices } from "./parts/choices.tsx";
import { Dialog } from "./parts/dialog.tsx";
import { permission, type Permission } from "./state/alerts.ts";
import { status } from "./state/contest.ts";
import { type Theme, theme } from "./state/settings.ts";
import { type HumanLanguage, humanLanguage, LANGUAGES, loadTexts, t } from "./texts/index.ts";

const KEYS = [
  ["run", "Ctrl", "Enter"],
  ["submit", "Ctrl", "Shift", "Enter"],
  ["search", "Ctrl", "F"],
  ["comment", "Ctrl", "/"],
  ["problem", "[", "]"],
] as const;

export function Settings({ onClose }: { readonly onClose: () => void }) {
  const words = t().frame;
  return (
    <Dialog title={words.settings} onClose={onClose}>
      <Choices<Theme>
        label={words.theme}
        options={words.themes}
        current={theme.value}
        onChoose={(value) => (theme.value = value)}
      />
      <div class="setting">
        <h3>{words.language}</h3>
        <select
          class="input"
          aria-label={words.language}
          value={humanLanguage.value}
          onChange={(event) => {
            humanLanguage.value = event.currentTarget.value as HumanLanguage;
            void loadTexts();
          }}
        >
          {Object.entries(LANGUAGES).map(([language, { name }]) => (
            <option key={language} value={language} lang={language}>
              {name}
            </option>
          ))}
        </select>
        {LANGUAGES[humanLanguage.value].isMachineTranslated && <p class="muted small">{words.machineTranslated}</p>}
      </div>
      {status.value?.role !== "sage" && <EditorSettings />}
      <div class="setting">
        <h3>{words.notifications}</h3>
        <p class="muted small">{words.notificationsAbout}</p>
        <NotificationChoice permission={permission.value} />
      </div>
      <div class="setting">
        <h3>{words.shortcuts}</h3>
        <dl class="keys">
          {KEYS.map(([what, ...keys]) => (
            <div key={what}>
              <dt>
                {keys.map((key) => (
                  <kbd key={key}>{key}</kbd>
                ))}
              </dt>
              <dd>{words.keys[what]}</dd>
            </div>
          ))}
        </dl>
      </div>
      {!import.meta.site && (
        <p>
          <a class="button" href={manualPath()} target="_blank">
            {words.help}
          </a>
        </p>
      )}
    </Dialog>
  );
}

/** Browsers require a user gesture for this. */
async function turnOn(): Promise<void> {
  permission.value = await Notification.requestPermission();
}

function NotificationChoice({ permission }: { readonly permission: Permission }): ComponentChildren {
  const words = t().frame;
  if (permission === "granted") return <p>{words.notificationsOn}</p>;
  if (!isSecureContext) return <p>{words.notificationsPlain}</p>;
  if (permission === "unsupported") return <p>{words.notificationsUnsupported}</p>;
  if (permission === "denied") return <p>{words.notificationsBlocked}</p>;
  return (
    <div>
      <button type="button" class="button" onClick={() => void turnOn()}>
        {words.notificationsAsk}
      </button>
    </div>
  );
}
