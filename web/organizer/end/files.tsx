/** The exports. The node writes each file on request. */
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import type { DownloadKind, ProgressOf } from "../../../src/api/operations/index.ts";
import { withBase } from "../../base.ts";
import { stream } from "../../node.ts";
import { toast } from "../../parts/announce.tsx";
import { Icon } from "../../parts/icon.tsx";
import { bytes } from "../../parts/quantity.ts";
import { life, status } from "../../state/contest.ts";
import { endTexts } from "../../texts/en/organizer/end.ts";
import { juryTexts } from "../../texts/en/organizer/jury.ts";
import { toastError } from "../../error-text.ts";

const KINDS: readonly DownloadKind[] = ["archive", "submissions", "html", "csv", "tsv", "json", "feed"];

/** The menu opens once exporting is the next step. `children` are further exports. */
export function Files({ isNext, children }: { readonly isNext: boolean; readonly children: ComponentChildren }) {
  const words = endTexts().files;
  const uncollected = life.value?.uncollected ?? 0;
  const [isFull, setFull] = useState(false);
  const isFrozen = status.value?.frozen === true;
  const level = status.value?.secrecy?.level;
  const isEncrypted = isFrozen && (level === "organizers" || level === "solvers");
  return (
    <details class="end-exports" open={isNext || undefined}>
      <summary class="button">
        {words.menu}
        <Icon name="down" />
      </summary>
      <p class={isEncrypted ? "message tone-slow" : "muted"}>{isEncrypted ? words.noBackup : words.more}</p>
      {isFrozen && (
        <label class="setup-choice">
          <input type="checkbox" checked={isFull} onChange={(event) => setFull(event.currentTarget.checked)} />
          {juryTexts().exportUnfrozen}
        </label>
      )}
      {uncollected > 0 && <p class="message tone-slow">{words.uncollected(uncollected)}</p>}
      <ul class="end-files">
        {KINDS.map((kind) => (
          <File key={kind} kind={kind} full={isFrozen && isFull} />
        ))}
      </ul>
      {children}
    </details>
  );
}

function File({ kind, full }: { readonly kind: DownloadKind; readonly full: boolean }) {
  const words = endTexts().files;
  const { name, about } = words.kinds[kind];
  const [size, setSize] = useState<number | null>(null);
  const [isBusy, setBusy] = useState(false);
  const [progress, setProgress] = useState<ProgressOf<"download"> | null>(null);
  const save = async (): Promise<void> => {
    setBusy(true);
    try {
      const written = await stream("download", { what: kind, full, withProgress: true }, setProgress);
      setSize(written.bytes);
      const link = document.createElement("a");
      Object.assign(link, { href: withBase(`/downloads/${written.file}`), download: written.file });
      link.click();
      if (written.isFrozen) toast(words.frozen, { tone: "slow" });
      if (written.missing.length > 0) toast(words.missing(written.missing.length), { tone: "slow" });
    } catch (error) {
      toastError(error);
    } finally {
      setBusy(false);
      setProgress(null);
    }
  };
  return (
    <li>
      <button
        type="button"
        class="button"
        disabled={isBusy}
        aria-busy={isBusy}
        aria-label={words.save(name)}
        onClick={() => void save()}
      >
        {isBusy ? <span class="spinner" /> : <Icon name="download" />}
        {name}
      </button>
      <span class="muted small">
        {progress === null ? about : words.progress(words.steps[progress.step], progress.done, progress.total)}
        {size !== null && ` · ${bytes(size)}`}
      </span>
    </li>
  );
}
