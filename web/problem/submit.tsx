/** The Submit action, with the checks that save a contestant from a needless penalty. */
import type { ComponentChildren } from "preact";
import { useRef, useState } from "preact/hooks";
import type { Language } from "../../protocol/model/language.ts";
import { mistakenLanguage } from "../editor/files.ts";
import type { Workbench } from "../editor/workbench.ts";
import { announce, toast } from "../parts/announce.tsx";
import { Dialog } from "../parts/dialog.tsx";
import { hello, labelOf } from "../state/contest.ts";
import { submit } from "../state/outbox.ts";
import { stored } from "../state/settings.ts";
import { clock } from "../state/time.ts";
import { t } from "../texts/index.ts";
import { afterEnd } from "../state/classroom.ts";

/** The same code within this time is a double click, which needs no question. */
const DOUBLE_CLICK_MS = 1_500;
const FINGERPRINTS_MAX = 500;

const submitted = stored<readonly string[]>("submitted", [], Array.isArray);

/** Two independent 32-bit hashes. A collision would only cause a needless question. */
function fingerprintOf(bench: Workbench): string {
  const sources = bench.files.peek().map(({ text }) => text.trimEnd());
  const text = JSON.stringify([bench.contest, hello.peek()?.node, bench.problem, bench.language.peek(), sources]);
  let [first, second] = [0x811c9dc5, 5381];
  for (let at = 0; at < text.length; at += 1) {
    first = Math.imul(first ^ text.charCodeAt(at), 0x01000193);
    second = (Math.imul(second, 33) + text.charCodeAt(at)) | 0;
  }
  return `${first}/${second}`;
}

function meantLanguage(bench: Workbench): Language | undefined {
  return mistakenLanguage(bench.files.peek()[0] ?? { name: "", text: "" }, bench.language.peek());
}

export function languageWarning(bench: Workbench): string | null {
  const words = t().editor;
  const [[main = { name: "", text: "" }], chosen] = [bench.files.peek(), bench.language.peek()];
  const meant = meantLanguage(bench);
  return meant === undefined ? null : words.otherLanguage(main.name, words.languages[meant], words.languages[chosen]);
}

function warningOf(bench: Workbench): string | null {
  const isDuplicate = submitted.peek().includes(fingerprintOf(bench));
  return languageWarning(bench) ?? (isDuplicate ? t().editor.duplicate(labelOf(bench.problem)) : null);
}

/** Returns the action and its dialog. `onSending` is called at once, because a reply can take long. */
export function useSubmit(bench: Workbench, onSending: () => void): readonly [() => void, ComponentChildren] {
  const words = t().editor;
  const [warning, setWarning] = useState<string | null>(null);
  const asked = useRef("");
  const last = useRef({ fingerprint: "", untilMs: 0 });

  const send = async (): Promise<void> => {
    const attempt = { fingerprint: fingerprintOf(bench), untilMs: Number.POSITIVE_INFINITY };
    last.current = attempt;
    setWarning(null);
    onSending();
    try {
      const [language, files] = [bench.language.peek(), bench.files.peek()];
      const submission = await submit(bench.problem, language, files);
      bench.noteSubmitted(language, files);
      submitted.value = [...submitted.peek(), attempt.fingerprint].slice(-FINGERPRINTS_MAX);
      attempt.untilMs = performance.now() + DOUBLE_CLICK_MS;
      if (submission === null) toast(words.savedOffline, { tone: "slow" });
      else if (clock.peek().type === "over") toast(words[afterEnd.value]);
      else announce(words.submitted(labelOf(bench.problem)));
    } catch (error) {
      attempt.untilMs = 0;
      toast(error instanceof Error ? error.message : String(error), { tone: "bad" });
    }
  };
  const isRepeatedClick = (): boolean =>
    last.current.fingerprint === fingerprintOf(bench) && performance.now() < last.current.untilMs;
  const request = (): void => {
    if (isRepeatedClick()) return;
    if (bench.isUntouched()) return toast(words.empty, { tone: "slow" });
    asked.current = fingerprintOf(bench);
    const found = warningOf(bench);
    if (found === null) void send();
    else setWarning(found);
  };
  // Another tab may have changed the code behind the dialog.
  const confirm = (): void => (asked.current === fingerprintOf(bench) ? void send() : setWarning(null));

  const meant = warning === null ? undefined : meantLanguage(bench);
  const dialog = warning !== null && (
    <Dialog title={words.confirmTitle} onClose={() => setWarning(null)}>
      <p>{warning}</p>
      <div class="dialog-actions">
        <button type="button" class="button" onClick={() => setWarning(null)}>
          {t().common.cancel}
        </button>
        {meant !== undefined && bench.allowed.includes(meant) && (
          <button
            type="button"
            class="button"
            onClick={() => {
              bench.choose(meant);
              setWarning(null);
            }}
          >
            {words.switchTo(words.languages[meant])}
          </button>
        )}
        <button type="button" class="button primary" onClick={() => void (isRepeatedClick() || confirm())}>
          {words.submitAnyway}
        </button>
      </div>
    </Dialog>
  );
  return [request, dialog];
}
