/** The exports. The node writes each file on request. */
import { useState } from "preact/hooks";
import type { DownloadKind } from "../../../src/api/operations/index.ts";
import { call } from "../../node.ts";
import { toast } from "../../parts/announce.tsx";
import { Icon } from "../../parts/icon.tsx";
import { bytes } from "../../parts/quantity.ts";
import { life } from "../../state/contest.ts";
import { t } from "../../texts/index.ts";

const KINDS: readonly DownloadKind[] = ["archive", "submissions", "html", "csv", "tsv", "json", "feed"];

export function Files() {
  const words = t().end.files;
  const uncollected = life.value?.uncollected ?? 0;
  return (
    <>
      <p class="muted">{words.more}</p>
      {uncollected > 0 && <p class="message tone-slow">{words.uncollected(uncollected)}</p>}
      <ul class="end-files">
        {KINDS.map((kind) => (
          <File key={kind} kind={kind} />
        ))}
      </ul>
    </>
  );
}

function File({ kind }: { readonly kind: DownloadKind }) {
  const words = t().end.files;
  const { name, about } = words.kinds[kind];
  const [size, setSize] = useState<number | null>(null);
  const [isBusy, setBusy] = useState(false);
  const save = async (): Promise<void> => {
    setBusy(true);
    try {
      const written = await call("download", { what: kind });
      setSize(written.bytes);
      const link = document.createElement("a");
      Object.assign(link, { href: `/downloads/${written.file}`, download: written.file });
      link.click();
      if (written.isFrozen) toast(words.frozen, { tone: "slow" });
      if (written.missing.length > 0) toast(words.missing(written.missing.length), { tone: "slow" });
    } catch (error) {
      toast(error instanceof Error ? error.message : String(error), { tone: "bad" });
    } finally {
      setBusy(false);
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
        {about}
        {size !== null && ` · ${bytes(size)}`}
      </span>
    </li>
  );
}
