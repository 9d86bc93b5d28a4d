/** The drafts that were replaced, for example by Open in editor. Restoring one keeps the current draft in turn. */
import { Dialog } from "../parts/dialog.tsx";
import { wallTime } from "../parts/time.tsx";
import { t } from "../texts/index.ts";
import type { Workbench } from "./workbench.ts";

export function Versions({ bench, onClose }: { readonly bench: Workbench; readonly onClose: () => void }) {
  const words = t().editor;
  return (
    <Dialog title={words.versions} isWide onClose={onClose}>
      {bench.versions.value.map((version, index) => (
        <section key={index} class="output">
          <div class="output-head">
            <h3>
              {wallTime(version.at)} · {words.languages[version.language]}
            </h3>
            <button
              type="button"
              class="button compact"
              onClick={() => {
                bench.openVersion(version);
                onClose();
              }}
            >
              {words.restore}
            </button>
          </div>
          <pre tabIndex={0}>{version.files.map(({ text }) => text).join("\n")}</pre>
        </section>
      ))}
    </Dialog>
  );
}
