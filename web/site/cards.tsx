/** What the Practice view has only on a static website: the visitor's progress, and saving for offline use. */
import { useRef, useState } from "preact/hooks";
import { logFailure } from "../../system/errors/index.ts";
import { programLanguagesOf } from "../../sandbox/packs/profiles/index.ts";
import { fileNameOf } from "../../protocol/contest/export/index.ts";
import type { Language } from "../../protocol/model/index.ts";
import type { SiteSolutions, SiteStatement, SiteTests } from "../../src/site/index.ts";
import { lastLanguage } from "../editor/drafts.ts";
import { errorText } from "../error-text.ts";
import { toast } from "../parts/announce.tsx";
import { Icon } from "../parts/icon.tsx";
import { rules } from "../state/rules.ts";
import { siteTexts } from "../texts/en/site.ts";
import { t } from "../texts/index.ts";
import { siteUrl } from "./addresses.ts";
import { siteContest } from "./contest.ts";
import { loadJson } from "./data.ts";
import { isKeptOffline } from "./offline.ts";
import { exportProgress, importProgress } from "./progress-file.ts";
import { browserSandbox, judgeLanguage } from "./sandbox.ts";

function showError(error: unknown): void {
  toast(errorText(error), { tone: "bad" });
}

export function SiteCards() {
  return (
    <>
      <Progress />
      {isKeptOffline.value && <Offline />}
    </>
  );
}

async function saveProgress(): Promise<void> {
  const { site, store } = await siteContest();
  const href = URL.createObjectURL(
    new Blob([await exportProgress(site.record.contest, store)], { type: "application/json" }),
  );
  Object.assign(document.createElement("a"), {
    href,
    download: `${fileNameOf(site.record.manifest.name)}-progress.json`,
  }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

async function loadProgress(input: HTMLInputElement): Promise<void> {
  const file = input.files?.[0];
  // Otherwise choosing the same file again would do nothing.
  input.value = "";
  if (file === undefined) return;
  const { site, store } = await siteContest();
  await importProgress(site.record.contest, store, file);
  location.reload();
}

function Progress() {
  const words = siteTexts();
  const input = useRef<HTMLInputElement>(null);
  return (
    <section class="card padded practice-card">
      <h2>{words.progress}</h2>
      <p>{words.progressMore}</p>
      <div class="site-actions">
        <button type="button" class="button" onClick={() => void saveProgress().catch(showError)}>
          <Icon name="download" />
          {words.exportProgress}
        </button>
        <button type="button" class="button" onClick={() => input.current?.click()}>
          <Icon name="file" />
          {words.importProgress}
        </button>
        <input
          ref={input}
          type="file"
          accept=".json"
          hidden
          onChange={(event) => void loadProgress(event.currentTarget).catch(showError)}
        />
      </div>
    </section>
  );
}

/** Requests every file of the problems once, so that the service worker keeps it. */
async function saveOffline(language: Language): Promise<void> {
  const { site } = await siteContest();
  const languages = new Set([language]);
  for (const entry of Object.values(site.problems)) {
    const { problem, parts } = await loadJson<SiteTests>(entry.tests);
    for (const each of programLanguagesOf(problem)) languages.add(each);
    if (problem.outputOnly !== undefined) languages.add(judgeLanguage(site.profile));
    const pages = [await loadJson<SiteStatement>(entry.statement), await loadJson<SiteSolutions>(entry.solutions)];
    const shown = pages.flatMap(({ addresses }) => Object.values(addresses)).filter((each) => each.startsWith("data/"));
    for (const path of [
      ...[entry.tests, entry.statement, entry.solutions, ...parts].map((name) => `data/${name}`),
      ...shown,
    ]) {
      await fetch(siteUrl(path)).catch(logFailure("save a file for offline use"));
      if ((await caches.match(siteUrl(path), { ignoreVary: true })) === undefined)
        throw new Error(siteTexts().notSaved);
    }
    if (shown.some((path) => path.endsWith(".pdf"))) await import("../problem/pdf.ts");
  }
  await (await browserSandbox(site.profile)).download([...languages]);
  // Without this, a browser that is short of space may delete the files.
  void navigator.storage.persist();
}

function Offline() {
  const words = siteTexts();
  const languages = rules.value?.languages.map(({ language }) => language) ?? [];
  const [chosen, setChosen] = useState(lastLanguage);
  const [state, setState] = useState<"idle" | "saving" | "saved">("idle");
  const language = languages.find((each) => each === chosen) ?? languages[0];
  if (language === undefined) return null;
  const save = (): void => {
    setState("saving");
    saveOffline(language).then(
      () => setState("saved"),
      (error: unknown) => {
        setState("idle");
        showError(error);
      },
    );
  };
  return (
    <section class="card padded practice-card">
      <h2>{words.offline}</h2>
      <p>{words.offlineMore}</p>
      <div class="site-actions">
        <select
          class="input"
          aria-label={t().submissions.columns.language}
          value={language}
          disabled={state === "saving"}
          onChange={(event) => {
            setChosen(event.currentTarget.value as Language);
            setState("idle");
          }}
        >
          {languages.map((each) => (
            <option key={each} value={each}>
              {t().editor.languages[each]}
            </option>
          ))}
        </select>
        <button
          type="button"
          class="button"
          disabled={state === "saving"}
          aria-busy={state === "saving"}
          onClick={save}
        >
          {state === "saving" ? <span class="spinner" /> : <Icon name="download" />}
          {words.saveOffline}
        </button>
      </div>
      {state === "saved" && (
        <p class="message tone-good" role="status">
          {words.savedOffline(t().editor.languages[language])}
        </p>
      )}
    </section>
  );
}
